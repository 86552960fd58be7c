/** Finds the crashes that end processes and their operations. */

import { NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Lesson, LessonRecord } from './description.ts'

/** The crash that has destroyed a process, so that a decision there is told with that fault. Otherwise the record itself. */
export function crashBehind(lesson: Lesson, death: LessonRecord<'processDestroyed'>): LessonRecord {
  if (death.reason !== 'crash') return death
  return lesson.records('crash').findLast(({ index }) => index < death.index) ?? death
}

/** The first crash of a machine between two records. */
export const crashAfter = (
  lesson: Lesson,
  host: string,
  from: RecordIndex,
  to: RecordIndex = NONE,
): LessonRecord<'crash'> | undefined =>
  lesson.records('crash').find((each) => each.host === host && each.index > from && each.index < to)
