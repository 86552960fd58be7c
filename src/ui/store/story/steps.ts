/** Which step of the story is on screen. */

import { compareCursors } from '../../../analysis/cursors.ts'
import { storyStepAt } from '../../../analysis/story/story-steps.ts'
import { cached } from '../../../base/cached.ts'
import type {
  Prediction,
  ScenarioDocument,
  StoryStep,
} from '../../../scenario/document/document.ts'
import type { Values } from '../../../scenario/document/parameters.ts'
import { activeSteps } from '../../../scenario/document/story/active-steps.ts'
import {
  answerPicture,
  isComposed,
  type Picture,
  runOfStep,
  stepPicture,
  TAKEAWAY,
  takeawayPicture,
} from '../../../scenario/document/story/pictures.ts'
import type { Cursor } from '../../../simulation/trace/cursor.ts'
import type { AppState, Caption } from '../app-state.ts'
import { isChangedHere } from '../changes/faults.ts'
import { describesOwnRun, isVaried } from '../changes/values.ts'
import { answerHere, experimentHere, isAtTakeaway } from '../modes/mode.ts'
import { hasStory } from '../scenario.ts'
import { type InLecture, showsPage } from './lecture-part.ts'
import { ownQuestionsHere, withOwnWords } from './own-words.ts'

type StoryPosition = Pick<AppState, 'storySteps' | 'cursor'> &
  Partial<
    Pick<
      AppState,
      'pinned' | 'approach' | 'document' | 'named' | 'main' | 'run' | 'inputs' | 'changes'
    >
  > &
  InLecture

/** The steps that occur in this run, in the lesson's order, including those that a lecture leaves out. */
export function occurringSteps(position: StoryPosition): readonly number[] {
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

function isShown(position: StoryPosition, index: number): boolean {
  const { lecture, document = null, run = null, inputs = null } = position
  return !lecture || showsPage(position, storyOf({ ...position, document, run, inputs })[index]?.id)
}

/** The steps at which Next stops, in their order. */
export const stepOrder = (position: StoryPosition): readonly number[] =>
  occurringSteps(position).filter((index) => isShown(position, index))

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
  const passed = storySteps.map((begin, i) =>
    isPassed(begin, i) && isShown(position, i) ? begin : null,
  )
  return passed.some(Boolean) ? storyStepAt(passed, cursor, true) : pinned
}

/** The end of a step's own instant does not count, so that Back always changes something. */
function isBeyond(cursor: Cursor, begin: Cursor): boolean {
  const isWholeInstant = cursor.time === begin.time && cursor.ordinal < 0
  return compareCursors(cursor, begin) > 0 && !isWholeInstant
}

/** The step that the cursor is at or approaches. A question stays until the next step is reached. */
export const currentStep = cached((position: StoryPosition): number => {
  const { storySteps, cursor, approach, document = null, run = null, inputs = null } = position
  if (approach && approach.storyStep !== null) return approach.storyStep
  const last = lastStep(position)
  const here = storySteps[last]
  if (!here || !isBeyond(cursor, here)) return last
  if (storyOf({ ...position, document, run, inputs })[last]?.ask) return last
  return stepAfter(position, last) ?? last
})

/** The next step at another instant, if that is later in the same run. */
function stepAfter(position: StoryPosition, index: number): number | null {
  const { storySteps } = position
  const offset = (i: number): number =>
    storySteps[i] ? compareCursors(storySteps[i], storySteps[index] as Cursor) : -1
  const order = occurringSteps(position)
  const later = order.slice(order.indexOf(index) + 1)
  const next = later.find((i) => offset(i) !== 0 && isShown(position, i)) ?? -1
  return offset(next) > 0 ? next : null
}

/** Where the cursor is in relation to the current step, whose text holds only at its own instant. */
export function sideOfStep(state: AppState): 'before' | 'at' | 'after' {
  const { storySteps, cursor } = state
  const here = answerHere(state) || isAtTakeaway(state) ? null : storySteps[currentStep(state)]
  if (!here) return 'at'
  return compareCursors(cursor, here) < 0 ? 'before' : isBeyond(cursor, here) ? 'after' : 'at'
}

/** Dozens of selectors ask for it after each change of the state. */
const lastStep = cached((position: StoryPosition): number => {
  const { storySteps, cursor, pinned = 0, document } = position
  if (isComposed(document)) return composedStep(position)
  const latest = storyStepAt(storySteps, cursor)
  const [a, b] = [storySteps[pinned], storySteps[latest]]
  const isPinned = a && b && compareCursors(a, b) === 0
  // Steps that go back in time start with the first listed, not with the earliest.
  const isAtStart = b && (compareCursors(cursor, b) < 0 || (cursor.time === 0 && !isPinned))
  if (document?.storyOrder === 'listed' && isAtStart) return stepOrder(position)[0] ?? latest
  return isPinned ? pinned : latest
})

export function adjacentStep(
  position: StoryPosition,
  direction: 1 | -1,
  from = currentStep(position),
): number | null {
  const order = occurringSteps(position)
  const place = order.indexOf(from)
  const isPlaced = place >= 0 || !isComposed(position.document)
  const beyond = order.filter(
    (index, i) => (isPlaced ? i - place : index - from) * direction > 0 && isShown(position, index),
  )
  return beyond.at(direction > 0 ? 0 : -1) ?? null
}

/** Whether the first step has been reached. */
export function hasBegun(state: AppState): boolean {
  if (answerHere(state) || typeof state.approach?.storyStep === 'number') return true
  const begin = state.storySteps[lastStep(state)]
  if (isComposed(state.document)) return Boolean(begin)
  return begin ? compareCursors(begin, state.cursor) <= 0 : state.stepsLocated
}

/** The step at the cursor. There is none after a user's fault: its text may have become false. */
export function stepHere(state: AppState): StoryStep | undefined {
  const answer = answerHere(state)
  if (answer) return answer.storyStep
  if (state.awaitsLinkCursor || !hasBegun(state) || isChangedHere(state)) return undefined
  return storyOf(state)[currentStep(state)]
}

/** What the step on screen says with the user's values, once that has been written. */
export function captionHere(state: AppState): Caption | null {
  const { caption, run } = state
  return caption?.run === run && caption.step === stepHere(state) ? caption : null
}

/** The picture that accompanies the text in the story panel. */
export function pictureHere(state: AppState): Picture | null {
  const { document } = state
  if (!document || !hasStory(state)) return null
  const [step, question] = [stepHere(state), predictionOf(state, answerHere(state)?.storyStep.ask)]
  const last = isAtTakeaway(state) ? takeawayPicture(document) : null
  if (last || !step) return last
  if (question) return answerPicture(document, step, question)
  // Ties and named waits mark what the sentences name, so they go with the author's text.
  const { waits: _waits, ...unmarked } = step
  const isRewritten = captionHere(state)?.text !== undefined || describesOwnRun(state, step)
  return stepPicture(document, isRewritten ? { ...unmarked, ties: [] } : step)
}

/** The state in which the user entered the first level. It decides which page of the lesson they are on. */
export function outside<State extends AppState>(state: State): State {
  return state.inside === null ? state : { ...state, ...state.exits[0]?.playback, inside: null }
}

/** The id of the page on screen, to which Undo returns. */
export function pageHere(here: AppState): string | undefined {
  const state = outside(here)
  const experiment = experimentHere(state)
  if (experiment) return experiment.page
  return isAtTakeaway(state) && state.document?.takeaway?.picture ? TAKEAWAY : stepHere(state)?.id
}

const NO_STEPS: readonly StoryStep[] = []
const NO_VALUES: Values = {}
/** While a run is simulated, the held picture and the side column ask in turn, each with its own values. */
const storyWith = cached((document: ScenarioDocument) =>
  cached((parameters: Values) => activeSteps(document, parameters)),
)

/** The steps of the run on screen, indexed like `storySteps`. */
export function storyOf(
  state: Pick<AppState, 'document' | 'run' | 'inputs'> &
    Partial<Pick<AppState, 'named' | 'main'>> &
    InLecture,
): readonly StoryStep[] {
  const { document, run, inputs } = state
  if (!document || !hasStory(state)) return NO_STEPS
  const parameters = (state.named ? state.main : (run?.inputs ?? inputs))?.parameters ?? NO_VALUES
  return withOwnWords(state, storyWith(document)(parameters))
}

export function predictionOf(state: AppState, id: string | undefined | null): Prediction | null {
  const isWanted = (each: Prediction): boolean => each.id === id
  return (
    state.document?.predictions.find(isWanted) ?? ownQuestionsHere(state).find(isWanted) ?? null
  )
}
