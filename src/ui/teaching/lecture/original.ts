/** Finds the stored lecture of which a link, such as a bookmark, holds the students' copy. */
import type { LectureContents } from '../../../sharing/links/lecture.ts'
import type { AppState } from '../../store/app-state.ts'
import { studentsLecture } from '../share/students-work.ts'
import { LECTURES, storedLectures } from './stored-lecture.ts'

export const OPEN_ORIGINAL = 'Open your lecture'

/** The lecture may have been edited since, so its title is the last resort. */
export function originalLecture({
  lecture,
}: Pick<AppState, 'lecture'>): LectureContents | undefined {
  if (!lecture || lecture.id !== undefined) return undefined
  const all = storedLectures()
  return (
    all.find((each) => LECTURES.isSame(lecture, studentsLecture(each, { hasNotes: false }))) ??
    LECTURES.latestOf(lecture) ??
    all.find(({ title }) => title !== '' && title === lecture.title)
  )
}
