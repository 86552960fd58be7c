import type { LectureContents } from '../../../sharing/links/lecture.ts'
import { encodeLink } from '../../../sharing/links/link.ts'
import { CARRIER } from '../../../sharing/links/payloads.ts'
import { startOfLecture } from '../../../sharing/links/students-copy.ts'

/** The link that opens a lecture at its first page, in the copy that it is given. Null if the link of that part is damaged. */
export function linkToStart({ title, lessons }: LectureContents): string | null {
  const start = startOfLecture(CARRIER, { title, lessons })
  return start && encodeLink(start)
}
