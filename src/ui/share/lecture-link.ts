import type { LectureContents } from '../../share/lecture.ts'
import { atFirstPart, linkOfPart } from '../../share/lecture-pages.ts'
import { decodeLink, encodeLink } from '../../share/link.ts'

/** The link that opens a teacher's lecture at its first page. Null if the link of that part is damaged. */
export function linkToStart({ title, lessons }: LectureContents): string | null {
  const lecture = atFirstPart({ title, lessons })
  const part = lessons[lecture.index]
  const read = part && decodeLink(linkOfPart(part))
  return read?.ok ? encodeLink({ ...read.state, lecture }) : null
}
