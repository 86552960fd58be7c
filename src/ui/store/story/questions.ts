/** The question of the current step: when it opens, and how the run answers it. */

import type { StoreApi } from 'zustand/vanilla'
import { compareCursors } from '../../../analysis/cursors.ts'
import { resultsFor } from '../../../analysis/story/observed.ts'
import { answerOf, type RunAnswer } from '../../../analysis/story/predictions.ts'
import type { Prediction, ScenarioDocument } from '../../../scenario/document/document.ts'
import { changedParameters } from '../../../scenario/document/parameters.ts'
import { isComposed, isPlain } from '../../../scenario/document/story/pictures.ts'
import type { Cursor } from '../../../simulation/trace/cursor.ts'
import type { Answer, AppState, Store } from '../app-state.ts'
import { userFaults } from '../changes/faults.ts'
import { answerHere, experimentHere, isAtTakeaway } from '../modes/mode.ts'
import { currentStep, hasBegun, predictionOf, sideOfStep, stepHere, storyOf } from './steps.ts'

/** The current step's question. None is asked in a run with a user's fault, which its wording does not allow for. */
export function questionHere(state: AppState): Prediction | null {
  const isOver = isAtTakeaway(state) && state.document?.takeaway?.picture !== undefined
  return isOver || userFaults(state).length > 0 ? null : predictionOf(state, stepHere(state)?.ask)
}

/** An answer appears when playback has reached the event that decides it. */
export function isAnswerShown(state: AppState): boolean {
  const answer = answerHere(state)
  if (!answer) return false
  return answer.to ? compareCursors(state.cursor, answer.to) >= 0 : state.refused !== null
}

/** Whether a question is unanswered. Suggestions and the step's note wait, because they could give the answer away. */
export const isAsking = (state: AppState): boolean =>
  questionHere(state) !== null && !isAnswerShown(state)

/** A question at the start of the run is not on screen until the story has begun. */
export function isAtOpenQuestion(state: AppState): boolean {
  const { openQuestion, hiddenFrom, cursor } = state
  return (
    openQuestion !== null && hiddenFrom !== null && cursor.time >= hiddenFrom && hasBegun(state)
  )
}

const isOpen = (answer: Answer | undefined): boolean => !answer?.revealed

/** Whether the step on screen has a question whose answer has never been revealed. */
export function hasOpenQuestion(state: AppState): boolean {
  const question = questionHere(state)
  return question !== null && isOpen(state.answers[question.id])
}

/**
 * Whether a changed value must wait for the following steps. The question is about a named run, and the explanation of
 * any other run would compare the two, as in “172 ms → 197 ms”, where 172 ms is the answer.
 */
export const keepsOwnValues = (state: AppState): boolean =>
  state.named !== null && hasOpenQuestion(state)

/** Whether the user has neither answered the current step's question nor seen its answer. */
export function awaitsChoice(state: AppState): boolean {
  const question = questionHere(state)
  const answer = state.answers[question?.id ?? '']
  return question !== null && isOpen(answer) && (answer?.choice ?? answer?.guess) === undefined
}

/** Opens the current step's unanswered question, and hides the run from there or from the next question. */
export function syncQuestion(store: StoreApi<Store>): void {
  const state = store.getState()
  if (answerHere(state) || state.approach || state.inside) return
  const question = reachedQuestion(state)
  if (question) {
    store.setState({ openQuestion: question.id, hiddenFrom: state.cursor.time, playing: false })
    return
  }
  const hiddenFrom = state.openQuestion === null ? nextHiddenTime(state) : state.hiddenFrom
  if (hiddenFrom !== state.hiddenFrom) store.setState({ hiddenFrom })
}

function reachedQuestion(state: AppState): Prediction | null {
  const question = questionHere(state)
  if (!question || !state.run || state.openQuestion === question.id) return null
  if (!isOpen(state.answers[question.id])) return null
  return state.storySteps[currentStep(state)] && sideOfStep(state) !== 'before' ? question : null
}

/** When the next question about this run is asked (ns). Nothing is hidden after a fault or in a comparison. */
function nextHiddenTime(state: AppState): number | null {
  if (
    !state.run ||
    state.other !== null ||
    experimentHere(state) ||
    isComposed(state.document) ||
    state.run.inputs.interventions.length > 0
  )
    return null
  const isAboutThis = (id: string): boolean => {
    const question = predictionOf(state, id)
    return question !== null && isOfThisRun(state, question)
  }
  return nextQuestionCursor(state, isAboutThis)?.time ?? null
}

/** The cursor of the next unanswered question, where playback must stop. */
export function nextQuestionCursor(
  state: AppState,
  wanted: (question: string) => boolean = () => true,
): Cursor | null {
  const { storySteps, cursor, answers } = state
  if (answerHere(state) || experimentHere(state)?.explanation || userFaults(state).length > 0)
    return null
  let found: Cursor | null = null
  storyOf(state).forEach(({ ask }, i) => {
    const begin = storySteps[i]
    if (!ask || !wanted(ask)) return
    if (!begin || !isOpen(answers[ask]) || compareCursors(begin, cursor) <= 0) return
    if (!found || compareCursors(begin, found) < 0) found = begin
  })
  return found
}

/** Whether the question is about another run, or about several. */
export function needsBackgroundRun(document: ScenarioDocument, question: Prediction): boolean {
  const { overrides, interventions, untilMs } = question
  const isOfAnother =
    overrides !== undefined || interventions !== undefined || untilMs !== undefined
  const isOfPair = document.metrics.some(
    ({ name, kind }) => name === question.metric && kind === 'pair',
  )
  return !isPlain(question) && (isOfAnother || isOfPair || isOfSweep(document, question))
}

/** Whether the question's metric takes several runs to compute. */
export function isOfSweep({ metrics }: ScenarioDocument, { metric }: Prediction): boolean {
  return metrics.some(({ name, kind }) => name === metric && kind === 'sweep')
}

/** Whether the run on screen is the answering run; the overrides may equal the current parameters. */
export function isOfThisRun(
  { document, inputs }: Pick<AppState, 'document' | 'inputs'>,
  question: Prediction,
): boolean {
  if (document && question.run !== undefined) return !isOfSweep(document, question)
  if (question.interventions !== undefined || question.untilMs !== undefined) return false
  if (!document || !inputs || isOfSweep(document, question)) return false
  if (question.overrides && inputs.interventions.length > 0) return false
  const asked = { ...inputs.parameters, ...question.overrides }
  const here = changedParameters(document, inputs.parameters)
  const there = changedParameters(document, asked)
  const keys = new Set([...Object.keys(here), ...Object.keys(there)])
  return [...keys].every((key) => here[key] === there[key])
}

/** Why there is no answer yet. */
export function missingAnswerReason({ backgroundResults }: AppState, { id }: Prediction): string {
  return backgroundResults[id] === 'broken-off'
    ? 'The run that answers this did not finish.'
    : 'Simulating…'
}

/** The answer according to the run; null until it is known. */
export function runAnswer(state: AppState, question: Prediction): RunAnswer | null {
  const { document, run } = state
  if (!document) return null
  if (isPlain(question)) return answerOf(question, {})
  const metrics = needsBackgroundRun(document, question)
    ? state.backgroundResults[question.id]
    : run?.inputs === state.inputs && run?.summary && resultsFor(question, run, run.summary.metrics)
  return metrics && metrics !== 'broken-off' ? answerOf(question, metrics) : null
}
