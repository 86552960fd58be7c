/** A teacher's own lecture: links to lessons, in order. A link to one of its lessons carries the whole list. */
import type { InferOutput } from 'valibot'
import { TEXT_MAX } from '../document/loading/plain.ts'
import { list, objectOf, text, wholeNumber } from '../document/schema/base-schemas.ts'

export const LESSONS_MAX = 24

const PIECES_MAX = 8
export const LESSON_LINK_MAX = PIECES_MAX * TEXT_MAX

/** `link` is in pieces, because no single text in a link may be as long as a link. */
const lesson = objectOf({ title: text(80), link: list(text(TEXT_MAX), PIECES_MAX, 1) })

export const lectureContents = { title: text(80, 0), lessons: list(lesson, LESSONS_MAX) }
/** `index` is the lesson on screen, from 0. */
export const lecture = objectOf({ ...lectureContents, index: wholeNumber(0, LESSONS_MAX - 1) })

export type OwnLecture = InferOutput<typeof lecture>
export type LectureContents = Omit<OwnLecture, 'index'>
export type LectureLesson = InferOutput<typeof lesson>

export function lectureLesson(title: string, link: string): LectureLesson {
  return { title, link: link.match(new RegExp(`.{1,${TEXT_MAX}}`, 'g')) ?? [] }
}
