/** Decides what a handout or a deck has of each step. There a student can read ahead, so later steps must not answer a question. */

import type { Prediction, ScenarioDocument } from '../../document/document.ts'
import { answeringInputs } from '../../document/story/pages.ts'
import { playsNothing, runKey } from '../../document/story/pictures.ts'
import type { AppState } from '../store/app-state.ts'
import { figuresHere, secondRunOf } from '../store/pictures/step-focus.ts'
import { isRound } from '../store/scenario.ts'
import { isOfThisRun, questionHere } from '../store/story/questions.ts'
import { stepHere } from '../store/story/steps.ts'
import type { WalkedLesson } from './walk-lesson.ts'

type WalkedStep = WalkedLesson['steps'][number]

export interface HandoutStep extends WalkedStep {
  /** The number of an earlier step whose answer this one could give away. */
  readonly answersStep: number | null
  /** A question's own note stands with its answer. */
  readonly showsNote: boolean
  /** Whether the steps after its question begin on a new page, because their captions may build on the answer. */
  readonly endsPage: boolean
}

function showsRunOf(later: AppState, asking: AppState, question: Prediction): boolean {
  const { document } = later
  if (!document) return false
  const keyOf = ({ inputs }: Pick<AppState, 'inputs'>): string | null =>
    inputs && runKey(document, inputs)
  const answering =
    playsNothing(question) || isOfThisRun(asking, question)
      ? asking.inputs
      : asking.inputs && answeringInputs(document, asking.inputs, question, () => undefined)
  return [later, secondRunOf(later)].some(
    (run) => run && keyOf(run) === keyOf({ inputs: answering }),
  )
}

const plots = (
  { sweeps = [] }: ScenarioDocument,
  figures: readonly string[],
  metric: string,
): boolean =>
  sweeps.some(({ id, metrics }) => figures.includes(`plot:${id}`) && metrics.includes(metric))

/** A later step tells the answer if it draws the answering run, or plots or quotes the result that was asked for. */
function tellsAnswer(later: AppState, asking: AppState): boolean {
  const question = questionHere(asking)
  if (!question || !later.document) return false
  if (showsRunOf(later, asking, question)) return true
  const { metric, run } = question
  if (metric === undefined) return false
  const isQuoted = stepHere(later)?.text.includes(`{metric:${metric}@${run}}`) === true
  return isQuoted || plots(later.document, figuresHere(later), metric)
}

/** Without the answers, the takeaway, the map and most notes must go too, because they discuss the whole lesson. */
export const keepsAnswers = (
  { steps, allSteps = steps }: WalkedLesson,
  hasAnswers: boolean,
): boolean => !hasAnswers && allSteps.some(({ state }) => questionHere(state))

export function handoutSteps(
  { steps, allSteps = steps }: WalkedLesson,
  hasAnswers: boolean,
): HandoutStep[] {
  return judgedSteps(allSteps, hasAnswers).filter(({ number }) =>
    steps.some((step) => step.number === number),
  )
}

function judgedSteps(steps: readonly WalkedStep[], hasAnswers: boolean): HandoutStep[] {
  const asks = ({ state }: WalkedStep): boolean => questionHere(state) !== null
  if (hasAnswers)
    return steps.map((step) => ({
      ...step,
      answersStep: null,
      showsNote: !asks(step),
      endsPage: false,
    }))
  // No question needs the steps after the last one, which usually draw the conclusion from its answer.
  const last = steps.findLastIndex(asks)
  const answeredBy = ({ state }: WalkedStep, i: number): WalkedStep | undefined =>
    steps.slice(0, i).find((earlier) => tellsAnswer(state, earlier.state)) ??
    (i > last ? steps[last] : undefined)
  return steps.map((step, i) => ({
    ...step,
    answer: null,
    answersStep: answeredBy(step, i)?.number ?? null,
    showsNote: !steps.slice(0, i + 1).some(asks),
    endsPage: asks(step) && i < last && !isRound(step.state),
  }))
}
