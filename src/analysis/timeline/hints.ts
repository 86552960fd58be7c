/** What the hint above a session's Timeline may mention. Only the latest command counts, because the Timeline may have moved on from earlier ones. */
import { countBelow } from '../../base/search.ts'
import type { LessonModel } from '../lesson/model.ts'
import { indexesOf } from '../lesson/records.ts'
import { latest } from '../lesson/sorted.ts'

export function hasCollision({ sections, trace }: LessonModel, prefix: number): boolean {
  const since = latest(sections, prefix)?.at ?? prefix
  const collisions = indexesOf(trace, 'collision')
  return countBelow(collisions, since) < countBelow(collisions, prefix)
}

export function hasTransaction({ sections, unfolded }: LessonModel, prefix: number): boolean {
  const since = latest(sections, prefix)?.at ?? 0
  return unfolded.all.some(
    ({ at, end, node }) => at < prefix && end >= since && node.name === 'Transaction',
  )
}
