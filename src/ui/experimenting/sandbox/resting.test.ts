// @slow
// A sandbox comes to rest on its answer, and stays there while the user reads.
import { expect, test } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { testPage } from '../../../testing/page/page.ts'
import { columnAfter, columnOf, pageAfter } from '../../../testing/sandbox/sandbox-column.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { isOpeningSandbox, startAgain } from '../../store/modes/places.ts'
import {
  answerValuesSentence,
  returnToSession,
  showAnswer,
} from '../../store/modes/sandbox-answer.ts'
import { sandboxFocus } from '../../store/pictures/sandbox-focus.ts'
import { advanceClock, isWaiting, skipToResult } from '../../store/playback/sandbox-clock.ts'
import { shownState } from '../../store/runs/held.ts'
import { rowsHere } from './press-rows.ts'
import { press } from './pressing.ts'

const nested = libraryDocument('nested-transactions')
const andrew = libraryDocument('andrew-or-nfs')
const READ = 'R:open; R:read; R:close'
const [BOOK, COMMIT] = [0, 1]

/** The user reads for ten minutes after each press. */
async function afterPresses(...buttons: number[]) {
  const page = testPage(libraryDocument, { plays: false })
  await page.open(nested, { entersSandbox: true })
  for (const button of buttons) {
    await page.act(() => press(page.store, button))
    advanceClock(page.store, 600)
  }
  return { ...page, text: () => columnOf(page.state()).join('\n') }
}

test('no booking expires while the user reads', async () => {
  const { text } = await afterPresses(BOOK, BOOK, BOOK, COMMIT)
  expect(text()).toContain('T commits with T1, T2 and T3')
})

test('the clock says what it waits before, and Skip ahead goes there', async () => {
  const { store, state, text } = await afterPresses(BOOK)
  expect([isWaiting(state()), state().playing]).toEqual([true, false])
  expect(text()).toContain('A gives up on the open transaction in 10 s.')
  expect(text()).not.toContain('aborts alone')
  skipToResult(store)
  expect(text()).toContain('↳ A aborts alone')
})

test('one Undo brings the user’s session back after two answers', async () => {
  const { store, state, act, text } = await afterPresses(BOOK, BOOK)
  const [own, { cursor }] = [text(), state()]
  for (const question of nested.byHand.questions) await act(() => showAnswer(store, question))
  advanceClock(store, 600)
  expect(text()).toContain('↳ A votes NO')
  await act((s) => s.undo())
  expect([text(), state().cursor]).toEqual([own, cursor])
})

test('Start again does not keep the values of an answer', async () => {
  const { store, state, act } = await pageAfter(nested, ['W:book A'], { childCommit: 'at-once' })
  await act(() => startAgain(store))
  expect([state().run.inputs.parameters, state().inputs.interventions]).toEqual([
    { byHand: 'on' },
    [],
  ])
})

test.each([
  [{ after: 'A sings' }, 'the event “A sings” does not occur'],
  ['nonsense', 'a call needs a machine and an operation'],
])('an answer with the step %j names its mistake, and loses nothing', async (step, cause) => {
  const { store, state, act, text } = await afterPresses(BOOK)
  const own = text()
  await act(() => showAnswer(store, { question: '?', answer: '!', steps: ['W:book B', step] }))
  expect(state().notice.sentence).toContain(cause)
  expect(text()).toBe(own)
})

test('one press makes one row, and its queued calls are drawn where they begin', async () => {
  const { state } = await pageAfter(andrew, [READ])
  expect(columnOf(state()).slice(0, 2)).toEqual([
    'R reads the file: v0',
    '↳ R fetches the file, because it has no cached copy.',
  ])
  const reply = lessonModelOf(state().run).unfolded.all.findLast(({ type }) => type === 'message')
  const marks = sandboxFocus(state()).show.additions
  expect(marks.filter(({ at }) => at < reply.at).map(({ label }) => label)).toEqual(['open'])
  expect(marks.at(-1).label).toBe('close')
})

test('a crash does not draw the queued calls in the past', async () => {
  const { state } = await pageAfter(andrew, [READ, { afterMs: 50, do: 'crash:R' }])
  const [crash] = lessonModelOf(state().run).outages
  const earlier = sandboxFocus(state()).show.additions.filter(({ at }) => at < crash.at)
  expect(earlier.map(({ label }) => label)).toEqual(['open'])
})

test('a dead end is told after the repair, until its remedy is applied', async () => {
  const remedy = { label: 'Restart {machine}', do: 'reboot:{machine}' }
  const deadEnds = [{ when: 'cannot open', afterRepair: true, says: '{machine} is stuck.', remedy }]
  const document = { ...andrew, byHand: { ...andrew.byHand, deadEnds } }
  const steps = ['isolate:R; R:open', 'heal:cable', 'reboot:R']
  expect(await columnAfter(document, steps.slice(0, 1))).not.toContain('[Restart R]')
  expect(await columnAfter(document, steps.slice(0, 2))).toContain('[Restart R]')
  expect(await columnAfter(document, steps)).not.toContain('[Restart R]')
})

test('a link into a Sandbox never shows the lesson’s run', async () => {
  const { store, open } = testPage(libraryDocument, { plays: false })
  const drawn = new Set()
  store.subscribe((state) => {
    const { run } = shownState(state)
    if (lessonModelOf(run) && !isOpeningSandbox(state)) drawn.add(run.inputs.parameters.byHand)
  })
  await open(nested, { entersSandbox: true })
  expect([...drawn]).toEqual(['on'])
})

test('the way back to the user’s session outlasts actions inside an answer', async () => {
  const { store, act, text } = await afterPresses(BOOK, BOOK)
  const own = text()
  await act(() => showAnswer(store, nested.byHand.questions[0]))
  for (const button of [BOOK, COMMIT]) await act(() => press(store, button))
  await act(() => returnToSession(store))
  expect(text()).toBe(own)
})

test('a press that is made after a rewind does not fold away', async () => {
  const { store, state, act } = await afterPresses(BOOK, COMMIT)
  store.setState({ cursor: { time: state().inputs.interventions[1].time - 1e6, ordinal: -1 } })
  await act(() => press(store, BOOK))
  advanceClock(store, 600)
  expect(rowsHere(state()).map(({ age }) => age === 0)).toEqual([false, true, true])
})

test('a reason that only follows a row’s result is told apart from those that explain it', async () => {
  const { state } = await pageAfter(nested, ['W:book A', 'W:book B', { after: 'A aborts alone' }])
  const { reasons, laterReasons } = rowsHere(state())[0]
  expect(reasons[0]).toContain('passes T1’s locks')
  expect(laterReasons[0]).toContain('A **aborts alone')
})

test('an answer names the parameters that it has changed', async () => {
  expect(answerValuesSentence((await pageAfter(andrew, [READ])).state())).toBe('')
  const { state } = await pageAfter(andrew, [READ], { design: 'nfs' })
  expect(answerValuesSentence(state())).toMatch(/its own parameters \(.*: .*NFS/)
})

test('a call that waits only for Play is not said to wait its turn', async () => {
  const { store, state, act, open } = testPage(libraryDocument, { plays: false })
  await open(libraryDocument('two-phase-commit'), { entersSandbox: true })
  await act((s) => s.play(false))
  await act(() => press(store, 0))
  expect(rowsHere(state())[0].words).toBe('asked')
})
