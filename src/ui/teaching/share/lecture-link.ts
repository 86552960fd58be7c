import { encodeStudentsLink } from '../../../sharing/links/link.ts'
import { CARRIER } from '../../../sharing/links/payloads.ts'
import { startOfLecture } from '../../../sharing/links/students-copy.ts'
import type { StudentsAddress, StudentsLecture } from '../../../sharing/links/students-link.ts'

/** The link that opens a lecture at its first page. Null if the link of that part is damaged. */
export function linkToStart({ title, lessons }: StudentsLecture): StudentsAddress | null {
  const start = startOfLecture(CARRIER, { title, lessons })
  return start && encodeStudentsLink(start)
}
