/** The pages of a lesson: each step, the answer to each question, and the takeaway. A link names one by its ids. */
import type { RunInputs } from '../../../simulation/trace/run-inputs.ts'
import { defaultInputs } from '../default-inputs.ts'
import type { Prediction, ScenarioDocument } from '../document.ts'
import type { Values } from '../parameters.ts'
import { activeSteps, stepIndex } from './active-steps.ts'
import { namedInputs, runOfStep, TAKEAWAY, takeawayPicture } from './pictures.ts'

export interface LessonPage {
  /** The id of the step, or `TAKEAWAY`. */
  readonly step: string
  /** The id of the step's question, which a later version may ask at another step. */
  readonly question?: string
  readonly isAnswer?: true
}

/** The index among the active steps of the page's step, or -1 if it is unknown. The takeaway follows the last step. */
export function pageIndex(
  document: ScenarioDocument,
  { step, question }: LessonPage,
  parameters: Values = {},
): number {
  const story = activeSteps(document, parameters)
  if (step === TAKEAWAY) return story.length - 1
  const asking = story.findIndex(({ ask }) => ask !== undefined && ask === question)
  return asking >= 0 ? asking : stepIndex(document, step, parameters)
}

/** The id of the named run that a page shows, or from which its answer starts; null for the main run. */
export function runOfPage(
  document: ScenarioDocument,
  page: LessonPage,
  parameters: Values = {},
): string | null {
  const picture = page.step === TAKEAWAY ? takeawayPicture(document) : null
  if (picture) return picture.run ?? null
  const step = activeSteps(document, parameters)[pageIndex(document, page, parameters)]
  return step ? runOfStep(document, step) : null
}

/** The inputs of a named run, or for null those of the main run with its defaults. */
export const lessonInputs = (document: ScenarioDocument, named: string | null): RunInputs =>
  named === null ? defaultInputs(document) : namedInputs(document, named)

/** The question whose answer the page shows. */
export function answeredOn(document: ScenarioDocument, page: LessonPage): Prediction | undefined {
  const step = page.isAnswer && activeSteps(document)[pageIndex(document, page)]
  return document.predictions.find(({ id }) => id === step?.ask)
}

/** The answering run. A question with overrides or faults of its own leaves out the user's faults. */
export function questionInputs(
  inputs: RunInputs,
  { overrides, interventions }: Prediction,
): RunInputs {
  return {
    ...inputs,
    parameters: { ...inputs.parameters, ...overrides },
    interventions: interventions ?? (overrides ? [] : inputs.interventions),
  }
}

/** The run that shows an answer. If the question searches for a threshold, that is the run at `threshold()`. */
export function answeringInputs(
  document: ScenarioDocument,
  inputs: RunInputs,
  question: Prediction,
  threshold: (asked: RunInputs) => unknown,
): RunInputs {
  const asked = questionInputs(inputs, question)
  const finds = document.metrics.find(({ name }) => name === question.metric)?.finds
  const value = finds && threshold(asked)
  if (!finds || typeof value !== 'number') return asked
  return {
    ...asked,
    parameters: { ...asked.parameters, ...finds.overrides, [finds.switch]: value },
  }
}
