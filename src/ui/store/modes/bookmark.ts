/** A bookmark holds a mode with its run's inputs, its cursor and its view. It holds no trace, because a run can be made again. */
import type { AppState } from '../app-state.ts'
import { type FieldsWith, fieldsWith } from '../fields.ts'
import { answerHere } from './mode.ts'

export interface Bookmark extends FieldsWith<'bookmark', 'position'> {
  /** It is restored only if another scenario has been opened since. */
  readonly scenario: FieldsWith<'bookmark', 'scenario'>
  /** It is restored only on the way into or out of the Sandbox, and out of a rule's demonstration. Both open a tab of their own. */
  readonly sandbox: FieldsWith<'bookmark', 'sandbox'>
  /** The page to which Next led from here, if it left the lesson or an experiment. Back on that page returns. */
  readonly ledTo?: string
  /** The other places of the lesson that Next has left. */
  readonly companions?: readonly Bookmark[]
}

export function bookmarkOf(state: AppState): Bookmark {
  const { approach } = state
  return {
    ...fieldsWith('bookmark', 'position', state),
    scenario: fieldsWith('bookmark', 'scenario', state),
    sandbox: fieldsWith('bookmark', 'sandbox', state),
    // Refused parameters have no run to return to.
    inputs: ((state.refused !== null && state.run) || state).inputs,
    // A step's text holds only at the step, so one that is still being played is marked at its end.
    cursor: typeof approach?.storyStep === 'number' ? approach.to : state.cursor,
  }
}

/** Adds the bookmark of a mode that is being left, in place of an older one of that mode. */
export const withBookmark = (all: readonly Bookmark[], added: Bookmark): Bookmark[] => [
  ...all.filter((each) => isLeftPage(each) || each.mode.kind !== added.mode.kind),
  added,
]

/** Whether it marks a page that Next has left, perhaps in another lesson, rather than a mode of this scenario. */
export const isLeftPage = ({ ledTo }: Bookmark): boolean => ledTo !== undefined

/** The latest bookmark in this scenario that passes the test. */
export const lastBookmark = (
  { bookmarks }: AppState,
  isWanted: (bookmark: Bookmark) => boolean,
): Bookmark | undefined => bookmarks.findLast((each) => !isLeftPage(each) && isWanted(each))

/** The question from which the answer on screen was revealed; null if no answer is shown. */
export function questionBookmark(state: Pick<AppState, 'mode' | 'back'>): Bookmark | null {
  if (!answerHere(state)) return null
  // The map of an answer leads back to that answer, and the answer to its question.
  return (state.mode.kind === 'map' ? state.back?.back : state.back) ?? null
}

/** An answer may play in another run, but it belongs to the step of its question. */
export function inStory(state: AppState): AppState {
  const question = questionBookmark(state)
  if (!question) return state
  const { inputs, storySteps, cursor, pinned } = question
  return { ...state, inputs, storySteps, cursor, pinned, run: null, approach: null }
}

/** The run of the step, also while its answer is shown. */
export const storyInputs = (state: AppState): AppState['inputs'] =>
  (questionBookmark(state) ?? state).inputs
