/** The students' edition of what is on screen, from which every link and export of Share is made. */

import type { LectureContents } from '../../../sharing/links/lecture.ts'
import { CARRIER } from '../../../sharing/links/payloads.ts'
import type { LinkState } from '../../../sharing/links/state.ts'
import {
  lectureForStudents,
  showsPrivatePage,
  studentsEdition,
} from '../../../sharing/links/students-edition.ts'
import type { Edition } from '../../../sharing/links/students-steps.ts'
import type { AppState } from '../../store/app-state.ts'
import { linkStateOf, withAnnotation } from '../../store/links/link.ts'
import '../../store/links/own-document.ts'

/** The teacher's edition. Null if no scenario is open. */
export function linkOnScreen(state: AppState): LinkState | null {
  const { document, inputs } = state
  return document && inputs && linkStateOf({ ...state, document, inputs })
}

export const forStudents = (link: LinkState, edition: Edition): LinkState =>
  studentsEdition(CARRIER, link, edition)

export function isPrivatePage(state: AppState): boolean {
  const link = linkOnScreen(state)
  return link !== null && showsPrivatePage(CARRIER, link)
}

export const studentsLecture = <Lecture extends LectureContents>(
  { id, ...lecture }: Lecture,
  edition: Edition,
): Omit<Lecture, 'id'> => ({ ...lecture, ...lectureForStudents(CARRIER, lecture, edition) })

const PRIVATE_PAGE =
  'Students do not get this page, so it cannot be copied or exported. Go to another page first.'

/** The state with the students' edition of its scenario, for an export that begins the scenario again. */
export function studentsScenario(state: AppState, edition: Edition): AppState {
  const own = linkOnScreen(state)
  if (!own || !state.document || !(own.annotation ?? own.document)) return state
  if (own.annotation && showsPrivatePage(CARRIER, own)) throw new Error(PRIVATE_PAGE)
  const {
    document,
    annotation = null,
    inputs,
  } = forStudents(own.annotation ? own : withoutLecture(own), edition)
  const base = state.base ?? { document: state.document, authored: state.authored }
  const result = withAnnotation({ ...base, ...(document && { document }) }, annotation)
  if (!result.ok) throw new Error(result.sentence)
  // The faults with which an author has tried their challenge may be its solution.
  return { ...state, ...result.source, ...(own.annotation?.challenge && { inputs }) }
}

export const withoutLecture = ({ lecture, ...link }: LinkState): LinkState => link
