// @slow
import { expect, test } from 'vitest'
import { applyAnnotation } from '../../../scenario/document/annotation/annotation.ts'
import { HOST_LIMITS, loadDocument } from '../../../scenario/document/loading/load.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { testPage } from '../../../testing/page/page.ts'
import { showAnsweringCurve, showAnsweringRun, sliderQuestionHere } from './notes.ts'
import { stepHere } from './steps.ts'

const lesson = libraryDocument('two-phase-commit')
const asked = lesson.notes.questions.find(({ suggestion }) => suggestion)

async function answeringRun(prepare) {
  const { store, state, act, open } = testPage()
  await open(lesson)
  for (const action of prepare) await act(action)
  await act(() => showAnsweringRun(store, asked))
  const { mode, pane, run } = state()
  return { mode: mode.kind, pane, fingerprint: run.summary.fingerprint }
}

test.each([
  ['the notes', [(s) => s.setPane('about')]],
  ['an experiment', [(s) => s.intervene({ time: 55e6, action: 'crash', target: 'P2' })]],
  ['other values', [(s) => s.setParameter('participants', 5), (s) => s.storyStep(1)]],
  ['the Sandbox', [(s) => s.visit('sandbox')]],
  ['the map', [(s) => s.visit('map')]],
])('an answer opens the same run from %s', async (_, prepare) => {
  const usual = await answeringRun([])
  expect(usual).toMatchObject({ mode: 'experiment', pane: 'story' })
  expect(await answeringRun(prepare)).toEqual(usual)
})

const refusalOf = (fields) =>
  loadDocument({ ...lesson, ...fields }, { hosts: HOST_LIMITS.library }).sentence

test.each([
  [{ problem: 'It took {metric:messagesSent}.' }, /notes: problem.*\{metric:name@run\}/],
  [{ history: 'It took {metric:messagesSent@comit}.' }, /there is no run .comit.*commit/],
  [{ questions: [{ question: 'Why?', answer: 'So.', step: 'yess' }] }, /no step .yess.*yes/],
  [{ questions: [{ ...asked, step: undefined }] }, /needs the step/],
])('the notes %j are refused with their cause', (notes, cause) => {
  expect(refusalOf({ notes: JSON.parse(JSON.stringify(notes)) })).toMatch(cause)
})

test('a teacher’s steps have their own notes and feedback, and not the library’s', () => {
  const choices = [
    { text: 'Yes', is: '=', value: '', feedback: '' },
    { text: 'No', is: '=', value: '', feedback: ' <b>C</b> decides. ' },
  ]
  const question = { text: 'Does it commit?', correct: 0, choices, because: '' }
  const steps = [
    { time: 6e7, title: '', text: 'One.', note: ' Why. ', question },
    { time: 7e7, title: '', text: 'Two.', note: '' },
  ]
  const { document } = applyAnnotation(lesson, { title: '', steps, takeaway: '' })
  expect(document.story.map(({ note }) => note)).toEqual(['Why.', undefined])
  expect(document.predictions[0].choices.map(({ feedback }) => feedback)).toEqual([
    undefined,
    '<b>C</b> decides.',
  ])
  expect(document.notes).toBeUndefined()
})

test('the takeaway’s question opens its card at its step, with the lesson’s own values', async () => {
  const { store, state, act, open } = testPage()
  await open(libraryDocument('reply-implosion'))
  await act((s) => s.setParameter('members', 8))
  await act(() => showAnsweringCurve(store))
  expect(state()).toMatchObject({ pane: 'parameters', card: 'nicBuffers' })
  expect(stepHere(state()).id).toBe('implosion')
  expect(state().run.inputs.parameters).toEqual({})
  await act((s) => s.setParameter('nicBuffers', 9))
  expect(sliderQuestionHere(state(), 'nicBuffers')).toMatch(/^How many buffers/)
  await act((s) => s.setParameter('members', 8))
  expect(sliderQuestionHere(state(), 'nicBuffers')).toBeUndefined()
})

test.each([
  [{ step: 'gone' }, /there is no step/],
  [{ step: 'predict' }, /would hide the card/],
  [{ switch: 'buffers' }, /buffers/],
])('a takeaway’s question with %j is refused', (change, reason) => {
  const { takeaway, ...rest } = libraryDocument('reply-implosion')
  const slider = { ...takeaway.slider, ...change }
  const { place, sentence } = loadDocument(
    { ...rest, takeaway: { ...takeaway, slider } },
    { hosts: HOST_LIMITS.file },
  )
  expect(place).toBe('takeaway.slider')
  expect(sentence).toMatch(reason)
})

test('a takeaway’s question cannot lead to a step that the lesson may leave out', () => {
  const { takeaway, ...rest } = libraryDocument('four-notations')
  const slider = { question: 'Which grain is best?', switch: 'grain', step: 'implicit' }
  const load = loadDocument(
    { ...rest, takeaway: { ...takeaway, slider } },
    { hosts: HOST_LIMITS.file },
  )
  expect(load.sentence).toMatch(/may leave it out/)
})
