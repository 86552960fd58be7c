/** A lecture as a file: what the browser stores, with each link in one piece. */

import { slugOf } from '../../../scenario/document/file-names.ts'
import { withoutFence } from '../../../scenario/document/loading/input-file.ts'
import { orRefused, Refusal, type Refused } from '../../../scenario/document/refusal.ts'
import { list, objectOf, oneOf, text } from '../../../scenario/document/schema/base-schemas.ts'
import { parseWithSchema } from '../../../scenario/document/schema/parse-with-schema.ts'
import {
  fileFields,
  type LectureContents,
  lectureContents,
  lecturePart,
  PART_LINK_MAX,
  partFields,
  STORED_PARTS_MAX,
} from '../../../sharing/links/lecture.ts'
import type { StudentsLecture } from '../../../sharing/links/students-link.ts'
import { withCurrentOrder } from '../../../sharing/upgrade/former-order.ts'
import { download } from '../../drawing/controls/download.ts'

const FORMAT = 'one-machine-lecture-1'
const schema = objectOf({
  format: oneOf([FORMAT]),
  ...fileFields,
  ...lectureContents,
  lessons: list(objectOf({ ...partFields, link: text(PART_LINK_MAX) }), STORED_PARTS_MAX),
})

export function lectureText({ id, title, lessons }: LectureContents, isForStudents?: true): string {
  const whole = lessons.map((lesson) => ({ ...lesson, link: lesson.link.join('') }))
  return JSON.stringify({ format: FORMAT, isForStudents, id, title, lessons: whole }, null, 2)
}

function saveText(stem: string, content: string): string {
  const name = `${stem}.lecture.json`
  download(name, new Blob([content], { type: 'application/json' }))
  return name
}

/** Saves the teacher's copy, and returns the file's name. */
export const saveLecture = (lecture: LectureContents): string =>
  saveText(slugOf(lecture.title), lectureText(lecture))

/** Returns the file's name, which tells it from the teacher's. */
export const saveStudentsLecture = (lecture: StudentsLecture): string =>
  saveText(`${slugOf(lecture.title)}-for-students`, lectureText(lecture, true))

function parseJson(content: string): unknown {
  try {
    return JSON.parse(withoutFence(content))
  } catch {
    throw new Refusal('', 'it is incomplete, or not JSON')
  }
}

export function readLecture(
  content: string,
):
  | { readonly ok: true; readonly lecture: LectureContents; readonly isForStudents: boolean }
  | Refused {
  return orRefused(() => {
    const json = parseJson(content)
    if (!content.includes('one-machine-lecture')) throw new Refusal('', 'it is not a lecture file')
    const { format: _, isForStudents = false, lessons, ...named } = parseWithSchema(schema, json)
    const pieces = lessons.map((lesson) => ({
      ...lesson,
      ...lecturePart(lesson.title, lesson.link),
    }))
    return {
      ok: true,
      isForStudents,
      lecture: withCurrentOrder(
        parseWithSchema(objectOf(lectureContents), { ...named, lessons: pieces }),
      ),
    } as const
  })
}
