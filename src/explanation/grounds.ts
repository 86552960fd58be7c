/** Finds the lines that give the reason for a headline, which stay in view when a long list is folded. */
import type { LessonModel } from '../analysis/lesson/model.ts'
import { decisionsAt } from '../analysis/lesson/work.ts'
import type { RecordIndex } from '../simulation/trace/record.ts'
import type { Operation } from '../simulation/trace/work.ts'
import type { Cause, Explanation } from './explanation.ts'

/** The records on which an operation rests, and those on which their decisions rest in turn. */
export function groundsOf(model: LessonModel, operation: Operation | undefined): RecordIndex[] {
  const grounds = new Set(operation?.restsOn)
  for (const record of grounds)
    for (const { restsOn } of decisionsAt(model, record))
      for (const each of restsOn) grounds.add(each)
  return [...grounds]
}

/** The lines on which the subject rests, or else the last two up to the headline's instant. */
export function reasonsAmong(
  lines: readonly Cause[],
  { grounds = [], witness, namesItsReason }: Explanation,
): Cause[] {
  if (namesItsReason) return []
  const named = lines.filter((line) =>
    [line, ...(line.repeats ?? [])].some(({ at }) => grounds.includes(at)),
  )
  return named.some(({ kind }) => kind === 'decision')
    ? named
    : lines.filter(({ at }) => at <= witness).slice(-2)
}
