/** The links of a slide, a handout and the projected code. A whole lecture would make them too long, so they hold only a piece. */
import { TAKEAWAY } from '../../document/story/pictures.ts'
import type { OwnLecture } from '../../share/lecture.ts'
import { pageOnScreen } from '../lecture/outline-here.ts'
import type { AppState } from '../store/app-state.ts'
import { linkOf } from '../store/links/link.ts'
import { partHere } from '../store/story/lecture-part.ts'
import { editedLessonHere } from './deck/deck-contents.ts'
import { forStudents } from './for-students.ts'
import { LARGE_QR_MAX_LENGTH } from './qr-code.tsx'

const linkWith = (state: AppState, lecture: OwnLecture | null): string =>
  linkOf({ ...forStudents(state), lecture })

/** Opens what is on screen, in its lesson as the lecturer has trimmed and reworded it. `site` is the site's address. */
export function addressInLesson(site: string, state: AppState): string {
  const [lessons = [], here] = [editedLessonHere(state)?.lessons, partHere(state)]
  const index = here ? lessons.indexOf(here) : -1
  return site + linkWith(state, index < 0 ? null : { title: '', lessons, index })
}

/** The same, unless that is too long for a QR code. It then opens a lecture of this one page, with the lecturer's words. */
export function addressOfPage(site: string, state: AppState): string {
  const whole = addressInLesson(site, state)
  const [part, from] = [partHere(state), pageOnScreen(state)]
  if (whole.length <= LARGE_QR_MAX_LENGTH || !part || !from || !editedLessonHere(state))
    return whole
  const pages = [...(state.document?.story ?? []).map(({ id }) => id), TAKEAWAY]
  const before = pages[pages.indexOf(from) + 1]
  const words = (part.words ?? []).filter(({ page }) => page === from)
  const page = { title: part.title, link: part.link, from, ...(before && { before }), words }
  return site + linkWith(state, { title: '', lessons: [page], index: 0 })
}
