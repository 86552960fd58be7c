/** Selectors for the current step and its question: when a question opens, and how the run answers it. */

import type { StoreApi } from 'zustand/vanilla'
import { resultsFor } from '../../analysis/observed.ts'
import { answerOf, type RunAnswer } from '../../analysis/predictions.ts'
import { compareCursors } from '../../analysis/steps.ts'
import { storyStepAt } from '../../analysis/story-steps.ts'
import { activeSteps } from '../../document/active-steps.ts'
import type { Annotation } from '../../document/annotation-schema.ts'
import type { Challenge } from '../../document/challenge-schema.ts'
import type { Prediction, ScenarioDocument, StoryStep } from '../../document/document.ts'
import { changedParameters } from '../../document/parameters.ts'
import {
  answerPicture,
  isComposed,
  isPlain,
  namedInputs,
  type Picture,
  runOfStep,
  stepPicture,
  TAKEAWAY,
  takeawayPicture,
} from '../../document/pictures.ts'
import { allows } from '../../search/results/challenge.ts'
import type { Cursor } from '../../trace/cursor.ts'
import type { ActionName } from '../../trace/kinds.ts'
import { type Intervention, isFromTerminal, written } from '../../trace/run-inputs.ts'
import type { Answer, AppState, Store } from './app-state.ts'
import { isVaried } from './changes.ts'

export const draftOf = ({
  annotation,
}: Partial<Pick<AppState, 'annotation'>>): Annotation | null =>
  annotation && !annotation.run ? annotation : null

/** A draft or a challenge takes the story's place. */
export const hasStory = (
  state: Partial<Pick<AppState, 'document' | 'annotation' | 'challenge'>>,
): boolean => !draftOf(state) && !state.challenge

export const challengeHere = ({ document, challenge }: AppState): Challenge | undefined =>
  document?.challenges?.find(({ id }) => id === challenge)

/** A protocol without a story shows only its code. */
export const isOnlyCode = (state: AppState): boolean =>
  state.document?.protocol !== undefined && state.document.story.length === 0 && hasStory(state)

export const showsCode = (state: AppState): boolean =>
  state.screen === 'protocol' ||
  isOnlyCode(state) ||
  (state.code && state.document?.protocol !== undefined)

export const showsVariables = (state: AppState): boolean =>
  showsCode(state) && state.document !== null && state.other === null

/** The table of variables takes the place of a protocol's default cards. */
export const replacesCards = (state: AppState): boolean =>
  showsVariables(state) && !state.run?.setup.protocol?.hasCards

type StoryPosition = Pick<AppState, 'storySteps' | 'cursor'> &
  Partial<
    Pick<
      AppState,
      'pinned' | 'approach' | 'document' | 'named' | 'main' | 'run' | 'inputs' | 'changes'
    >
  >

/** The steps that occur in this run, in the order in which they are shown. */
export function stepOrder(position: StoryPosition): readonly number[] {
  const { storySteps, document, named = null, run = null, inputs = null } = position
  // A step that a varied run lacks is shown with the lesson's own values.
  const hasAll = isVaried(position)
  if (document && isComposed(document))
    return storyOf({ ...position, document, run, inputs }).flatMap((step, i) =>
      hasAll || storySteps[i] || runOfStep(document, step) !== named ? i : [],
    )
  return storySteps
    .flatMap((begin, i) => (begin ? [{ begin, i }] : []))
    .sort((a, b) => (document?.storyOrder === 'listed' ? 0 : compareCursors(a.begin, b.begin)))
    .map(({ i }) => i)
}

/** The pinned step stays until the cursor reaches a later step of the same run, or goes back to the step before it. */
function composedStep(position: StoryPosition): number {
  const { storySteps, cursor, pinned = 0 } = position
  const here = storySteps[pinned]
  if (!here) return storySteps.some(Boolean) ? storyStepAt(storySteps, cursor, true) : pinned
  if (compareCursors(cursor, here) < 0) {
    const previous = adjacentStep(position, -1, pinned) ?? -1
    const begin = storySteps[previous]
    return begin && compareCursors(begin, here) < 0 && !isBeyond(cursor, begin)
      ? composedStep({ ...position, pinned: previous })
      : pinned
  }
  const next = stepAfter(position, pinned)
  if (next !== null)
    return compareCursors(cursor, storySteps[next] as Cursor) < 0
      ? pinned
      : composedStep({ ...position, pinned: next })
  const isPassed = (begin: Cursor | null, i: number): boolean =>
    !!begin && i > pinned && compareCursors(begin, here) > 0 && compareCursors(cursor, begin) >= 0
  const passed = storySteps.map((begin, i) => (isPassed(begin, i) ? begin : null))
  return passed.some(Boolean) ? storyStepAt(passed, cursor, true) : pinned
}

/** The end of a step's own instant does not count, so that Back always changes something. */
function isBeyond(cursor: Cursor, begin: Cursor): boolean {
  const isWholeInstant = cursor.time === begin.time && cursor.ordinal < 0
  return compareCursors(cursor, begin) > 0 && !isWholeInstant
}

/** The step that the cursor is at or approaches. A question stays until the next step is reached. */
export function currentStep(position: StoryPosition): number {
  const { storySteps, cursor, approach, document = null, run = null, inputs = null } = position
  if (approach && approach.storyStep !== null) return approach.storyStep
  const last = lastStep(position)
  const here = storySteps[last]
  if (!here || !isBeyond(cursor, here)) return last
  if (storyOf({ ...position, document, run, inputs })[last]?.ask) return last
  return stepAfter(position, last) ?? last
}

/** The next step at another instant, if that is later in the same run. */
function stepAfter(position: StoryPosition, index: number): number | null {
  const { storySteps } = position
  const offset = (i: number): number =>
    storySteps[i] ? compareCursors(storySteps[i], storySteps[index] as Cursor) : -1
  const order = stepOrder(position)
  const next = order.slice(order.indexOf(index) + 1).find((i) => offset(i) !== 0) ?? -1
  return offset(next) > 0 ? next : null
}

/** Where the cursor is in relation to the current step, whose text holds only at its own instant. */
export function sideOfStep(state: AppState): 'before' | 'at' | 'after' {
  const { storySteps, cursor, replay, finished } = state
  const here = replay || finished ? null : storySteps[currentStep(state)]
  if (!here) return 'at'
  return compareCursors(cursor, here) < 0 ? 'before' : isBeyond(cursor, here) ? 'after' : 'at'
}

function lastStep(position: StoryPosition): number {
  const { storySteps, cursor, pinned = 0, document } = position
  if (isComposed(document)) return composedStep(position)
  const latest = storyStepAt(storySteps, cursor)
  const [a, b] = [storySteps[pinned], storySteps[latest]]
  const isPinned = a && b && compareCursors(a, b) === 0
  // Steps that go back in time start with the first listed, not with the earliest.
  const isAtStart = b && (compareCursors(cursor, b) < 0 || (cursor.time === 0 && !isPinned))
  if (document?.storyOrder === 'listed' && isAtStart) return stepOrder(position)[0] ?? latest
  return isPinned ? pinned : latest
}

export function adjacentStep(
  position: StoryPosition,
  direction: 1 | -1,
  from = currentStep(position),
): number | null {
  const order = stepOrder(position)
  if (order.includes(from) || !isComposed(position.document))
    return order[order.indexOf(from) + direction] ?? null
  return (direction > 0 ? order.find((i) => i > from) : order.findLast((i) => i < from)) ?? null
}

/** Whether the first step has been reached. */
export function hasBegun(state: AppState): boolean {
  if (state.replay || typeof state.approach?.storyStep === 'number') return true
  const begin = state.storySteps[lastStep(state)]
  if (isComposed(state.document)) return Boolean(begin)
  return begin ? compareCursors(begin, state.cursor) <= 0 : state.stepsLocated
}

/** The step at the cursor. There is none after a user's fault: its text may have become false. */
export function stepHere(state: AppState): StoryStep | undefined {
  if (state.replay) return state.replay.storyStep
  if (state.awaitsLinkCursor || !hasBegun(state) || isChangedHere(state)) return undefined
  return storyOf(state)[currentStep(state)]
}

/** The picture that accompanies the text in the story panel. */
export function pictureHere(state: AppState): Picture | null {
  const { document, finished, replay } = state
  if (!document || !hasStory(state)) return null
  const [step, question] = [stepHere(state), replay && questionHere(state)]
  const last = finished ? takeawayPicture(document) : null
  if (last || !step) return last
  return question ? answerPicture(document, step, question) : stepPicture(document, step)
}

/** The faults that belong to the named run on screen. */
export function givenFaults({ document, named }: AppState): readonly Intervention[] {
  return document && named !== null ? namedInputs(document, named).interventions : []
}

/** The faults that the lesson has placed in the run on screen. */
export const lessonFaults = (state: AppState): readonly Intervention[] =>
  state.replay ? (state.inputs?.interventions ?? []) : givenFaults(state)

/** Compared by value, because a link holds copies. */
export const isGivenFault = (state: AppState, fault: Intervention): boolean =>
  givenFaults(state).some((given) => written(given) === written(fault))

/** The id of the page on screen, to which Undo returns. */
export function pageHere(state: AppState): string | undefined {
  if (state.experiment) return state.experiment.page
  return state.finished && state.document?.takeaway?.picture ? TAKEAWAY : stepHere(state)?.id
}

/** The user's faults that took effect. Those of a revealed question are not the user's. */
export function userFaults(state: AppState): readonly Intervention[] {
  const { run, replay } = state
  if (!run || replay) return []
  const others = [...givenFaults(state).map(written), ...(run.summary?.didNotApply ?? [])]
  return run.inputs.interventions.filter((fault) => !others.includes(written(fault)))
}

/** Whether the story gives way to an experiment or a typed session. */
export function isChangedHere(state: AppState): boolean {
  if (state.experiment) return state.experiment.explanation !== null
  const { time } = state.approach?.to ?? state.cursor
  return userFaults(state).some((fault) => fault.time <= time)
}

const NO_STEPS: readonly StoryStep[] = []
const storyCache = new WeakMap<
  ScenarioDocument,
  { parameters: object | null; story: readonly StoryStep[] }
>()

/** The steps of the run on screen, indexed like `storySteps`. */
export function storyOf(
  state: Pick<AppState, 'document' | 'run' | 'inputs'> & Partial<Pick<AppState, 'named' | 'main'>>,
): readonly StoryStep[] {
  const { document, run, inputs } = state
  if (!document || !hasStory(state)) return NO_STEPS
  const parameters = (state.named ? state.main : (run?.inputs ?? inputs))?.parameters ?? null
  const known = storyCache.get(document)
  if (known && known.parameters === parameters) return known.story
  const story = activeSteps(document, parameters ?? {})
  storyCache.set(document, { parameters, story })
  return story
}

export function predictionOf(state: AppState, id: string | undefined | null): Prediction | null {
  return state.document?.predictions.find((each) => each.id === id) ?? null
}

/** The current step's question. None is asked in a run with a user's fault, which its wording does not allow for. */
export function questionHere(state: AppState): Prediction | null {
  const isOver = state.finished && state.document?.takeaway?.picture !== undefined
  return isOver || userFaults(state).length > 0 ? null : predictionOf(state, stepHere(state)?.ask)
}

/** An answer appears when playback has reached the event that decides it. */
export function isAnswerShown({ replay, cursor, refused }: AppState): boolean {
  if (!replay) return false
  return replay.to ? compareCursors(cursor, replay.to) >= 0 : refused !== null
}

/** A question at the start of the run is not on screen until the story has begun. */
export function isAtOpenQuestion(state: AppState): boolean {
  const { openQuestion, hiddenFrom, cursor } = state
  return (
    openQuestion !== null && hiddenFrom !== null && cursor.time >= hiddenFrom && hasBegun(state)
  )
}

const isOpen = (answer: Answer | undefined): boolean => !answer?.revealed

/** Opens the current step's unanswered question, and hides the run from there or from the next question. */
export function syncQuestion(store: StoreApi<Store>): void {
  const state = store.getState()
  if (state.replay || state.approach) return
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
    state.experiment ||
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
  if (state.replay || state.experiment?.explanation || userFaults(state).length > 0) return null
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

export const hasTyped = (state: AppState): boolean =>
  state.inputs?.interventions.some((each) => isFromTerminal(each) && !isGivenFault(state, each)) ??
  false

/** A challenge allows only some actions. */
export function mayUse(state: AppState, action: ActionName): boolean {
  const challenge = challengeHere(state)
  return !challenge || allows(challenge.budget, action)
}
