import { beforeEach, expect, test, vi } from 'vitest'
import { stepCursors } from '../../../analysis/story/story-steps.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import { activeSteps } from '../../../scenario/document/story/active-steps.ts'
import { exchange, trial } from '../../../testing/runs/trial.ts'
import { linkOf, readLink } from '../links/link.ts'
import { playLesson } from '../playback/lesson-playback.ts'
import { BackgroundRuns } from '../runs/background-runs.ts'
import { Runs } from '../runs/runs.ts'
import { createAppStore } from '../store.ts'
import { questionHere } from '../story/questions.ts'
import { showStep } from '../story/step-runs.ts'
import { adjacentStep, stepHere, stepOrder } from '../story/steps.ts'
import { answerHere, isAtTakeaway } from './mode.ts'

globalThis.requestAnimationFrame ??= () => 0

const crash = { time: 1_000_000, action: 'crash', target: 'S' }
const step = (id, at, more = {}) => ({ id, at, title: id, text: id, ...more })
const document = {
  ...exchange(2),
  story: [
    step('problem', { ms: 0 }),
    step('reply', { kind: 'sendClose' }),
    step('question', { kind: 'sendClose' }, { ask: 'crash' }),
    step('end', { kind: 'runEnd' }),
  ],
  predictions: [
    { id: 'crash', interventions: [crash], choices: [{}, {}], reveal: { to: { ms: 5 } } },
  ],
}

let store: ReturnType<typeof createAppStore>
const state = () => store.getState()
const shown = () => stepHere(state())?.id

/** Does the work of the worker and the picture; every record counts as an event. */
function deliver() {
  const { inputs } = state()
  const run = state().run?.inputs === inputs ? state().run : { inputs, ...trial(document, inputs) }
  const { trace } = run
  const scale = {
    trace,
    events: { length: trace.length },
    positionAt: (cursor) => trace.prefix(cursor),
    cursorAt: (position) => trace.cursorAfter(Math.floor(position) - 1),
    keyframes: ({ from, legs }) =>
      [from, ...legs.map(({ to }) => to)].map((cursor, i) => ({ second: 6 * i, cursor })),
  }
  store.setState({
    run,
    scale,
    storySteps: stepCursors(trace, activeSteps(document)),
    stepsLocated: true,
  })
}

function press(direction = 1, times = 1) {
  for (let i = 0; i < times; i++) {
    state().storyStep(direction)
    deliver()
    while (state().playing) playLesson(store, 0.5)
  }
}

beforeEach(() => {
  const spies = [
    vi.spyOn(Runs.prototype, 'start'),
    vi.spyOn(BackgroundRuns.prototype, 'start'),
  ].map((spy) => spy.mockImplementation(() => undefined))
  store = createAppStore(() => document)
  state().openRun({ document, authored: false, inputs: defaultInputs(document) })
  return () => spies.map((spy) => spy.mockRestore())
})

test('Next plays to the step instead of jumping, even if pressed before the run arrives', () => {
  state().storyStep(1)
  deliver()
  expect(shown()).toBe('reply')
  playLesson(store, 3)
  expect(state().cursor.time).toBeGreaterThan(0)
  expect(state().cursor.time).toBeLessThan(state().storySteps[1].time)
  playLesson(store, 4)
  expect(state()).toMatchObject({ cursor: state().storySteps[1], playing: false })
})

test('a reveal plays the answering run, and the story resumes on its own run', () => {
  press(1, 2)
  expect(shown()).toBe('question')
  const { run } = state()
  press()
  expect(state().run.inputs.interventions).toEqual([crash])
  expect(state().cursor.time).toBe(5e6)
  expect(questionHere(state()).id).toBe('crash')
  press()
  expect(state().run).toBe(run)
  expect(shown()).toBe('end')
  press()
  expect(isAtTakeaway(state())).toBe(true)
  for (const id of ['end', 'answer', 'question', 'reply', 'problem']) {
    press(-1)
    expect([answerHere(state()) ? 'answer' : shown(), isAtTakeaway(state())]).toEqual([id, false])
  }
})

test('switching tabs keeps the instant and the selection, and the link keeps the tab', () => {
  press()
  state().select({ entity: 'S' })
  const { cursor, selection } = state()
  for (const tab of ['timeline', 'wire', 'diagram']) {
    state().setTab(tab)
    expect(readLink(linkOf(state()), () => document).opening).toMatchObject({
      tab,
      page: { step: shown() },
      selection,
    })
    expect(state().cursor).toBe(cursor)
  }
})

test('steps follow the order of the run and skip those that do not occur', () => {
  const storySteps = [3, 9, null, 5, 5, 12].map((time) => (time ? { time, ordinal: -1 } : null))
  expect(stepOrder({ storySteps })).toEqual([0, 3, 4, 1, 5])
  expect(adjacentStep({ storySteps, cursor: storySteps[1] }, -1)).toBe(4)
  expect(adjacentStep({ storySteps, cursor: storySteps[5] }, 1)).toBeNull()
})

test('a step chooses the layer of the list of events', () => {
  const story = [step('start', { ms: 0 }), step('frames', { ms: 3 }, { layer: 'frame' })]
  state().openRun({ document: { ...document, story }, authored: true, inputs: state().inputs })
  const run = { inputs: state().inputs, ...trial(document) }
  store.setState({ run, storySteps: stepCursors(run.trace, story), stepsLocated: true })
  expect(state().layer).toBe('message')
  showStep(store, 1)
  expect(state().layer).toBe('frame')
})

test.each([0, 1])('listed steps start with the first, although the second is at %i ms', (ms) => {
  const story = [step('late', { ms: 3 }), step('early', { ms })]
  const listed = { ...document, story, storyOrder: 'listed' }
  state().openRun({ document: listed, authored: true, inputs: defaultInputs(listed) })
  const run = { inputs: state().inputs, ...trial(listed) }
  const scale = {
    trace: run.trace,
    events: [],
    positionAt: () => 0,
    cursorAt: () => state().cursor,
    keyframes: ({ from, legs }) =>
      [from, ...legs.map(({ to }) => to)].map((cursor, i) => ({ second: 6 * i, cursor })),
  }
  store.setState({ run, scale, storySteps: stepCursors(run.trace, story), stepsLocated: true })
  const seen = [1, 1, -1, -1, -1].map((direction) => {
    state().storyStep(direction)
    while (state().playing) playLesson(store, 1)
    return shown()
  })
  expect(seen).toEqual(['late', 'early', 'late', undefined, undefined])
})
