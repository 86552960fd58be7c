/** Marks the timers of a protocol that a scenario's lines fire. Unmarked, they would seem to have expired by themselves. */

import { Kind } from '../../simulation/trace/kinds.ts'
import { NONE } from '../../simulation/trace/record.ts'
import type { Item, LessonModel } from './model.ts'
import { indexesOf } from './records.ts'

export function forcedTimeouts({ trace, cards }: LessonModel): Item[] {
  return indexesOf(trace, 'handlerRan').flatMap((at): Item[] => {
    const [cause, entity] = [trace.cause(at), trace.entity(at)]
    const isForced =
      cause !== NONE &&
      trace.kind(cause) === Kind.intervention &&
      trace.field(cause, 'intervention', 'action') === 'fire'
    const node = isForced && cards.find(({ host }) => host === entity)
    const label = 'forced timeout'
    return node
      ? [{ type: 'mark', at, end: at, node, label, tone: 'timer', entity, arrivals: [] }]
      : []
  })
}
