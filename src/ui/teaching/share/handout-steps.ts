/** Decides what a handout or a deck has of each step. There a student can read ahead, so later steps must not answer a question. */

import type { Prediction, ScenarioDocument } from '../../../scenario/document/document.ts'
import { answeringInputs } from '../../../scenario/document/story/pages.ts'
import { playsNothing, runKey } from '../../../scenario/document/story/pictures.ts'
import type { AppState } from '../../store/app-state.ts'
import { figuresHere, secondRunOf } from '../../store/pictures/step-focus.ts'
import { isRound } from '../../store/scenario.ts'
import { pageText } from '../../store/story/page-text.ts'
import { isOfThisRun, questionHere } from '../../store/story/questions.ts'
import { stepHere } from '../../store/story/steps.ts'
import { showsTakeaway, type WalkedLesson } from './walk-lesson.ts'

type WalkedStep = WalkedLesson['steps'][number]

export interface HandoutStep extends WalkedStep {
  /** The number of an earlier step whose answer this one could give away, unless that step is in another lesson. */
  readonly answersStep: number | 'elsewhere' | null
  /** It is left out only because it comes after the last question. */
  readonly isAfterLast?: boolean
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
  // The copy of a page that holds the lecturer's question shows only what the page did.
  if (later.document === asking.document && stepHere(later)?.id === stepHere(asking)?.id)
    return false
  if (showsRunOf(later, asking, question)) return true
  const { metric, run } = question
  if (metric === undefined) return false
  const isQuoted = stepHere(later)?.text.includes(`{metric:${metric}@${run}}`) === true
  return isQuoted || plots(later.document, figuresHere(later), metric)
}

const asks = ({ state }: WalkedStep): boolean => questionHere(state) !== null

/** Without the answers, the map and most notes must go too, because they discuss the whole lesson. */
export const keepsAnswers = (
  { steps, allSteps = steps, earlierQuestions = [] }: WalkedLesson,
  hasAnswers: boolean,
): boolean => !hasAnswers && (allSteps.some(asks) || earlierQuestions.length > 0)

/** Whether the lesson has a takeaway that must go, because it sums up the answers. */
export function omitsTakeaway(lesson: WalkedLesson, hasAnswers: boolean): boolean {
  const hasTakeaway = showsTakeaway(lesson) && lesson.end.document?.takeaway !== undefined
  return hasTakeaway && keepsAnswers(lesson, hasAnswers)
}

/** Names what is left out, for the lecturer. A heading may tell an answer, so the students' file does not get these. */
export function omittedPages(lesson: WalkedLesson, hasAnswers: boolean): string[] {
  const steps = handoutSteps(lesson, hasAnswers)
    .filter(({ answersStep }) => answersStep !== null)
    .map((step) => `${asks(step) ? 'the picture of ' : ''}“${pageText(step.state).title}”`)
  const takeaway = `the takeaway of “${lesson.end.document?.title}”`
  return omitsTakeaway(lesson, hasAnswers) ? [...steps, takeaway] : steps
}

export function handoutSteps(lesson: WalkedLesson, hasAnswers: boolean): HandoutStep[] {
  return judgedSteps(lesson.allSteps ?? lesson.steps, lesson, hasAnswers).filter(({ number }) =>
    lesson.steps.some((step) => step.number === number),
  )
}

function judgedSteps(
  steps: readonly WalkedStep[],
  { earlierQuestions = [], hasLaterQuestion }: WalkedLesson,
  hasAnswers: boolean,
): HandoutStep[] {
  if (hasAnswers)
    return steps.map((step) => ({
      ...step,
      answersStep: null,
      showsNote: !asks(step),
      endsPage: false,
    }))
  // No question needs the steps after the last one, which usually draw the conclusion from its answer.
  const last = steps.findLastIndex(asks)
  const answered = steps.map(({ state }, i): HandoutStep['answersStep'] => {
    const asking = steps.slice(0, i).find((earlier) => tellsAnswer(state, earlier.state))
    if (asking) return asking.number
    return earlierQuestions.some((earlier) => tellsAnswer(state, earlier)) ? 'elsewhere' : null
  })
  const isLastElsewhere = earlierQuestions.length > 0 && !hasLaterQuestion
  const lastAsking = steps[last]?.number ?? (isLastElsewhere ? 'elsewhere' : null)
  return steps.map((step, i) => ({
    ...step,
    answer: null,
    answersStep: answered[i] ?? (i > last ? lastAsking : null),
    isAfterLast: !answered[i] && i > last,
    showsNote: earlierQuestions.length === 0 && !steps.slice(0, i + 1).some(asks),
    endsPage: asks(step) && i < last && !isRound(step.state),
  }))
}
