/** When Next leaves a lesson or an experiment, that page gets a bookmark, so that Back can undo one press too many. */

import type { StoreApi } from 'zustand/vanilla'
import { adjacentPart, isSameLesson } from '../../../sharing/links/lecture-pages.ts'
import type { AppState, Store } from '../app-state.ts'
import { experimentIndex } from '../changes/experiment.ts'
import { COURSE_END } from '../links/plain-links.ts'
import { whenReady } from '../runs/when-ready.ts'
import { isOnOwnPage, isOwnPage, partBeside, partHere } from '../story/lecture-part.ts'
import { pageHere } from '../story/steps.ts'
import { bookmarkOf, isLeftPage } from './bookmark.ts'
import { returnTo } from './go.ts'
import { isKeptWork, keepWork } from './kept-work.ts'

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
  const left = state.bookmarks.findLast((each) => isLeftPage(each) && !isKeptWork(each))
  if (!left || left.ledTo !== nameOfPage(state)) return false
  if (left.scenario.lecture?.index !== state.lecture?.index) keepWork(store)
  returnTo(store, left, { notice: null })
  return true
}

export const hasSuccessor = (state: AppState): boolean =>
  Boolean(state.nextCoursePage ?? state.successor ?? partBeside(state, 1))

/** Whether the part beside the one on screen belongs to the same lesson, so that the user need not know of the division. */
export function staysInLesson(state: AppState, direction: 1 | -1): boolean {
  const [here, beside] = [partHere(state), partBeside(state, direction)]
  return here !== undefined && beside !== undefined && isSameLesson(here, beside)
}

export function successorLabel(state: AppState): string {
  if (state.nextCoursePage === COURSE_END) return 'Review the course'
  const next = partBeside(state, 1)
  return staysInLesson(state, 1) || next?.from || isOwnPage(next) ? 'Next' : 'Next lesson'
}

/** Opens the lecture's next part at its first page, or its previous part at its last. False if there is none. */
export function openPartBeside({ lecture, openLecture }: Store, direction: 1 | -1): boolean {
  const index = lecture ? adjacentPart(lecture, direction) : -1
  if (lecture && index >= 0) openLecture({ ...lecture, index }, direction > 0 ? 'first' : 'last')
  return index >= 0
}

export function openSuccessor(state: Store): void {
  const { successor, nextCoursePage, open, openCourse } = state
  if (openPartBeside(state, 1)) return
  if (nextCoursePage !== null) openCourse(nextCoursePage)
  else if (successor !== null) open(successor)
}

export function leaveLesson(store: StoreApi<Store>): void {
  const state = store.getState()
  // A page of the course has its own Back, and within a lesson Back loses nothing.
  if (state.nextCoursePage !== null || staysInLesson(state, 1)) openSuccessor(state)
  else if (hasSuccessor(state)) leavePage(store, () => openSuccessor(state))
}

/** Beyond either end of a lecture's own page, such as a Sandbox, lies the next part. False on any other page. */
export function leaveOwnPage(store: StoreApi<Store>, direction: 1 | -1): boolean {
  const state = store.getState()
  if (!isOnOwnPage(state)) return false
  if (!partBeside(state, direction))
    store.setState({ announcement: `The ${direction > 0 ? 'end' : 'beginning'} of the lecture.` })
  else if (direction > 0) leaveLesson(store)
  else openPartBeside(state, -1)
  return true
}
