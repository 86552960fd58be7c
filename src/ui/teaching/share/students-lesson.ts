import { lecturePart } from '../../../sharing/links/lecture.ts'
import { encodeLink } from '../../../sharing/links/link.ts'
import type { Disclosure } from '../../../sharing/links/students-steps.ts'
import type { AppState, Opening } from '../../store/app-state.ts'
import { actionsOf, restAfterNs } from '../../store/modes/replay.ts'
import { stepsOfActions } from '../lecture/action-steps.ts'
import { rowsOfSteps } from '../lecture/new-steps.ts'
import { partOfRun, runsOfRows } from '../lecture/outline.ts'
import { lessonWithOwnPages } from './deck/deck-contents.ts'
import type { Figure } from './figure/fitted-figure.ts'
import { figureHere } from './figure-here.ts'
import { fromStart } from './from-start.ts'
import {
  forStudents,
  linkOnScreen,
  studentsLecture,
  studentsScenario,
  withoutLecture,
} from './students-work.ts'
import type { ExportedLecture } from './walk-lecture.ts'
import { openingOnScreen } from './walk-lesson.ts'

/** It ends where Next rests. Before the first action, the chart is empty, so the machines are drawn. */
function figureOfPage(own: AppState, ns: number): Promise<Figure> {
  const hasBegun = actionsOf(own).some(({ time }) => time <= ns)
  const cursor = { time: hasBegun ? restAfterNs(own, ns - 1) : ns, ordinal: -1 }
  return figureHere(own, { cursor, hasMachines: !hasBegun, title: '', isForSlide: true })
}

/** The lesson on screen as students get it: its parts if a lecture has changed it, or else its start. A teacher's challenge is one part. */
export async function studentsLesson(
  own: AppState,
  disclosure: Disclosure,
): Promise<ExportedLecture | Opening> {
  if (own.ownScenario && !own.lecture) {
    const rows = await rowsOfSteps(own, stepsOfActions(own))
    if (!rows[0]?.step) throw new Error(rows[0]?.problem)
    const lessons = runsOfRows(rows).map(partOfRun)
    const pages = studentsLecture({ title: rows[0].part.title, lessons }, disclosure)
    return own.ownScenario.resolved ? { ...pages, figureAt: (ns) => figureOfPage(own, ns) } : pages
  }
  const edited = lessonWithOwnPages(own)
  if (edited) return studentsLecture(edited, disclosure)
  const state = studentsScenario(own, disclosure)
  const link = linkOnScreen(own)
  if (!state.document || !link) throw new Error('No lesson is open.')
  if (state.annotation?.challenge && link.challenge !== undefined) {
    const start = withoutLecture(
      fromStart(forStudents(link, disclosure), state.document, undefined),
    )
    const { title } = state.document
    return studentsLecture({ title, lessons: [lecturePart(title, encodeLink(start))] }, disclosure)
  }
  return openingOnScreen(state, state.document)
}
