/** The part of the picture that the page's author has chosen for a phone. */

import type { PicturePart } from '../../../scenario/document/story/pictures.ts'
import type { AppState } from '../app-state.ts'
import { onlyTab } from '../inside/level-here.ts'
import { answerHere, isAtTakeaway, isOnPage } from '../modes/mode.ts'
import { hasStory, showsCode } from '../scenario.ts'
import { predictionOf, stepHere } from '../story/steps.ts'
import { tabHere } from './tab.ts'

/** The choice serves the page's own text, so it ends when the user asks for any other text or picture. */
const showsOwnPage = (state: AppState): boolean =>
  isOnPage(state) &&
  hasStory(state) &&
  state.pane === 'story' &&
  // A picture is exported from the screen.
  state.dialog !== 'share' &&
  tabHere(state) === (onlyTab(state) ?? 'diagram') &&
  !(state.figure || state.inside || state.other || state.hidesMachines || showsCode(state))

export function phonePartHere(state: AppState): PicturePart | undefined {
  if (!showsOwnPage(state)) return undefined
  if (isAtTakeaway(state)) return state.document?.takeaway?.onPhone
  const step = stepHere(state)
  return answerHere(state) ? predictionOf(state, step?.ask)?.reveal?.onPhone : step?.onPhone
}
