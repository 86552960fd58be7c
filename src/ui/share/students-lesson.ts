import type { LectureContents } from '../../share/lecture.ts'
import type { Edition } from '../../share/students-steps.ts'
import type { AppState, Opening } from '../store/app-state.ts'
import { lessonWithOwnPages } from './deck/deck-contents.ts'
import { studentsLecture, studentsScenario } from './students-work.ts'
import { openingOnScreen } from './walk-lesson.ts'

/** The lesson on screen as students get it: its parts if a lecture has changed it, and otherwise its start. */
export function studentsLesson(own: AppState, edition: Edition): LectureContents | Opening {
  const edited = lessonWithOwnPages(own)
  if (edited) return studentsLecture(edited, edition)
  const state = studentsScenario(own, edition)
  if (!state.document) throw new Error('No lesson is open.')
  return openingOnScreen(state, state.document)
}
