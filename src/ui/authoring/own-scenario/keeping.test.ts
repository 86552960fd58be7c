// @slow
// A user's scenario is kept with every edit, and nothing else overwrites it.
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { scenesOf } from '../../../scenario/document/story/scenes.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { decodeLink } from '../../../sharing/links/link.ts'
import { pageUser } from '../../../testing/page/page-user.ts'
import { scenarioTab } from '../../../testing/page/scenario-author.ts'
import { newStorage } from '../../../testing/page/storage.ts'
import { entryLinksOf } from '../../store/links/entry-links.ts'
import { linkOf } from '../../store/links/link.ts'
import { startAgain } from '../../store/modes/places.ts'
import { showAnswer } from '../../store/modes/sandbox-answer.ts'
import { playScene, shellHosts } from '../../store/modes/shell.ts'
import { titleHere } from '../../store/own-scenario.ts'
import { storedLectures } from '../../teaching/lecture/stored-lecture.ts'
import { reword } from './keeping.ts'
import { deleteStored, openStored } from './opening.ts'
import { ScenarioList } from './scenario-list.tsx'
import { SCENARIOS, storedLink } from './stored-scenarios.ts'

beforeEach(() => {
  vi.stubGlobal('localStorage', newStorage())
  vi.stubGlobal('sessionStorage', newStorage())
})
afterEach(() => vi.unstubAllGlobals())

const SYSTEM = libraryDocument('whole-system')

/** Each stored scenario as its title and its lines. */
const kept = () =>
  SCENARIOS.latest().entries.map((each) => [
    each.title,
    ...decodeLink(storedLink(each)).state.inputs.interventions.flatMap(({ text }) => text || []),
  ])

async function author(...lines) {
  const tab = scenarioTab()
  await tab.make('Mine', ...lines)
  return { ...tab, id: tab.state().ownScenario.id }
}

test('a new scenario is kept from its title on, and opens again in another tab', async () => {
  const tab = await author()
  expect(shellHosts(tab.state().run)).toEqual(['W1', 'W2'])
  expect(tab.state().inputs.parameters).toMatchObject({ pool: 4, fileServers: 3, printers: 0 })
  expect(kept()).toEqual([['Mine']])
  await tab.type('ls')
  const other = scenarioTab()
  await other.finish(openStored(other.store, tab.id))
  await other.type('ps')
  expect(kept()).toEqual([['Mine', 'ls', 'ps']])
  expect(storedLectures()).toEqual([])
})

test('another scenario loses neither an untitled one nor the lesson’s own Sandbox', async () => {
  const tab = scenarioTab()
  await tab.open(SYSTEM)
  await tab.act((s) => s.visit('sandbox'))
  await tab.type('pwd')
  for (const lines of [['ls'], [], ['ps']]) {
    await tab.act((s) => s.gallery())
    await tab.make('', ...lines)
  }
  expect(kept()).toEqual([
    ['', 'ls'],
    ['', 'ps'],
  ])
  await tab.act((s) => s.gallery())
  await tab.open(SYSTEM)
  await tab.act((s) => s.visit('sandbox'))
  expect([titleHere(tab.state()), ...tab.lines()]).toEqual([SYSTEM.title, 'pwd'])
})

test('the Lesson opens on the Diagram, of which its captions speak', async () => {
  const tab = await author('ls')
  expect(tab.state().tab).toBe('timeline')
  await tab.act((s) => s.visit('lesson'))
  expect(tab.state().tab).toBe('diagram')
})

const [scene] = scenesOf(SYSTEM)

test.each([
  ['Start again', ({ store }) => startAgain(store)],
  ['a prepared session', ({ store }) => playScene(store, scene)],
  ['an answer', ({ store }) => showAnswer(store, SYSTEM.byHand.questions[0])],
  ['the Lesson', ({ state }) => state().visit('lesson')],
])('a line after %s leaves the scenario as it is, and Undo returns to it', async (_, leave) => {
  const tab = await author('ls')
  await tab.act(() => leave(tab))
  await tab.type('ps')
  expect(kept()[0]).toEqual(['Mine', 'ls'])
  for (let i = 0; i < 2 && titleHere(tab.state()) !== 'Mine'; i++) await tab.act((s) => s.undo())
  await tab.type('pwd')
  expect(kept()).toEqual([['Mine', 'ls', 'pwd']])
})

test('Undo takes back an action, and not a title that was typed after it', async () => {
  const tab = scenarioTab()
  await tab.open(SYSTEM)
  await tab.act((s) => s.visit('sandbox'))
  for (const line of ['ls', 'ps']) await tab.type(line)
  for (const title of ['M', 'Mine']) await tab.act(() => reword(tab.store, { title }))
  await tab.act((s) => s.undo())
  expect(kept()).toEqual([['Mine', 'ls']])
})

test('after a reload Undo brings a removed action back, and in a new tab it does nothing', async () => {
  const tab = await author('ls', 'ps', 'pwd')
  await tab.act((s) => s.removeIntervention(2))
  const reloaded = scenarioTab()
  await reloaded.follow(linkOf(tab.state()))
  await reloaded.act((s) => s.undo())
  expect(kept()).toEqual([['Mine', 'ls', 'ps', 'pwd']])
  vi.stubGlobal('sessionStorage', newStorage())
  const other = scenarioTab()
  await other.finish(openStored(other.store, tab.id))
  await other.act((s) => s.undo())
  expect(kept()).toEqual([['Mine', 'ls', 'ps', 'pwd']])
})

test('an earlier version says so, and its edit is kept as a copy', async () => {
  const tab = await author('ls')
  const earlier = linkOf(tab.state())
  await tab.type('ps')
  await tab.follow(earlier)
  expect(tab.state().notice.sentence).toContain('earlier version of “Mine”')
  expect(kept()).toEqual([['Mine', 'ls', 'ps']])
  for (const line of ['pwd', 'ls']) await tab.type(line)
  expect(kept()).toEqual([
    ['Mine', 'ls', 'ps'],
    ['Mine', 'ls', 'pwd', 'ls'],
  ])
})

test('two tabs that edit one scenario keep both versions', async () => {
  const tab = await author('ls')
  const other = scenarioTab()
  await other.finish(openStored(other.store, tab.id))
  await other.type('ps')
  await tab.type('pwd')
  expect(kept()).toEqual([
    ['Mine', 'ls', 'ps'],
    ['Mine', 'ls', 'pwd'],
  ])
  expect(pageUser().text(ScenarioList)).toMatch(/Mine \(2\) ls · 2 actions.*Mine ls · 2 actions/s)
})

test('the students’ link stores nothing, even in its author’s tab, until it gets another title', async () => {
  const tab = await author('ls')
  await tab.follow(entryLinksOf(tab.state()).address)
  await tab.type('ps')
  expect([titleHere(tab.state()), ...tab.lines()]).toEqual(['Mine', 'ls', 'ps'])
  expect(kept()).toEqual([['Mine', 'ls']])
  await tab.act(() => reword(tab.store, { title: 'Theirs' }))
  expect(kept()).toEqual([
    ['Mine', 'ls'],
    ['Theirs', 'ls', 'ps'],
  ])
})

test('an edit from a bookmark says that it is not stored, and offers to store it', async () => {
  const tab = await author('ls')
  await tab.follow(entryLinksOf(tab.state()).address)
  await tab.type('ps')
  expect(tab.state().notice.sentence).toContain('changes here are not stored')
  await tab.act((s) => s.notice.action.run())
  expect(kept()).toEqual([['Mine', 'ls', 'ps']])
})

test('the gallery tells untitled scenarios apart', async () => {
  const tab = scenarioTab()
  for (const line of ['ls', 'ps']) await tab.make('', line)
  expect(pageUser().text(ScenarioList)).toMatch(/ps · 1 action · Edited.* ls · 1 action · Edited/s)
})

test('a deleted scenario can be brought back', async () => {
  const tab = await author('ls')
  await tab.act((s) => s.gallery())
  deleteStored(tab.store, tab.id)
  expect(kept()).toEqual([])
  tab.state().notice.action.run()
  expect(kept()).toEqual([['Mine', 'ls']])
})

test('a full storage is reported, and the tab keeps the scenario', async () => {
  localStorage.setItem = () => {
    throw new Error('full')
  }
  const tab = await author()
  expect(tab.state().notice.sentence).toContain('storage is full')
  await tab.type('ls')
  expect(kept()).toEqual([['Mine', 'ls']])
})
