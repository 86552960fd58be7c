/** The systems' descriptions for the Lesson view, each loaded for the runs that need it. */

import type { LessonRun } from '../../analysis/lesson/description.ts'
import { isTriggered } from '../../analysis/lesson/records.ts'
import { LESSONS } from './generated/lessons.ts'

/** If several apply, later ones take precedence. */
export function lessonsFor(run: LessonRun): (typeof LESSONS)[number][] {
  return LESSONS.filter((trigger) => isTriggered(run, trigger))
}
