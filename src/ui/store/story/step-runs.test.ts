// @slow
import { beforeEach, expect, test, vi } from 'vitest'
import { stepCursors } from '../../../analysis/story/story-steps.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import { placesIn, runKey } from '../../../scenario/document/story/pictures.ts'
import { decodeLink, encodeLink } from '../../../sharing/links/link.ts'
import { exchange, trial } from '../../../testing/runs/trial.ts'
import { forLecture } from '../../teaching/share/from-start.ts'
import { hasTyped, userFaults } from '../changes/faults.ts'
import { linkOf, readLink } from '../links/link.ts'
import { isAtTakeaway } from '../modes/mode.ts'
import { playLesson } from '../playback/lesson-playback.ts'
import { BackgroundRuns } from '../runs/background-runs.ts'
import { Runs } from '../runs/runs.ts'
import { createAppStore } from '../store.ts'
import { isAnswerShown, needsBackgroundRun } from './questions.ts'
import { awaitsOtherRun, mainInputs, runToPrepare } from './step-runs.ts'
import { currentStep, stepHere, storyOf } from './steps.ts'

globalThis.requestAnimationFrame ??= () => 0

const crash = { time: 1_000_000, action: 'crash', target: 'S' }
const step = (id, at, more = {}) => ({ id, at, title: id, text: id, ...more })
const document = {
  ...exchange(2),
  switches: [{ key: 'size', kind: 'number', min: 1, max: 3, step: 1, default: 1 }],
  runs: [
    { id: 'crash', interventions: [crash] },
    { id: 'larger', overrides: { size: 2 } },
  ],
  story: [
    step('problem', { kind: 'runEnd' }, { run: 'crash', from: { ms: 0 } }),
    step('reply', { kind: 'sendClose' }, { from: { kind: 'sendOpen' } }),
    step('absent', { kind: 'crash' }),
    step('question', { kind: 'crash' }, { ask: 'crash', from: { ms: 0 } }),
  ],
  predictions: [{ id: 'crash', run: 'crash', choices: [{}, {}], reveal: { to: { ms: 5 } } }],
  takeaway: { text: '', picture: { run: 'larger', at: { kind: 'sendClose' } } },
}

let store: ReturnType<typeof createAppStore>
const state = () => store.getState()
const shown = () => [stepHere(state())?.id, state().named]
const runOf = (inputs) => ({ inputs, ...trial(document, inputs) })

/** Does the work of the workers and the picture; every record counts as an event. */
function deliver() {
  const { inputs, named } = state()
  const run = state().run?.inputs === inputs ? state().run : runOf(inputs)
  const { trace } = run
  const scale = {
    trace,
    events: { length: trace.length },
    positionAt: (cursor) => trace.prefix(cursor),
    cursorAt: (position) => trace.cursorAfter(Math.floor(position) - 1),
    keyframes: ({ from, legs }) =>
      [from, ...legs.map(({ to }) => to)].map((cursor, i) => ({ second: 6 * i, cursor })),
  }
  const places = placesIn(document, storyOf({ ...state(), run }), named)
  store.setState({
    run,
    scale,
    storySteps: stepCursors(trace, places),
    stepsLocated: true,
    awaitsLinkCursor: false,
  })
  const wanted = runToPrepare(state())
  if (wanted) {
    const prepared = new Map(state().prepared).set(runKey(document, wanted), runOf(wanted))
    store.setState({ prepared, needed: null })
  }
  if (wanted || state().run !== run) deliver()
}

function settle() {
  deliver()
  while (state().playing) playLesson(store, 0.5)
}

function press(direction = 1, times = 1) {
  for (let i = 0; i < times; i++) {
    state().storyStep(direction)
    settle()
  }
}

function open(opening) {
  store = createAppStore(() => document)
  state().openRun({ document, authored: false, ...opening })
  settle()
}

beforeEach(() => {
  const spies = [
    vi.spyOn(Runs.prototype, 'start'),
    vi.spyOn(Runs.prototype, 'prepare'),
    vi.spyOn(BackgroundRuns.prototype, 'start'),
  ].map((spy) => spy.mockImplementation(() => undefined))
  open({ inputs: defaultInputs(document) })
  return () => {
    for (const spy of spies) spy.mockRestore()
  }
})

test('Next and Back lead through each step over its own run, and pass over a step that does not occur', () => {
  expect(shown()).toEqual(['problem', 'crash'])
  expect(userFaults(state())).toEqual([])
  press()
  expect(shown()).toEqual(['reply', null])
  expect(state().inputs.interventions).toEqual([])
  press()
  expect(shown()).toEqual(['question', 'crash'])
  press(1, 2)
  expect([isAtTakeaway(state()), state().inputs.parameters]).toEqual([true, { size: 2 }])
  press(-1)
  expect(shown()).toEqual(['question', 'crash'])
  expect(isAnswerShown(state())).toBe(true)
  press(-1, 2)
  expect(shown()).toEqual(['reply', null])
  press(-1, 2)
  expect(shown()).toEqual(['problem', 'crash'])
})

test.each([
  [{}, false],
  [{ text: 'It takes {metric:exchangeMs}.' }, false],
  [{ text: 'It takes {metric:exchangeMs@larger}.' }, true],
  [{ try: 'Beat {metric:exchangeMs@larger}.' }, true],
  [{ compare: { run: 'larger' } }, true],
])('a step with %j waits for a run that is not prepared yet: %s', (more, waits) => {
  const story = document.story.with(0, { ...document.story[0], ...more })
  const changed = { ...state(), document: { ...document, story } }
  expect(awaitsOtherRun({ ...changed, prepared: new Map() })).toBe(waits)
  expect(awaitsOtherRun(changed)).toBe(false)
})

test.each([
  ['opens a run', { run: 'larger' }, true],
  ['compares two runs', { run: 'larger', compare: { run: 'crash', at: { ms: 1 } } }, false],
  ['returns to a run', { run: 'crash' }, false],
])('without a range, Next plays a step that %s: %j, %s', (_, more, plays) => {
  const story = [...document.story.slice(0, 2), step('last', { ms: 2 }, more)]
  open({ document: { ...document, story }, inputs: defaultInputs(document) })
  press()
  state().storyStep(1)
  deliver()
  expect([state().playing, state().cursor.time]).toEqual([plays, plays ? 0 : 2e6])
})

test('an answer plays on from its question, and appears when playback has reached it', () => {
  press(1, 2)
  const { run, cursor } = state()
  state().storyStep(1)
  expect([state().run, state().cursor, isAnswerShown(state())]).toEqual([run, cursor, false])
  settle()
  expect([state().cursor.time, isAnswerShown(state())]).toEqual([5_000_000, true])
})

test.each([0, 1, 2, 3, 4])(
  'the link after %i presses opens the same run, instant and step',
  (presses) => {
    press(1, presses)
    const placeOf = ({ run, cursor, mode }) => [
      run.summary.fingerprint,
      cursor,
      mode.kind,
      isAnswerShown(state()),
      shown(),
    ]
    const before = placeOf(state())
    open(readLink(linkOf(state()), () => document).opening)
    expect(placeOf(state())).toEqual(before)
  },
)

test('a link that names no step keeps its run and instant', () => {
  const cursor = { time: 2_000_000, ordinal: -1 }
  open({ inputs: defaultInputs(document), cursor })
  expect([state().named, state().inputs.interventions, state().cursor]).toEqual([null, [], cursor])
})

test('the main run keeps the parameters of the user, and a question’s run does not take them', () => {
  press()
  state().setParameter('size', 3)
  settle()
  press()
  expect(state().inputs.parameters).toEqual({})
  press(-1)
  expect([...shown(), state().inputs.parameters]).toEqual(['reply', null, { size: 3 }])
})

test('parameters that equal those of a named run still apply to the main run', () => {
  const story = [...document.story, step('last', { kind: 'runEnd' }, { run: 'larger' })]
  const inputs = { ...defaultInputs(document), parameters: { size: 2 } }
  state().openRun({ document: { ...document, story }, authored: false, inputs })
  expect(mainInputs(state(), document).parameters).toEqual({ size: 2 })
})

test('the lines of a named run are not the user’s after a reload', () => {
  const line = { time: 0, action: 'type', target: 'A', text: 'ls' }
  const typed = { ...document, runs: [{ id: 'crash', interventions: [line] }] }
  const inputs = { ...defaultInputs(document), interventions: [{ ...line }] }
  state().openRun({ document: typed, authored: false, inputs, step: 'problem' })
  expect([state().named, hasTyped(state())]).toEqual(['crash', false])
})

test('a move to another run waits for the run that is being simulated', () => {
  press()
  state().setParameter('size', 3)
  state().toStart()
  expect(state().inputs.parameters).toEqual({ size: 3 })
  settle()
  expect(shown()).toEqual(['problem', 'crash'])
})

test('refused parameters are dropped on leaving the main run, so that it can be shown again', () => {
  press()
  store.setState({ inputs: { ...state().inputs, parameters: { size: 9 } }, refused: 'Too large.' })
  state().storyStep(1)
  expect([state().named, state().refused, state().main.parameters]).toEqual(['crash', null, {}])
})

test('an answer that is still being simulated is asked for again after a change of run', () => {
  store.setState({ backgroundResults: { pending: null, known: {} } })
  press()
  expect(state().backgroundResults).toEqual({ known: {} })
})

test('a step that is listed later does not take over when the cursor goes back', () => {
  const storySteps = [9, 2].map((time) => ({ time, ordinal: -1 }))
  expect(currentStep({ document, storySteps, cursor: { time: 0, ordinal: -1 }, pinned: 0 })).toBe(0)
})

test('a question about a pair of runs is answered by a background run', () => {
  const metrics = [{ name: 'ratio', kind: 'pair' }]
  expect(needsBackgroundRun({ metrics }, { run: 'crash', metric: 'ratio' })).toBe(true)
})

test('the link of a named run keeps the parameters of the main run, also from the start', () => {
  press()
  state().setParameter('size', 3)
  settle()
  press()
  const link = linkOf(state())
  const { opening } = readLink(link, () => document)
  open(opening)
  press(-1)
  expect([...shown(), state().inputs.parameters]).toEqual(['reply', null, { size: 3 }])
  open(readLink(encodeLink(forLecture(decodeLink(link).state, opening)), () => document).opening)
  expect(shown()).toEqual(['problem', 'crash'])
  press()
  expect([...shown(), state().inputs.parameters]).toEqual(['reply', null, { size: 3 }])
})
