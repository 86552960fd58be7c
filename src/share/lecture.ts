/**
 * A teacher's own lecture: a list of parts, each a link and what the teacher has changed in it. A link to one of its
 * pages carries the whole list. Links, files and browsers store it, so fields are only added.
 */
import * as v from 'valibot'
import { LIMITS } from '../document/limits.ts'
import { TEXT_MAX } from '../document/loading/plain.ts'
import { kebab, list, objectOf, text, wholeNumber } from '../document/schema/base-schemas.ts'

export const PARTS_MAX = 60

const PIECES_MAX = 8
export const PART_LINK_MAX = PIECES_MAX * TEXT_MAX

/** Pages are named by the ids of their steps, so a page that the library adds later appears in its place. */
export const partFields = {
  title: text(80),
  /** The first page, unless that is the lesson's. Moving a page divides its lesson into several parts. */
  from: v.exactOptional(kebab),
  /** The page at which another part takes over. */
  before: v.exactOptional(kebab),
  skips: v.exactOptional(list(kebab, LIMITS.storySteps + 1)),
  /** All its pages are skipped, so Next passes it without loading its lesson. */
  isSkipped: v.exactOptional(v.literal(true, 'must be true')),
}

/** `link` is in pieces, because no single text in a link may be as long as a link. */
const part = objectOf({ ...partFields, link: list(text(TEXT_MAX), PIECES_MAX, 1) })

export const lectureContents = {
  /** Its name in its author's browser. A shared link has none, and so opens without the editing controls. */
  id: v.exactOptional(kebab),
  title: text(80, 0),
  /** The parts. */
  lessons: list(part, PARTS_MAX),
}
/** `index` is the part on screen, from 0. */
export const lecture = objectOf({ ...lectureContents, index: wholeNumber(0, PARTS_MAX - 1) })

export type OwnLecture = v.InferOutput<typeof lecture>
export type LectureContents = Omit<OwnLecture, 'index'>
export type LecturePart = v.InferOutput<typeof part>

export function lecturePart(title: string, link: string): LecturePart {
  return { title, link: link.match(new RegExp(`.{1,${TEXT_MAX}}`, 'g')) ?? [] }
}
