/** What is open: a lesson, a round of practice, a teacher's draft, a challenge or a protocol's code. */

import { allows } from '../../many-runs/search/results/challenge.ts'
import type { Annotation } from '../../scenario/document/schema/annotation-schema.ts'
import type { Challenge } from '../../scenario/document/schema/challenge-schema.ts'
import type { ActionName } from '../../simulation/trace/kinds.ts'
import type { AppState, Source } from './app-state.ts'
import { isOnPage } from './modes/mode.ts'

export const draftOf = ({
  annotation,
}: Partial<Pick<AppState, 'annotation'>>): Annotation | null =>
  annotation && !annotation.run ? annotation : null

/** A draft or a challenge takes the story's place. */
export const hasStory = (
  state: Partial<Pick<AppState, 'document' | 'annotation' | 'challenge'>>,
): boolean => !draftOf(state) && !state.challenge

/** A round of practice is made from a lesson as a teacher's steps are, but has no annotation. */
export const isRound = ({ base, annotation }: Pick<AppState, 'base' | 'annotation'>): boolean =>
  base !== null && annotation === null

/**
 * The scenario under a teacher's steps or challenge. A changed copy starts from this, because the document on screen has the
 * notes and the skipped pages too, and nothing could tell them from public words in the copy.
 */
export function sourceOf({ document, authored, annotation, base }: AppState): Source | null {
  return (annotation && base) || (document && { document, authored })
}

/** Only a lecture knows which own steps are skipped, so it stays with those. */
export function apartFromLecture<T extends AppState>(state: T): T {
  const hasOwnSteps = state.annotation !== null && !state.annotation.challenge
  return hasOwnSteps ? state : { ...state, lecture: null }
}

export const challengeHere = ({ document, challenge }: AppState): Challenge | undefined =>
  document?.challenges?.find(({ id }) => id === challenge)

/** Whether the challenge is a teacher's own copy, which may be a draft. */
export const isAuthorsChallenge = ({ annotation }: AppState): boolean =>
  annotation?.challenge?.id !== undefined

/** Students cannot edit a challenge for credit, nor take it to the editor, where they could turn “Show me” on. */
export const isAssessed = (state: AppState): boolean =>
  state.annotation?.challenge?.purpose === 'credit' && !isAuthorsChallenge(state)

/** Whether the page may search for faults, as “Show me” and Check do. */
export const maySearch = (state: AppState): boolean => challengeHere(state)?.showMe !== false

/** Why the code cannot be changed, or null if it can. */
export function whyCodeIsFixed(state: AppState): string | null {
  const draft = draftOf(state)
  if (draft && !draft.challenge) return 'A correction changes faults and values, and not the code.'
  const isForCredit = draft?.challenge?.purpose === 'credit' || !maySearch(state)
  return isForCredit && !state.document?.exercise
    ? 'This challenge is for credit, so its code cannot be changed.'
    : null
}

/** A protocol without a story shows only its code. */
export const isOnlyCode = (state: AppState): boolean =>
  state.document?.protocol !== undefined && state.document.story.length === 0 && hasStory(state)

export const showsCode = (state: AppState): boolean =>
  state.screen === 'protocol' ||
  isOnlyCode(state) ||
  (state.code && state.document?.protocol !== undefined)

/** Whether the code has taken the place of a page's text. */
export const codeHidesPage = (state: AppState): boolean =>
  state.code && isOnPage(state) && showsCode(state) && !isOnlyCode(state)

/** Whether the class sees the code in place of a page's text. */
export const codeCoversPage = (state: AppState): boolean => state.presenting && codeHidesPage(state)

export const showsVariables = (state: AppState): boolean =>
  showsCode(state) && state.document !== null && state.other === null

/** The table of variables takes the place of a protocol's default cards. */
export const replacesCards = (state: AppState): boolean =>
  showsVariables(state) && !state.run?.setup.protocol?.hasCards

/** A challenge allows only some actions. */
export function mayUse(state: AppState, action: ActionName): boolean {
  const challenge = challengeHere(state)
  return !challenge || allows(challenge.budget, action)
}
