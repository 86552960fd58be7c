/** The students' copy of what is on screen, from which every link and export of Share is made. */

import type { LectureContents } from '../../../sharing/links/lecture.ts'
import { CARRIER } from '../../../sharing/links/payloads.ts'
import type { LinkState } from '../../../sharing/links/state.ts'
import {
  lectureForStudents,
  showsPrivatePage,
  studentsCopy,
} from '../../../sharing/links/students-copy.ts'
import type { StudentsLecture, StudentsLink } from '../../../sharing/links/students-link.ts'
import type { Disclosure } from '../../../sharing/links/students-steps.ts'
import type { AppState } from '../../store/app-state.ts'
import { linkStateOf, withAnnotation } from '../../store/links/link.ts'
import '../../store/links/own-document.ts'

/** The teacher's copy. Null if no scenario is open. */
export function linkOnScreen(state: AppState): LinkState | null {
  const { document, inputs } = state
  return document && inputs && linkStateOf({ ...state, document, inputs })
}

export const forStudents = (link: LinkState, disclosure: Disclosure): StudentsLink =>
  studentsCopy(CARRIER, link, disclosure)

export function isPrivatePage(state: AppState): boolean {
  const link = linkOnScreen(state)
  return link !== null && showsPrivatePage(CARRIER, link)
}

export const studentsLecture = (
  lecture: LectureContents,
  disclosure: Disclosure,
): StudentsLecture => lectureForStudents(CARRIER, lecture, disclosure)

const PRIVATE_PAGE =
  'Students do not get this page, so it cannot be copied or exported. Go to another page first.'

/** The state with the students' copy of its scenario, for an export that begins the scenario again. */
export function studentsScenario(state: AppState, disclosure: Disclosure): AppState {
  const own = linkOnScreen(state)
  if (!own || !state.document || !(own.annotation ?? own.document)) return state
  if (own.annotation && showsPrivatePage(CARRIER, own)) throw new Error(PRIVATE_PAGE)
  const {
    document,
    annotation = null,
    inputs,
  } = forStudents(own.annotation ? own : withoutLecture(own), disclosure)
  const base = state.base ?? { document: state.document, authored: state.authored }
  const result = withAnnotation({ ...base, ...(document && { document }) }, annotation)
  if (!result.ok) throw new Error(result.sentence)
  // The faults with which an author has tried their challenge may be its solution.
  return { ...state, ...result.source, ...(own.annotation?.challenge && { inputs }) }
}

export const withoutLecture = <Link extends LinkState>({ lecture, ...link }: Link): Link =>
  link as Link
