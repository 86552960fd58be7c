/** Keeps what the user has changed on a lecture's own page or in its challenge, so that they find it when they come back. */

import type { StoreApi } from 'zustand/vanilla'
import type { OwnLecture } from '../../../share/lecture.ts'
import type { AppState, Store } from '../app-state.ts'
import { isSameRun } from '../changes/values.ts'
import { decodedPart, isOwnPage, partHere } from '../story/lecture-part.ts'
import { type Bookmark, bookmarkOf, isLeftPage } from './bookmark.ts'
import { returnTo } from './go.ts'

/** Such a bookmark outlasts its scenario as a left page does, but no single page leads back to it. */
const ANY_PAGE = 'any page'

export const isKeptWork = ({ ledTo }: Bookmark): boolean => ledTo === ANY_PAGE

const isWorkOn = (bookmark: Bookmark, { lessons, index }: OwnLecture): boolean =>
  isKeptWork(bookmark) &&
  bookmark.scenario.lecture?.lessons === lessons &&
  bookmark.scenario.lecture.index === index

function hasWork(state: AppState): boolean {
  const [{ document, inputs, challenge }, part] = [state, partHere(state)]
  const link = part && decodedPart(part)
  if (!link || !document || !inputs || (challenge === null && !isOwnPage(part))) return false
  return !isSameRun(document, inputs, link.inputs)
}

/** To be called before the part on screen is left. */
export function keepWork(store: StoreApi<Store>): void {
  const state = store.getState()
  const { lecture, bookmarks, screen } = state
  if (!lecture || screen !== 'scenario') return
  const companions = bookmarks.filter((each) => !isLeftPage(each))
  const kept = hasWork(state) ? [{ ...bookmarkOf(state), ledTo: ANY_PAGE, companions }] : []
  const others = bookmarks.filter((each) => !isWorkOn(each, lecture))
  store.setState({ bookmarks: [...others, ...kept] })
}

/** False if the part has no work. Opening the part that is on screen starts it again. */
export function returnToWork(store: StoreApi<Store>, wanted: OwnLecture): boolean {
  const { lecture, bookmarks, screen } = store.getState()
  const isOtherPart = lecture?.lessons === wanted.lessons && lecture.index !== wanted.index
  const kept = bookmarks.find((each) => isWorkOn(each, wanted))
  if (!kept || !isOtherPart || screen !== 'scenario') return false
  returnTo(store, kept, { notice: null })
  return true
}
