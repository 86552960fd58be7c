/**
 * A teacher's own lecture: a list of parts, each a link and what the teacher has changed in it. A link to one of its
 * pages carries the whole list. Links, files and browsers store it, so fields are only added.
 */

import * as v from 'valibot'
import { FORMAT } from '../../scenario/document/format.ts'
import { LIMITS } from '../../scenario/document/limits.ts'
import { TEXT_MAX } from '../../scenario/document/loading/plain.ts'
import { CHOICES_MAX, TEXT_LIMITS } from '../../scenario/document/schema/annotation-schema.ts'
import {
  kebab,
  list,
  objectOf,
  text,
  wholeNumber,
} from '../../scenario/document/schema/base-schemas.ts'

export const PARTS_MAX = 60
/** An upgrade may divide a lecture that was full already, which must still open. */
export const STORED_PARTS_MAX = 2 * PARTS_MAX

const PIECES_MAX = 8
export const PART_LINK_MAX = PIECES_MAX * TEXT_MAX

const optionalText = (max: number) => v.exactOptional(text(max, 0))

/** It is stored while it is being typed, so it may be incomplete. */
const question = objectOf({
  text: text(TEXT_LIMITS.sentence, 0),
  choices: list(
    objectOf({ text: text(TEXT_LIMITS.choice, 0), feedback: optionalText(TEXT_LIMITS.sentence) }),
    CHOICES_MAX,
    2,
  ),
  /** The index of the correct choice. */
  correct: v.exactOptional(wholeNumber(0, CHOICES_MAX - 1)),
  because: text(TEXT_LIMITS.prose, 0),
})

/** What a lecturer has written on a page. A field that is absent is the library's. */
const pageWords = objectOf({
  page: kebab,
  title: optionalText(TEXT_LIMITS.title),
  /** The caption: the text before its first tie, and then one passage for each tie. */
  passages: v.exactOptional(list(text(TEXT_MAX, 0), LIMITS.ties + 1, 1)),
  note: optionalText(TEXT_LIMITS.note),
  /** It takes the place of any question of the library's. */
  question: v.exactOptional(question),
  /** Of the library's page when these were written. */
  checksum: v.exactOptional(text(6)),
})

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
  words: v.exactOptional(list(pageWords, 2 * LIMITS.storySteps)),
  /** The `FORMAT` in whose order the part names its pages, if the library has reordered its lesson. See sharing/upgrade/former-order.ts. */
  format: v.exactOptional(wholeNumber(2, FORMAT)),
  /** The note of a part that is one page, such as a Sandbox. */
  note: v.exactOptional(text(TEXT_LIMITS.note)),
}

/** `link` is in pieces, because no single text in a link may be as long as a link. */
const part = objectOf({ ...partFields, link: list(text(TEXT_MAX), PIECES_MAX, 1) })

export const lectureContents = {
  /** Its name in its author's browser. A shared link has none, and so opens without the editing controls. */
  id: v.exactOptional(kebab),
  title: text(80, 0),
  /** The parts. */
  lessons: list(part, STORED_PARTS_MAX),
}

export const fileFields = {
  /** The file has the students' copy, which opens for reading and is not stored. */
  isForStudents: v.exactOptional(v.literal(true, 'must be true')),
}

/** `index` is the part on screen, from 0. */
export const lecture = objectOf({ ...lectureContents, index: wholeNumber(0, STORED_PARTS_MAX - 1) })

export type OwnLecture = v.InferOutput<typeof lecture>
export type LectureContents = Omit<OwnLecture, 'index'>
export type PageWords = v.InferOutput<typeof pageWords>
export type LecturePart = v.InferOutput<typeof part>

export function lecturePart(title: string, link: string): LecturePart {
  return { title, link: link.match(new RegExp(`.{1,${TEXT_MAX}}`, 'g')) ?? [] }
}
