/** What the hint above a session's Timeline may mention. Only the latest command counts, because the Timeline may have moved on from earlier ones. */
import { cached } from '../../base/cached.ts'
import { countBelow } from '../../base/search.ts'
import type { Trace } from '../../trace/trace.ts'
import type { LessonModel } from '../lesson/model.ts'
import { recordsOf } from '../lesson/records.ts'
import { latest } from '../lesson/sorted.ts'

const collisionsOf = cached((trace: Trace): number[] =>
  recordsOf(trace, ['collision']).map(({ index }) => index),
)

export function hasCollision({ sections, trace }: LessonModel, prefix: number): boolean {
  const since = latest(sections, prefix)?.at ?? prefix
  return countBelow(collisionsOf(trace), since) < countBelow(collisionsOf(trace), prefix)
}

export function hasTransaction({ sections, unfolded }: LessonModel, prefix: number): boolean {
  const since = latest(sections, prefix)?.at ?? 0
  return unfolded.all.some(
    ({ at, end, node }) => at < prefix && end >= since && node.name === 'Transaction',
  )
}
