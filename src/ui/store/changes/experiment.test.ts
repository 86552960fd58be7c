// @slow
import { beforeEach, expect, test, vi } from 'vitest'
import { stepCursors } from '../../../analysis/story/story-steps.ts'
import { ownInterventions } from '../../../scenario/document/binding/placed-faults.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import { runKey } from '../../../scenario/document/story/pictures.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { signLink } from '../../../sharing/links/signed.ts'
import { importsSettled } from '../../../testing/harness/pending-imports.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { loadLessonModel } from '../../drawing/picture/load-model.ts'
import { linkOf, readLink } from '../links/link.ts'
import { leftExperiment, returnToExperiment } from '../modes/experiment.ts'
import { experimentHere, isAtTakeaway } from '../modes/mode.ts'
import { whyStep } from '../pictures/experiment-focus.ts'
import { stepFocus } from '../pictures/step-focus.ts'
import { playLesson } from '../playback/lesson-playback.ts'
import { BackgroundRuns } from '../runs/background-runs.ts'
import { eventScale } from '../runs/event-scale.ts'
import { Runs } from '../runs/runs.ts'
import { createAppStore } from '../store.ts'
import { questionHere } from '../story/questions.ts'
import { runToPrepare, showStep, showTakeaway } from '../story/step-runs.ts'
import { stepHere, storyOf } from '../story/steps.ts'
import { experimentIndex, experimentStep, explanationHere, isAtResult } from './experiment.ts'
import { explainChanges, keepTriedValues, undoChanges } from './parameter-actions.ts'
import { isVaried, stepPlaces } from './values.ts'

globalThis.requestAnimationFrame ??= () => 0

const commit = libraryDocument('two-phase-commit')
const VOTE_NO = { label: '', set: { noVotes: 1 } }
let store: ReturnType<typeof createAppStore>
const state = () => store.getState()
const shown = () => stepHere(state())?.id
const simulated = new Map()

async function runOf(inputs) {
  const { document } = state()
  const key = document.id + runKey(document, inputs)
  if (!simulated.has(key)) simulated.set(key, trial(document, inputs))
  const own = ownInterventions(document, inputs.parameters)
  const interventions = [...own, ...inputs.interventions]
  const run = { ...simulated.get(key), inputs, interventions, given: own.length }
  return { run, scale: eventScale(await loadLessonModel(run)) }
}

/** Does the work of the worker and the picture, until the store asks for nothing more. */
async function deliver() {
  for (let before = null; before !== state();) {
    before = state()
    const { document, inputs, run, scale } = before
    const wanted = runToPrepare(before)
    if (run?.inputs !== inputs || !before.stepsLocated) {
      const arrived = await runOf(inputs)
      const places = stepPlaces(before, storyOf({ ...before, ...arrived }))
      const storySteps = stepCursors(arrived.run.trace, places)
      store.setState({ ...arrived, storySteps, stepsLocated: true, awaitsLinkCursor: false })
    } else if (scale.trace !== run.trace) store.setState({ scale: (await runOf(inputs)).scale })
    else if (wanted) {
      const prepared = new Map(before.prepared)
      prepared.set(runKey(document, wanted), (await runOf(wanted)).run)
      store.setState({ prepared, needed: null })
    }
    await importsSettled()
  }
}

async function act(action) {
  action()
  await deliver()
  while (state().playing) playLesson(store, 0.5)
}
const press = (direction = 1) => act(() => state().storyStep(direction))
const goTo = (id) =>
  act(() =>
    showStep(
      store,
      storyOf(state()).findIndex((step) => step.id === id),
    ),
  )
const crash = (target) => state().intervene({ time: state().cursor.time, action: 'crash', target })

function open(opening) {
  store = createAppStore(libraryDocument)
  return act(() => state().openRun({ authored: false, ...opening }))
}
const openLink = async (link) => open((await readLink(link, libraryDocument)).opening)

/** Everything that a link must bring back. */
const screen = () => ({
  cursor: state().cursor,
  step: shown(),
  index: experimentIndex(state()),
  explanation: explanationHere(state()),
  picture: stepFocus(state()),
  why: whyStep(state()),
  caption: [state().caption?.title, state().caption?.text].filter(() => !experimentHere(state())),
  fingerprint: state().run.summary.fingerprint,
})

async function expectSameAfterReload() {
  const [before, kept, link] = [screen(), store, linkOf(state())]
  await openLink(link)
  expect(screen(), link).toEqual(before)
  expect(linkOf(state())).toBe(link)
  store = kept
}

beforeEach(async () => {
  const spies = [
    vi.spyOn(Runs.prototype, 'start'),
    vi.spyOn(Runs.prototype, 'prepare'),
    vi.spyOn(BackgroundRuns.prototype, 'start'),
  ].map((spy) => spy.mockImplementation(() => undefined))
  await open({ document: commit, inputs: defaultInputs(commit) })
  await goTo('instant')
  return () => spies.map((spy) => spy.mockRestore())
})

test('a fault plays through every step, slowly enough to read, and stops at the result', async () => {
  crash('P2')
  await deliver()
  const seconds = explanationHere(state()).steps.map(() => 0)
  while (state().playing) {
    expect([shown(), isAtResult(state())]).toEqual([undefined, false])
    seconds[experimentIndex(state())] += 0.1
    playLesson(store, 0.1)
  }
  expect(seconds.length).toBeGreaterThan(1)
  expect(Math.min(...seconds.slice(0, -1))).toBeGreaterThan(1.9)
  expect(state().cursor).toEqual(explanationHere(state()).steps.at(-1).picture.to)
  expect(isAtResult(state())).toBe(true)
})

test('a presentation waits at the change, and one press too many does not leave the experiment', async () => {
  store.setState({ presenting: true })
  await act(() => crash('P2'))
  const { steps } = explanationHere(state())
  expect(experimentStep(state()).kind).toBe('change')
  for (const step of steps.slice(1)) {
    await press()
    expect([experimentStep(state()), state().cursor]).toEqual([step, step.picture.to])
  }
  for (const step of steps.toReversed().slice(1)) {
    await press(-1)
    expect([experimentStep(state()), state().cursor]).toEqual([step, step.picture.to])
  }
  const { inputs } = state()
  await press(-1)
  expect([experimentStep(state()), state().inputs]).toEqual([steps[0], inputs])
  for (const _ of [...steps.slice(1), 'one too many']) await press()
  expect([experimentStep(state()), state().inputs]).toEqual([steps.at(-1), inputs])
})

test.each([
  ['Resume', () => crash('P2'), 'resume'],
  ['the last Undo', () => crash('P2'), 'undo'],
  ['Resume after a tried value', () => state().applySuggestion(VOTE_NO), 'resume'],
  ['Undo of a value that stays', () => state().setParameter('noVotes', 1), 'undo'],
])('the page offers to return to an experiment after %s', async (_, change, leave) => {
  await act(change)
  const [before, link] = [screen(), linkOf(state())]
  await act(state()[leave])
  expect([shown(), state().notice.action.label]).toEqual(['instant', 'Back to your experiment'])
  await press()
  expect(state().notice).toBeNull()
  await act(() => returnToExperiment(store, leftExperiment(state())))
  expect([screen(), linkOf(state())]).toEqual([before, link])
})

test('returning to an experiment keeps the one that was begun meanwhile', async () => {
  await act(() => crash('P2'))
  await act(state().resume)
  await act(() => crash('P1'))
  const targets = () => state().inputs.interventions.map(({ target }) => target)
  await act(() => returnToExperiment(store, leftExperiment(state())))
  expect(targets()).toEqual(['P2'])
  await act(() => returnToExperiment(store, leftExperiment(state())))
  expect(targets()).toEqual(['P1'])
})

test('Undo takes back the latest fault, and Resume all of them', async () => {
  await act(() => crash('P2'))
  const first = screen()
  const [restart] = explanationHere(state()).next
  await act(() => state().intervene(restart.intervention))
  expect(explanationHere(state())).not.toEqual(first.explanation)
  await act(state().undo)
  expect(screen()).toEqual(first)
  await act(() => state().intervene(restart.intervention))
  await act(state().resume)
  expect([shown(), state().inputs.interventions]).toEqual(['instant', []])
})

test('a fault that came too late moves to an earlier instant, and one Undo takes it back', async () => {
  await goTo('forgotten')
  await act(() => crash('P2'))
  const [{ intervention, replaces }] = explanationHere(state()).next
  await act(() => state().intervene(intervention, replaces))
  expect(state().inputs.interventions).toEqual([intervention])
  expect(explanationHere(state()).steps.at(-1).causes.length).toBeGreaterThan(1)
  await expectSameAfterReload()
  await act(state().undo)
  expect([shown(), state().inputs.interventions]).toEqual(['forgotten', []])
})

test.each([
  ['a fault', () => crash('P2')],
  ['two faults', () => state().applySuggestion({ action: 'crash', target: 'P2', restartMs: 900 })],
  ['a tried value', () => state().applySuggestion(VOTE_NO)],
  [
    'a fault with a value that stays',
    async () => {
      await act(() => state().setParameter('participants', 5))
      crash('P4')
    },
  ],
  [
    'a value that stays',
    async () => {
      await act(() => state().setParameter('participants', 5))
      explainChanges(store)
    },
  ],
])('the link of every step of %s shows the same picture and text', async (_, change) => {
  await change()
  await act(() => undefined)
  expect(isAtResult(state())).toBe(true)
  for (const _ of explanationHere(state()).steps) {
    await expectSameAfterReload()
    await press(-1)
  }
  await act(state().undo)
  expect([shown(), experimentHere(state())]).toEqual(['instant', null])
})

test('a value tried in the main run keeps its baseline in the link', async () => {
  const document = libraryDocument('lost-reply')
  await open({ document, inputs: defaultInputs(document) })
  const step = storyOf(state()).find(({ run, ask }) => !run && !ask)
  await goTo(step.id)
  const { key, min, max, default: usual } = document.switches.find(({ kind }) => kind === 'number')
  await act(() => state().applySuggestion({ set: { [key]: usual === max ? min : max } }))
  expect(experimentHere(state()).baseline.parameters).toEqual({})
  await expectSameAfterReload()
  await act(state().resume)
  expect([shown(), state().inputs.parameters]).toEqual([step.id, {}])
})

test('the link of "Why this event?" shows the same answer', async () => {
  await act(() => state().setPane('why'))
  expect(whyStep(state()).causes.length).toBeGreaterThan(0)
  await expectSameAfterReload()
})

test.each([
  ['a fault', '~fanOut=parallel!do=93.919108ms:crash:P2!t=698569458!step=instant'],
  ['a parameter', '~fanOut=parallel~participants=5!t=664858190!step=forgotten'],
])('a released link with %s keeps its instant and is explained', async (_, rest) => {
  await openLink(signLink(`p.two-phase-commit@3${rest}`))
  expect(`t=${state().cursor.time}!`).toBe(/t=\d+!/.exec(rest)[0])
  expect(experimentHere(state()).baseline.parameters).toEqual({ fanOut: 'parallel' })
  expect(experimentStep(state())).toBeDefined()
})

test('a parameter stays through the steps, except those whose question needs the lesson’s values', async () => {
  await act(() => state().setParameter('participants', 5))
  expect([shown(), state().inputs.parameters.participants]).toEqual(['instant', 5])
  expect(state().caption.run.inputs.parameters.participants).toBe(5)
  expect(state().caption.text).toContain('C **commits**, because every participant')
  await expectSameAfterReload()
  const runs = new Set()
  while (!isAtTakeaway(state())) {
    const asks = questionHere(state()) !== null
    if (asks) expect(state().inputs.parameters.participants).toBeUndefined()
    else expect(isVaried(state()), shown()).toBe(true)
    if (isVaried(state())) runs.add(state().named)
    await press()
  }
  expect(runs.size).toBeGreaterThan(1)
  await goTo('instant')
  await act(() => undoChanges(store))
  expect([shown(), state().changes, isVaried(state())]).toEqual(['instant', {}, false])
})

test('a value with which the step does not occur is explained, and the step is then shown without it', async () => {
  await act(() => state().setParameter('noVotes', 1))
  expect(isAtResult(state())).toBe(true)
  await act(state().resume)
  expect([shown(), state().changes, isVaried(state())]).toEqual(['instant', { noVotes: 1 }, false])
})

test('a tried value stays only if the user keeps it', async () => {
  const more = { label: '', set: { participants: 4 } }
  await act(() => state().applySuggestion(more))
  await act(state().resume)
  expect([shown(), isVaried(state())]).toEqual(['instant', false])
  await act(() => state().applySuggestion(more))
  await act(() => keepTriedValues(store))
  expect([shown(), state().inputs.parameters.participants]).toEqual(['instant', 4])
})

test('Undo returns to the takeaway if the change was made there', async () => {
  await act(() => showTakeaway(store))
  const { inputs } = state()
  await act(() => state().applySuggestion({ label: '', set: { participants: 4 } }))
  await expectSameAfterReload()
  await act(state().undo)
  expect([isAtTakeaway(state()), state().inputs.parameters]).toEqual([true, inputs.parameters])
})
