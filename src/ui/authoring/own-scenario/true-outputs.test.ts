// @slow
// What students get of a scenario is of one text, and says which run it tells of.
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { decodeLink } from '../../../sharing/links/link.ts'
import { marksIn } from '../../../testing/fixtures/private-lecture.ts'
import { lecturer, startLink } from '../../../testing/page/lecturer.ts'
import { pageUser } from '../../../testing/page/page-user.ts'
import { resolved } from '../../../testing/page/scenario-author.ts'
import { emptyBrowser } from '../../../testing/page/teacher-walk.ts'
import { ActionList } from '../../experimenting/sandbox/action-list.tsx'
import { OperationsPanel } from '../../experimenting/sandbox/operations-panel.tsx'
import { linkOf } from '../../store/links/link.ts'
import { advanceClock } from '../../store/playback/sandbox-clock.ts'
import { stepsOfActions } from '../../teaching/lecture/action-steps.ts'
import {
  addAllPages,
  addLinks,
  addToCurrentLecture,
  addWhatIsOnScreen,
} from '../../teaching/lecture/adding.ts'
import { editLecture } from '../../teaching/lecture/editing.ts'
import { skipRow } from '../../teaching/lecture/row-edits.ts'
import { storedLectures } from '../../teaching/lecture/stored-lecture.ts'
import { omittedFromFile } from '../../teaching/share/omitted-work.ts'
import { linkToReplay, ShareDialog } from '../../teaching/share/share-dialog.tsx'
import { cannotShare, hasUnrunText, whyNotShared } from '../../teaching/share/unrun-text.ts'
import { editText } from '../scenario-text/editing.ts'
import { ReplayCaption } from './replay-caption.tsx'
import { openResolved } from './showing.ts'

beforeEach(() => {
  emptyBrowser(vi.stubGlobal)
  vi.stubGlobal('location', new URL('https://example.org/'))
})
afterEach(() => vi.unstubAllGlobals())

async function author(text) {
  const [user, written] = [lecturer(), await resolved(text)]
  await user.act(() => openResolved(user.store, written))
  return { ...user, edit: (edited) => user.act(() => editText(user.store, edited)) }
}

const LOST = 'system lost-reply\nset duplicateTable=off\nA add 5\ndrop the first REPLY\nA get'

test('while a line is wrong, nothing is shared or added, and the line is named', async () => {
  const { store, state, edit, finish, text } = await author(`title Example\n${LOST}`)
  await edit('title Mine\nsystem lost-reply\ncaption My words.\nA ad 7')
  for (const add of [addAllPages, addToCurrentLecture, addWhatIsOnScreen]) {
    store.setState({ notice: null })
    await finish(add(store))
    expect(state().notice.sentence).toMatch(/^Nothing was added. Line 4: .*as it last ran/)
  }
  expect(storedLectures()).toEqual([])
  expect(text(ShareDialog)).toMatch(/cannot be shared.*Save your own copy/s)
  expect(text(ShareDialog)).not.toMatch(/Copy link|Export or embed/)
  expect(decodeLink(linkToReplay(state())).state.ownScenario).toMatchObject({
    title: 'Example',
    instructions: '',
    text: `title Example\n${LOST}`,
  })
  await edit('title Mine\nsystem lost-reply\nA add 7')
  expect(hasUnrunText(state())).toBe(false)
  expect(decodeLink(linkToReplay(state())).state.ownScenario.title).toBe('Mine')
})

const MISTYPED = 'system lost-reply\n# Ask.\nA add 5\ndrop REPLYY'

test('a line that occurs in no run is treated as a wrong one', async () => {
  const { store, state, finish, text } = await author(MISTYPED)
  expect(text(ShareDialog)).toMatch('cannot be shared')
  await finish(addAllPages(store))
  expect(state().notice.sentence).toMatch(/^Nothing was added. Line 4: .*REPLYY/)
  const compared = await author(
    'system lost-reply\nset duplicateTable=off\ncompare duplicateTable=kept\nA add 5\ndrop REPLY\ndrop REPLY 110',
  )
  const { main, compared: other } = compared.state().ownScenario.resolved
  expect([main, other].map(({ lines }) => Boolean(lines[2].missing))).toEqual([false, true])
  expect(cannotShare(compared.state())).toBe(false)
})

test.each([
  ['a wrong line', LOST, `${LOST}\nA ad 7`, 'Line 6'],
  ['a line that does not occur', MISTYPED, MISTYPED, 'Line 4'],
])('a lecture is not shared while one of its pages has %s', async (_, first, edited, line) => {
  const teacher = await author(first)
  const { store, state, finish, text, rows } = teacher
  await teacher.edit(edited)
  await finish(addLinks(store, [startLink('paxos')]))
  await teacher.jump((await rows())[1])
  expect(state().ownScenario).toBeNull()
  expect(text(ShareDialog)).toMatch(/lecture cannot be shared.*Save your own copy/s)
  expect(await finish(whyNotShared(store))).toMatch(`“Untitled scenario” is not ready. ${line}: `)
  await teacher.jump((await rows())[0])
  await finish(editLecture(store, { says: '', rows: skipRow((await rows())[0].key, true) }))
  expect(cannotShare(state())).toBe(false)
})

test('a stored run that has a comment in a command opens as it is, and is resolved again for students', async () => {
  const typed = 'system whole-system\n500 ms W1 pwd # SECRETremark'
  const { main } = (await resolved('system whole-system\n500 ms W1 pwd')).resolution
  const [opening, command] = main.inputs.interventions
  const inputs = {
    ...main.inputs,
    interventions: [opening, { ...command, text: 'pwd # SECRETremark' }],
  }
  const stored = { text: typed, main: { ...main, inputs } }
  const ownScenario = { title: '', instructions: '', text: typed, resolved: stored }
  const { follow, store, state, finish, text } = pageUser()
  await follow(startLink('whole-system', { ownScenario }, inputs))
  expect(state().inputs.interventions).toEqual(inputs.interventions)
  expect(text(ShareDialog)).toMatch('cannot be shared')
  await finish(whyNotShared(store))
  expect(cannotShare(state())).toBe(false)
  expect([linkOf(state()), linkToReplay(state())].map(marksIn)).toEqual([['SECRETremark'], []])
})

test('the students’ files say that they omit comments, if there are any', async () => {
  const { state, edit } = await author(LOST)
  expect(omittedFromFile(state())).toBe('')
  await edit(`${LOST} # Ask first.`)
  expect(omittedFromFile(state())).toMatch(/omit your comments. Save your own copy/)
})

test('a student’s caption and list label the results of both runs', async () => {
  const link = linkToReplay((await author(`${LOST}\ncompare duplicateTable=kept`)).state())
  const { follow, act, store, state, text } = pageUser()
  await follow(link)
  for (let i = 0; i < 3; i++) {
    await act((s) => s.storyStep(1))
    if (state().playing) await act(() => advanceClock(store, 1000))
  }
  expect(text(ReplayCaption)).toContain('A get → Run 1: 110; Run 2: 105')
  expect(text(ActionList)).toMatch(/A get\s+Run 1: 110.*Run 2: 105/s)
  expect(text(OperationsPanel)).toMatch(/Violated in run 1, holds in run 2.*Events of Run 1/s)
})

test('the page of a fault has no filler, which may be false', async () => {
  const { state } = await author('system lost-reply\nA get\nmeanwhile crash A\ncrash S')
  const captions = stepsOfActions(state()).map(({ text }) => text)
  expect(captions).toEqual(['Result: **interrupted**.', '', ''])
})
