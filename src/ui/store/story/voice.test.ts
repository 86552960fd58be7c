// @slow
import { expect, test } from 'vitest'
import { BEGIN } from '../../../analysis/cursors.ts'
import { buildLessonModel } from '../../../analysis/lesson/build.ts'
import { keywordTones } from '../../../analysis/lesson/keyword-tone.ts'
import { keyframesOf } from '../../../analysis/lesson/motion.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { playbackProblems } from '../../../testing/library/playback-requirements.ts'
import { tieProblems } from '../../../testing/library/tie-requirements.ts'
import { testPage } from '../../../testing/page/page.ts'
import { exchange, trial } from '../../../testing/runs/trial.ts'
import { pictureRuns, stepFocus } from '../pictures/step-focus.ts'
import { playLesson } from '../playback/lesson-playback.ts'
import { isAnswerShown } from './questions.ts'
import { sideOfStep, stepHere } from './steps.ts'
import { tiedEventsHere } from './voice.ts'

const lesson = libraryDocument('lost-reply')
const FRAME_S = 0.1

/** The page after some presses of Next. */
async function after(presses: number, document = lesson) {
  const page = testPage()
  await page.open(document)
  for (let i = 0; i < presses; i++) await page.act((s) => s.storyStep(1))
  return page
}

function framesOfNext({ store, state }) {
  state().storyStep(1)
  const frames = []
  for (; state().playing; playLesson(store, FRAME_S)) frames.push(state())
  return [...frames, state()]
}

const withLostStep = (change: object) => ({
  ...lesson,
  story: lesson.story.map((step) => (step.id === 'lost' ? { ...step, ...change } : step)),
})

test('each tie lights up what it names in its turn, and nothing moves for that', async () => {
  const lit = framesOfNext(await after(1)).map((frame) =>
    pictureRuns(frame)[0].step.highlight.join(),
  )
  expect([...new Set(lit)]).toEqual(['', 'REPLY*', 'lost', 'timeout'])
  expect(await playbackProblems(lesson)).toEqual([])
})

test('of 120 messages, the one at a tie can be followed and the others pass quickly', () => {
  const model = buildLessonModel(trial(exchange(60)), [])
  const { trace, unfolded } = model
  const legs = [unfolded.all[60].at, trace.length - 1].map((record, i) => ({
    to: trace.cursorAfter(record),
    endsAtTie: i === 0,
    readingSeconds: 2,
  }))
  const keyframes = keyframesOf(model, { from: BEGIN, legs, figures: ['sequence'], show: {} })
  const secondOf = (record: number) =>
    keyframes.findLast(({ cursor }) => cursor.time <= trace.time(record)).second
  const flights = unfolded.all.map(({ at, arrivals }) => secondOf(arrivals[0].at) - secondOf(at))
  expect(flights[60]).toBeGreaterThan(1)
  expect(Math.max(flights[10], flights[110])).toBeLessThan(0.2)
  expect(keyframes.at(-1).second).toBeLessThan(16)
})

test('an untied collision takes seconds', async () => {
  const ethernet = libraryDocument('ethernet-collision')
  const story = ethernet.story.map(({ ties: _, ...step }) => step)
  const page = await after(0, { ...ethernet, story })
  for (let i = 0; i < 2; i++) expect(framesOfNext(page).length * FRAME_S).toBeGreaterThan(3)
})

test('a step in another run starts at its from, with the earlier history in its range', async () => {
  const { from } = lesson.story.find(({ id }) => id === 'again')
  const { state } = await after(2, withLostStep({ run: 'filtered', at: from, ties: [] }))
  const { cursor: lost, run } = state()
  state().storyStep(1)
  expect(state().run === run).toBe(false)
  expect(state().cursor.time).toBe(lost.time)
  expect(stepFocus(state()).first.time).toBeLessThan(lost.time / 2)
})

test('Next finishes the motion of an answer, and stays on it', async () => {
  const { state } = await after(3)
  state().storyStep(1)
  expect([state().playing, isAnswerShown(state())]).toEqual([true, false])
  state().storyStep(1)
  expect([state().playing, isAnswerShown(state())]).toEqual([false, true])
})

test('Play plays the first step too', async () => {
  const { state } = await after(0)
  state().play()
  expect([sideOfStep(state()), stepHere(state()).id]).toEqual(['before', 'problem'])
})

test('a keyword has the tone of its thing, once that has appeared', async () => {
  const [{ model, cursor }] = pictureRuns((await after(2)).state())
  const tones = keywordTones(model, ['ADD*', 'S: REPLY*', 'lost', 'execute again'], [], cursor)
  expect(tones).toEqual(['request', 'reply', 'loss', undefined])
})

test('if one tied event does not occur, no sentence waits', async () => {
  const ties = [
    { sentence: 'In run 1', at: { kind: 'lost' } },
    { sentence: 'A hears', at: { kind: 'crash' } },
  ]
  expect(tiedEventsHere((await after(2, withLostStep({ ties }))).state())).toEqual([])
})

test.each([
  [{ ties: [{ sentence: 'A hears', at: { kind: 'crash' } }] }, 'does not occur'],
  [{ ties: [{ sentence: 'A hears', at: { kind: 'received' } }] }, 'outside the motion'],
  [{ ties: [{ sentence: 'A hears', at: { kind: 'sendClose' } }] }, 'outside the motion'],
  [
    { ties: [{ sentence: 'A hears', at: { kind: 'lost' }, highlight: ['timeout'] }] },
    'lights up nothing',
  ],
  [{ keywords: { REPLY: 'ANSWER' } }, 'nothing labelled “ANSWER”'],
])('the library’s test rejects %j', async (change, problem) => {
  expect(await tieProblems(withLostStep(change))).toEqual([expect.stringContaining(problem)])
})
