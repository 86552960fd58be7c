/** When Next leaves a lesson or an experiment, that page gets a bookmark, so that Back can undo one press too many. */

import type { StoreApi } from 'zustand/vanilla'
import type { AppState, Store } from '../app-state.ts'
import { experimentIndex } from '../changes/experiment.ts'
import { COURSE_END } from '../links/plain-links.ts'
import { whenReady } from '../runs/when-ready.ts'
import { pageHere } from '../story/steps.ts'
import { bookmarkOf, isLeftPage } from './bookmark.ts'
import { returnTo } from './go.ts'

function nameOfPage(state: AppState): string {
  const { document, lecture, cursor, mode, whatIf } = state
  const page = pageHere(state) ?? cursor.time
  const part = mode.kind === 'map' ? whatIf.window : experimentIndex(state)
  return [document?.id, lecture?.index, page, mode.kind, part].join()
}

/** `leave` requests another run, perhaps only after its scenario has loaded. */
export function leavePage(store: StoreApi<Store>, leave: () => void): void {
  const left = store.getState()
  const companions = left.bookmarks.filter((each) => !isLeftPage(each))
  const keep = (): void =>
    store.setState((state) => {
      const ledTo = nameOfPage(state)
      const others = state.bookmarks.filter((each) => each.ledTo !== ledTo)
      return { bookmarks: [...others, { ...bookmarkOf(left), ledTo, companions }] }
    })
  const stop = store.subscribe(({ inputs, cursor }) => {
    if (inputs !== left.inputs || cursor !== left.cursor) stop()
    // The opening has yet to queue its own moves.
    if (inputs !== left.inputs) queueMicrotask(() => whenReady(store, keep))
  })
  leave()
}

/** False unless the page on screen is the one to which such a press led. */
export function returnToLeftPage(store: StoreApi<Store>): boolean {
  const state = store.getState()
  const left = state.bookmarks.findLast(isLeftPage)
  if (!left || left.ledTo !== nameOfPage(state)) return false
  returnTo(store, left, { notice: null })
  return true
}

export const hasSuccessor = ({ lecture, successor, nextCoursePage }: AppState): boolean =>
  Boolean(nextCoursePage ?? successor ?? lecture?.lessons[lecture.index + 1])

export const successorLabel = ({ nextCoursePage }: AppState): string =>
  nextCoursePage === COURSE_END ? 'Review the course' : 'Next lesson'

export function openSuccessor(state: Store): void {
  const { lecture, successor, nextCoursePage, open, openCourse, openLecture } = state
  if (lecture?.lessons[lecture.index + 1]) openLecture({ ...lecture, index: lecture.index + 1 })
  else if (nextCoursePage !== null) openCourse(nextCoursePage)
  else if (successor !== null) open(successor)
}

export function leaveLesson(store: StoreApi<Store>): void {
  const state = store.getState()
  // A page of the course has its own Back.
  if (state.nextCoursePage !== null) openSuccessor(state)
  else if (hasSuccessor(state)) leavePage(store, () => openSuccessor(state))
}
