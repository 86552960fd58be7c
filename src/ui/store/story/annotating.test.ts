import { expect, test, vi } from 'vitest'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { decodeLink } from '../../../sharing/links/link.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { forLecture } from '../../teaching/share/from-start.ts'
import { forStudents } from '../../teaching/share/students-work.ts'
import { entryLinksOf } from '../links/entry-links.ts'
import { linkOf, readLink } from '../links/link.ts'
import { draftChallenge, finishDraft } from './annotating.ts'
import '../links/own-document.ts'
import { Runs } from '../runs/runs.ts'
import { createAppStore } from '../store.ts'

globalThis.requestAnimationFrame ??= () => 0
vi.spyOn(Runs.prototype, 'start').mockImplementation(() => {})

/** A store with a draft whose run has arrived. */
function drafting(draft, interventions = [], id = 'two-phase-commit') {
  const store = createAppStore(libraryDocument)
  const document = libraryDocument(id)
  const inputs = { ...defaultInputs(document), interventions }
  const annotation = { title: '', steps: [], takeaway: '', ...draft }
  store.getState().openRun({ document, authored: false, inputs, annotation })
  store.setState({ run: { inputs, ...trial(document, inputs) } })
  return store
}

const step = { time: 1e6, title: '', text: 'A caption.' }
const asking = (...values) => {
  const choices = values.map((value) => ({ text: value, is: '=', value }))
  return {
    ...step,
    question: { text: 'Which state?', metric: 'participantState', choices, because: '' },
  }
}
const goal = { goal: 'Block them.', hint: '', faults: 1, actions: ['crash'], is: '=' }
const reaching = (value) => ({ challenge: { ...goal, metric: 'participantState', value } })

test('a challenge that needs no fault stays a draft', () => {
  const store = drafting(reaching('committed'))
  expect(finishDraft(store)).toBe(false)
  expect(store.getState().notice.sentence).toMatch(/reached without any fault/)
  expect(store.getState().annotation).toMatchObject(reaching('committed'))
})

test('students do not get the author’s solution, but Edit brings it back', () => {
  const crash = { time: 120e6, action: 'crash', target: 'C' }
  const store = drafting(reaching('in-doubt'), [crash])
  expect(finishDraft(store)).toBe(true)
  expect(store.getState().annotation.run.interventions).toEqual([])
  draftChallenge(store, reaching('other').challenge)
  expect(store.getState().annotation).toMatchObject(reaching('in-doubt'))
  expect(store.getState().inputs.interventions).toEqual([crash])
})

test.each([
  [['crash'], true],
  [['type'], false],
])('a challenge that allows %j has the typed commands as its workload: %s', (actions, given) => {
  const line = { time: 0, action: 'type', target: 'W1', text: 'echo workload' }
  const challenge = { ...goal, actions, metric: 'commandsFailed', value: '9' }
  const store = drafting({ challenge }, [line], 'whole-system')
  expect(finishDraft(store)).toBe(true)
  const { interventions = [] } = store.getState().document
  expect(interventions.some(({ text }) => text === line.text)).toBe(given)
})

test('a challenge whose rules forbid its author’s faults is not shared', () => {
  const store = drafting(reaching('in-doubt'), [{ time: 120e6, action: 'reboot', target: 'C' }])
  expect(finishDraft(store)).toBe(false)
  expect(store.getState().notice.sentence).toMatch(/does not allow you to restart/)
})

test('a challenge refuses a fault that it forbids', () => {
  const store = drafting(reaching('in-doubt'))
  finishDraft(store)
  store.getState().intervene({ time: 1e6, action: 'heal', target: 'cable' })
  expect(store.getState().inputs.interventions).toEqual([])
  expect(store.getState().notice.sentence).toMatch(/does not allow you to/)
  store.getState().intervene({ time: 1e6, action: 'crash', target: 'C' })
  expect(store.getState().inputs.interventions).toHaveLength(1)
})

test('students get a challenge without the steps that its author’s copy keeps', async () => {
  const lesson = { steps: [asking('aborted', 'committed')], takeaway: 'Crash C.' }
  const store = drafting({ ...lesson, ...reaching('in-doubt') })
  expect(finishDraft(store)).toBe(true)
  const state = store.getState()
  const own = decodeLink(linkOf(state)).state
  expect(own.annotation).toMatchObject(lesson)
  const { opening } = await readLink(entryLinksOf(state).address, libraryDocument)
  expect(opening.document).toEqual(state.document)
  const inLecture = forStudents(forLecture(own, opening), { hasNotes: false })
  for (const { annotation } of [opening, inLecture])
    expect(annotation).toEqual({ ...own.annotation, steps: [], takeaway: '' })
})
