/** The links of a slide, a handout and the projected code. A whole lecture would make them too long, so they hold only a piece. */

import { TAKEAWAY } from '../../../scenario/document/story/pictures.ts'
import type { OwnLecture } from '../../../sharing/links/lecture.ts'
import { encodeStudentsLink } from '../../../sharing/links/link.ts'
import { addressAt, type StudentsAddress } from '../../../sharing/links/students-link.ts'
import type { Disclosure } from '../../../sharing/links/students-steps.ts'
import type { AppState } from '../../store/app-state.ts'
import { partHere } from '../../store/story/lecture-part.ts'
import { pageOnScreen } from '../lecture/outline-here.ts'
import { editedLessonHere } from './deck/deck-contents.ts'
import { LARGE_QR_MAX_LENGTH } from './qr-code.tsx'
import { forStudents, isPrivatePage, linkOnScreen, withoutLecture } from './students-work.ts'

/** An export turns the pages of the students' copy, so it has only those notes that the teacher has chosen to give. */
const AS_WALKED: Disclosure = { hasNotes: true }

function linkWith(
  state: AppState,
  lecture: OwnLecture | null,
  disclosure: Disclosure,
): StudentsAddress {
  // Only the lecture knows which own steps are skipped, so it is left out last.
  const own = linkOnScreen({ ...state, lecture: lecture ?? state.lecture })
  const link = own && forStudents(own, disclosure)
  return encodeStudentsLink(lecture ? link : link && withoutLecture(link))
}

/** Opens what is on screen, in its lesson as the lecturer has trimmed and reworded it. `site` is the site's address. */
export function addressInLesson(
  site: string,
  state: AppState,
  disclosure = AS_WALKED,
): StudentsAddress {
  const [lessons = [], here] = [editedLessonHere(state)?.lessons, partHere(state)]
  const index = here ? lessons.indexOf(here) : -1
  return addressAt(
    site,
    linkWith(state, index < 0 ? null : { title: '', lessons, index }, disclosure),
  )
}

/** The same, unless that is too long for a QR code. It then opens a lecture of this one page, with the lecturer's words, if students get that page. */
export function addressOfPage(
  site: string,
  state: AppState,
  disclosure = AS_WALKED,
): StudentsAddress {
  const whole = addressInLesson(site, state, disclosure)
  const [part, from] = [partHere(state), pageOnScreen(state)]
  if (whole.length <= LARGE_QR_MAX_LENGTH || !part || !from || !editedLessonHere(state))
    return whole
  if (isPrivatePage(state)) return whole
  const pages = [...(state.document?.story ?? []).map(({ id }) => id), TAKEAWAY]
  const before = pages[pages.indexOf(from) + 1]
  const words = (part.words ?? []).filter(({ page }) => page === from)
  const page = { title: part.title, link: part.link, from, ...(before && { before }), words }
  return addressAt(site, linkWith(state, { title: '', lessons: [page], index: 0 }, disclosure))
}
