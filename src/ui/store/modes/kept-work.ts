/**
 * Keeps what the user has changed on a lecture's own page or in its challenge, so that they find it when they come back.
 * It is kept as a bookmark, and as a link in the tab's storage for a reload.
 */

import type { StoreApi } from 'zustand/vanilla'
import { checksum } from '../../../sharing/links/encoding.ts'
import type { LectureContents, OwnLecture } from '../../../sharing/links/lecture.ts'
import { linkOfPart } from '../../../sharing/links/lecture-pages.ts'
import type { AppState, Store } from '../app-state.ts'
import { isSameRun } from '../changes/values.ts'
import { linkOf } from '../links/link.ts'
import { recallOfLecture, rememberOfLecture } from '../memory.ts'
import { decodedPart, isOwnPage, partHere } from '../story/lecture-part.ts'
import { type Bookmark, bookmarkOf, isLeftPage } from './bookmark.ts'
import { returnTo } from './go.ts'

/** Such a bookmark outlasts its scenario as a left page does, but no single page leads back to it. */
const ANY_PAGE = 'any page'

export const isKeptWork = ({ ledTo }: Bookmark): boolean => ledTo === ANY_PAGE

/** Names a part in every version of its lecture, wherever edits have moved it. A lecture may have the same link twice. */
function nameOf({ id, title, lessons, index }: OwnLecture): string {
  const links = lessons.slice(0, index + 1).map(linkOfPart)
  const copies = links.filter((link) => link === links[index]).length
  return `work.${checksum(JSON.stringify([id ?? title, links[index], copies]))}`
}

const isWorkOn = (bookmark: Bookmark, lecture: OwnLecture): boolean =>
  isKeptWork(bookmark) &&
  bookmark.scenario.lecture !== null &&
  nameOf(bookmark.scenario.lecture) === nameOf(lecture)

/** Opening the part that is on screen starts it again. */
const isOnScreen = ({ lecture, screen }: AppState, wanted: OwnLecture): boolean =>
  screen === 'scenario' && lecture !== null && nameOf(lecture) === nameOf(wanted)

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
  // A frame would share the tab's storage with the other frames of its deck.
  if (!state.embed)
    rememberOfLecture(nameOf(lecture), kept.length > 0 ? linkOf({ ...state, lecture: null }) : null)
}

/** False if the part has no bookmark. */
export function returnToWork(store: StoreApi<Store>, wanted: OwnLecture): boolean {
  const state = store.getState()
  const kept = state.bookmarks.find((each) => isWorkOn(each, wanted))
  if (!kept || isOnScreen(state, wanted) || state.screen !== 'scenario') return false
  returnTo(store, kept, { lecture: wanted, notice: null })
  return true
}

/** Null if the tab's storage has no work for this part. */
export const linkToWork = (state: AppState, wanted: OwnLecture): string | null =>
  state.embed || isOnScreen(state, wanted) ? null : recallOfLecture(nameOf(wanted))

/** The first edit of somebody else's lecture makes a copy with the same parts, which takes the work along. */
export function moveWork(
  store: StoreApi<Store>,
  original: LectureContents,
  copy: LectureContents,
): void {
  for (const index of original.lessons.keys())
    rememberOfLecture(nameOf({ ...copy, index }), recallOfLecture(nameOf({ ...original, index })))
  const moved = (bookmark: Bookmark): Bookmark => {
    const lecture = { ...original, index: bookmark.scenario.lecture?.index ?? 0 }
    if (!isWorkOn(bookmark, lecture)) return bookmark
    return { ...bookmark, scenario: { ...bookmark.scenario, lecture: { ...lecture, ...copy } } }
  }
  store.setState(({ bookmarks }) => ({ bookmarks: bookmarks.map(moved) }))
}
