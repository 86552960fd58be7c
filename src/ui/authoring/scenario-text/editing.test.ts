// @slow
// A scenario's text and its run follow each other, and each edit is one Undo.
import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { scenarioTab } from '../../../testing/page/scenario-author.ts'
import { newStorage } from '../../../testing/page/storage.ts'
import { offersSweep } from '../../experimenting/lab/sweep-entry.ts'
import { comparedWordsHere } from '../../experimenting/sandbox/scenario-lines.ts'
import { presentOf } from '../../store/changes/by-hand.ts'
import { redo } from '../../store/changes/redo.ts'
import { StoreContext } from '../../store/context.ts'
import { showsEditor } from '../../store/editing-text.ts'
import { entryLinksOf } from '../../store/links/entry-links.ts'
import { linkOf } from '../../store/links/link.ts'
import { pictureRuns } from '../../store/pictures/step-focus.ts'
import { resolvedRunHere } from '../../store/resolved-run.ts'
import { lackingValues } from '../../store/story/page-notices.ts'
import { reword } from '../own-scenario/keeping.ts'
import { openStored } from '../own-scenario/opening.ts'
import { resolveInPage } from '../own-scenario/resolving.ts'
import { openResolved } from '../own-scenario/showing.ts'
import { SCENARIOS } from '../own-scenario/stored-scenarios.ts'
import { editAsText, editText, followerOf, removeCompareLine } from './editing.ts'
import { fatesByLine, fatesHere, outcomesOf } from './line-notes.ts'
import { mergeLines } from './merge-lines.ts'
import { EditAsText, stopComparing } from './parts.tsx'

beforeEach(() => {
  vi.stubGlobal('localStorage', newStorage())
  vi.stubGlobal('sessionStorage', newStorage())
})
afterEach(() => vi.unstubAllGlobals())

const HEAD = 'title Mine\nsystem lost-reply\nset duplicateTable=off\n'
const LOST = `${HEAD}A add 5 # Ask first.\ndrop REPLY\n`

function editorTab() {
  const tab = scenarioTab()
  const { store, state, act } = tab
  const text = () => state().ownScenario.text
  const fates = () => fatesByLine(fatesHere(state()), text())
  return {
    ...tab,
    text,
    fates,
    results: () =>
      [...fates()].map(([line, its]) => [
        line,
        ...outcomesOf(its, false).map((each) => each.words),
      ]),
    edit: (edited) => act(() => editText(store, edited)),
    point: (action) => act((s) => s.intervene({ time: presentOf(s), ...action })),
    undo: () => act((s) => s.undo()),
    redo: () => act(() => redo(store)),
  }
}

async function editorOf(text) {
  const tab = editorTab()
  const written = await resolveInPage(text)
  await tab.act(() => openResolved(tab.store, written))
  return tab
}

const CRASH = { action: 'crash', target: 'S' }

test('the picture follows the typing, and each line has its result and reasons', async () => {
  const tab = await editorOf(HEAD)
  await tab.edit(LOST)
  expect(tab.results()).toEqual([
    [4, expect.stringMatching(/110.*executed twice/)],
    [5, 'lost'],
  ])
  expect(tab.fates().get(4)[0].reasons().join()).toMatch(/for a new request/)
  expect(tab.state().cursor.time).toBe(resolvedRunHere(tab.state()).endNs)
})

test('a line without an effect says so, at its place among the comments', async () => {
  const tab = await editorOf(`# Mine.\n${HEAD}hide NOSUCH, ADD\ncrash A\nA add 5`)
  expect(fatesHere(tab.state()).remarksOn(tab.text())).toMatchObject([
    { line: 5, words: 'not hidden', sentence: expect.stringContaining('“NOSUCH” and “ADD”') },
  ])
  expect(tab.fates().get(7)[0].note).toMatch(/^This line has no effect\. A has crashed/)
})

test('a wrong line keeps the picture and the other results, and is stored', async () => {
  const tab = await editorOf(LOST)
  const { run } = tab.state()
  const wrong = LOST.replace('A add', 'A ad 1\nA add')
  await tab.edit(wrong)
  expect(tab.state().run).toBe(run)
  expect(followerOf(tab.store).verdict.getState().problems).toMatchObject([{ line: 4 }])
  expect(tab.results().map(([line]) => line)).toEqual([5, 6])
  const reloaded = editorTab()
  await reloaded.follow(linkOf(tab.state()))
  expect(reloaded.text()).toBe(wrong)
})

test('a line whose event has happened earlier says so, also in its link', async () => {
  const tab = await editorOf(`${LOST}wait until S receives LOOKUP`)
  const reloaded = editorTab()
  await reloaded.follow(linkOf(tab.state()))
  expect(reloaded.results().at(-1)).toEqual([6, expect.stringMatching(/happened earlier$/)])
})

test('pointing writes a line as one Undo, and keeps a line that is unfinished', async () => {
  const tab = await editorOf(LOST)
  await tab.edit(`${LOST}wait unt`)
  await tab.point(CRASH)
  expect(tab.text().split('\n').slice(3).filter(Boolean)).toEqual([
    'A add 5 # Ask first.',
    'drop REPLY',
    'crash S',
    'wait unt',
  ])
  await tab.undo()
  expect([tab.text(), tab.state().inputs.interventions.length]).toEqual([`${LOST}wait unt`, 2])
})

test('Undo and Redo go through typing, pointing, values and systems, also after a reload', async () => {
  const tab = await editorOf('system two-phase-commit\n')
  const texts = [tab.text()]
  const edits = [
    () => tab.edit(LOST),
    () => tab.edit(`${LOST}# A comment.\n`),
    () => tab.act((s) => s.setParameter('duplicateTable', 'kept')),
    () => tab.point(CRASH),
  ]
  for (const edit of edits) {
    await edit()
    texts.push(tab.text())
  }
  expect(new Set(texts).size).toBe(5)
  const shows = (page, i) => {
    expect(page.text()).toBe(texts[i])
    expect(resolvedRunHere(page.state())).toBeDefined()
    expect(page.state().run.inputs.scenario).toBe(i ? 'lost-reply' : 'two-phase-commit')
  }
  for (const i of [3, 2, 1, 0, 0]) await tab.undo().then(() => shows(tab, i))
  for (const i of [1, 2]) await tab.redo().then(() => shows(tab, i))
  const reloaded = editorTab()
  await reloaded.follow(linkOf(tab.state()))
  await reloaded.act(() => followerOf(reloaded.store))
  for (const i of [1, 0]) await reloaded.undo().then(() => shows(reloaded, i))
  for (const i of [1, 2, 3, 4, 4]) await reloaded.redo().then(() => shows(reloaded, i))
  expect(SCENARIOS.latest().entries).toHaveLength(1)
})

test('a scenario without a text has Redo too, until the next edit', async () => {
  const tab = editorTab()
  await tab.open(libraryDocument('whole-system'))
  await tab.act((s) => s.visit('sandbox'))
  await tab.act(() => reword(tab.store, { title: 'Old' }))
  for (const line of ['ls', 'ps']) await tab.type(line)
  for (const step of [tab.undo, tab.undo, tab.redo]) await step()
  expect(tab.lines()).toEqual(['ls'])
  await tab.type('pwd')
  await tab.redo()
  expect(tab.lines()).toEqual(['ls', 'pwd'])
  const { fingerprint } = tab.state().run.summary
  await tab.act(() => editAsText(tab.store))
  expect(tab.text()).toMatch(/^title Old\n.*ms W1 ls\n.*ms W1 pwd/s)
  expect(tab.state().run.summary.fingerprint).toEqual(fingerprint)
})

test('Edit as text makes a session a scenario, in which Undo still takes back its actions', async () => {
  const tab = editorTab()
  await tab.open(libraryDocument('lost-reply'))
  await tab.act((s) => s.visit('sandbox'))
  await tab.point({ action: 'call', target: 'A', text: 'add 5' })
  await tab.point(CRASH)
  await tab.act(() => editAsText(tab.store))
  expect(showsEditor(tab.state())).toBe(true)
  expect(tab.text()).toMatch(/^system lost-reply\n+A add 5\ncrash S\n*$/)
  expect(SCENARIOS.latest().entries).toHaveLength(1)
  await tab.undo()
  expect(tab.text()).toMatch(/A add 5\n*$/)
})

test('a compare line draws both runs with their own results, also for a reader', async () => {
  const tab = await editorOf(LOST)
  await tab.edit(`${LOST}A get\ncompare duplicateTable=kept`)
  const reader = editorTab()
  await reader.follow(entryLinksOf(tab.state()).address)
  for (const { state, results } of [tab, reader]) {
    const { main, compared } = state().ownScenario.resolved
    expect(state().other.inputs.interventions).toEqual(compared.inputs.interventions)
    expect(results().at(-1)).toEqual([6, 'Run 1: 110', 'Run 2: 105'])
    const atEnd = { ...state(), cursor: { time: main.endNs, ordinal: -1 } }
    expect(comparedWordsHere(atEnd)).toEqual(['105', 'lost', '105'])
    const drawn = pictureRuns(atEnd)
    expect(drawn.map(({ cursor }) => cursor.time)).toEqual([main.endNs, compared.endNs])
    expect(drawn.map(({ title }) => title).join()).toMatch(/^Run 1: [^;]*off,Run 2: [^;]*$/)
  }
})

test('Compare under Parameters writes the line, and stopping removes it', async () => {
  const tab = await editorOf(LOST.replace('duplicateTable=off', 'duplicateTable=kept'))
  await tab.act((s) => s.compare({ kind: 'value', key: 'duplicateTable' }))
  expect(tab.text()).toMatch(/\ncompare duplicateTable=\w+\n/)
  expect(tab.state().other).not.toBeNull()
  await tab.act(() => removeCompareLine(tab.store))
  expect([tab.text().includes('compare'), tab.state().other]).toEqual([false, null])
})

test('Undo takes back Compare, and then the edits before it', async () => {
  const tab = await editorOf('system lost-reply\nA add 5\ndrop the first REPLY\nA get')
  const texts = [tab.text()]
  await tab.act((s) => s.setParameter('duplicateTable', 'off'))
  texts.push(tab.text())
  await tab.act((s) => s.compare({ kind: 'value', key: 'duplicateTable' }))
  const compared = tab.text()
  for (const text of texts.toReversed()) {
    await tab.undo()
    expect([tab.text(), tab.state().other]).toEqual([text, null])
  }
  for (const _ of texts) await tab.redo()
  expect([tab.text(), tab.state().comparison]).toEqual([compared, { kind: 'text' }])
})

test('Stop comparing removes an author’s line as one Undo, but not a reader’s or a presenter’s', async () => {
  const tab = await editorOf(`${LOST}compare duplicateTable=kept\n`)
  const reader = editorTab()
  await reader.follow(entryLinksOf(tab.state()).address)
  const stop = async ({ act, store, state, text }) => {
    await act(() => stopComparing(store))
    expect(state().other).toBeNull()
    return text()
  }
  expect(await stop(tab)).toBe(LOST)
  await tab.undo()
  expect(tab.state().other).not.toBeNull()
  await tab.act((s) => s.present(true))
  for (const each of [tab, reader]) expect(await stop(each)).toContain('compare')
})

test.each([
  [LOST, false],
  [LOST.replace(' # Ask first.', ''), true],
])('Present offers the editor only for a text without comments: %#', async (text, isOffered) => {
  const { store, state, act } = await editorOf(text)
  await act((s) => s.present(true))
  const value = { ...store, getInitialState: state }
  const markup = renderToStaticMarkup(
    createElement(StoreContext, { value }, createElement(EditAsText)),
  )
  expect([markup.includes('Edit as text'), showsEditor(state())]).toEqual([isOffered, false])
})

test('a value that is deleted from the text is no longer the user’s', async () => {
  const plain = 'system two-phase-commit\nC begin T\n'
  const tab = await editorOf(plain)
  await tab.act((s) => s.setParameter('forceMs', 30))
  await tab.edit(plain)
  expect(lackingValues(tab.state())).toBe('')
})

test.each([
  ['typing', (tab) => tab.edit(`${tab.text()}crash S`)],
  ['pointing', (tab) => tab.point(CRASH)],
])('%s in the editor makes a reader’s own copy', async (_, edit) => {
  const reader = editorTab()
  await reader.follow(entryLinksOf((await editorOf(LOST)).state()).address)
  await reader.act(() => editAsText(reader.store))
  const given = reader.text()
  expect(SCENARIOS.latest().entries).toEqual([])
  await edit(reader)
  expect(reader.state().notice.sentence).toContain('Your scenarios')
  expect(reader.state().run.inputs.interventions.at(-1)).toMatchObject(CRASH)
  const later = editorTab()
  await later.finish(openStored(later.store, SCENARIOS.latest().entries[0].id))
  expect(later.text()).toContain('crash S')
  await reader.undo()
  expect([reader.text(), SCENARIOS.latest().entries.length]).toEqual([given, 1])
})

test('an edit from an author’s bookmark is a copy, and the original is still offered', async () => {
  const tab = await editorOf(HEAD)
  await tab.edit(LOST)
  await tab.follow(entryLinksOf(tab.state()).address)
  await tab.act(() => editAsText(tab.store))
  await tab.edit(`${tab.text()}A get`)
  expect(SCENARIOS.latest().entries).toHaveLength(2)
  await tab.finish(tab.state().notice.action.run())
  expect(tab.text()).toBe(LOST)
})

test('a reader’s action gets its line, and is not stored', async () => {
  const link = entryLinksOf((await editorOf(LOST)).state()).address
  const reader = editorTab()
  await reader.follow(link)
  await reader.act((s) => s.seek({ time: resolvedRunHere(s).endNs, ordinal: -1 }))
  await reader.point(CRASH)
  expect(reader.text()).toMatch(/A add 5\ndrop REPLY\ncrash S/)
  expect([showsEditor(reader.state()), SCENARIOS.latest().entries]).toEqual([false, []])
})

test.each([
  ['a\nb', 'a\nb\nx', 'a\nb\ny', 'a\nb\nx\ny'],
  ['a\nb\nc', 'A\nb\nc', 'a\nb\nC', 'A\nb\nC'],
  ['a\nb\nc', 'a\nc', 'y\na\nb\nc', 'y\na\nc'],
])('two edits of %j are merged', (original, first, second, merged) =>
  expect(mergeLines(original, first, second)).toBe(merged),
)

test('a text offers no sweep, whose runs would keep this run’s instants', async () => {
  const { state } = await editorOf(`${HEAD}A add 5\n`)
  const shown = { ...state(), inputs: { ...state().inputs, horizonNs: 0 } }
  expect([offersSweep(shown), offersSweep({ ...shown, ownScenario: null })]).toEqual([false, true])
})
