// @slow
import { expect, test, vi } from 'vitest'
import { BEGIN } from '../../../analysis/cursors.ts'
import { stepCursors } from '../../../analysis/story/story-steps.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { activeSteps } from '../../../scenario/document/story/active-steps.ts'
import { fixtureDocument } from '../../../testing/fixtures/scenarios.ts'
import { testPage } from '../../../testing/page/page.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { isChangedHere } from '../changes/faults.ts'
import { createAppStore } from '../store.ts'
import { needsBackgroundRun, runAnswer } from './questions.ts'
import { storyOf } from './steps.ts'

test('a question that only many runs answer is not put to the one on the screen', () => {
  const document = fixtureDocument('ethernet-collision') as ScenarioDocument
  const { name } = document.metrics.find(({ kind }) => kind === 'sweep')
  expect(needsBackgroundRun(document, { metric: name })).toBe(true)
})

test('a run that did not come to its end is no answer', async () => {
  vi.stubGlobal('requestAnimationFrame', () => 0)
  const document = fixtureDocument('lost-reply') as ScenarioDocument
  const question = document.predictions.find((each) => needsBackgroundRun(document, each))
  if (!question) throw new Error('No question about another run.')
  const store = createAppStore(fixtureDocument)
  const inputs = defaultInputs(document)
  store.getState().openRun({ document, authored: false, inputs })
  const run = { inputs, ...trial(document, inputs) }
  const storySteps = stepCursors(run.trace, activeSteps(document))
  store.setState({ run, storySteps, stepsLocated: true })
  const step = storyOf(store.getState()).findIndex(({ ask }) => ask === question.id)
  store.getState().seek(storySteps[step] ?? BEGIN)
  // There is no worker here, so that no run can be made.
  await vi.waitFor(() => expect(store.getState().backgroundResults[question.id]).toBe('broken-off'))
  expect(runAnswer(store.getState(), question)).toBeNull()
  vi.unstubAllGlobals()
})

test('the story gives way to a fault, also before its instant, until it is taken back', async () => {
  const { state, act, open } = testPage(fixtureDocument)
  await open(fixtureDocument('lost-reply'))
  await act((s) => s.intervene({ time: 1000, action: 'crash', target: 'S' }))
  await act((s) => s.seek(BEGIN))
  expect(isChangedHere(state())).toBe(true)
  await act((s) => s.undo())
  expect(isChangedHere(state())).toBe(false)
})
