/** The waits of a step: those that it names, and those that end in a timeout. Each is a bar on the waiting machine's lane. */
import { isReply } from '../../../../analysis/lesson/exchanges.ts'
import type { Item, LessonModel, LessonNode } from '../../../../analysis/lesson/model.ts'
import { foldRepeats } from '../../../../analysis/lesson/repeats.ts'
import { byRecord } from '../../../../analysis/lesson/sorted.ts'
import { shortTime } from '../../../../analysis/wording/numbers.ts'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import { findRecord } from '../../../../simulation/trace/matching.ts'
import { NONE } from '../../../../simulation/trace/record.ts'
import type { Range } from '../moment.ts'

/** The bar states the time from the record `since`, but only once it has ended. */
function barOf(
  { trace }: LessonModel,
  node: LessonNode,
  at: number,
  end: number,
  since = at,
): Item {
  const tone = 'pending'
  const stages = [
    { at: end, tone, text: `waited ${shortTime(trace.time(end) - trace.time(since))}` },
  ] as const
  const entity = node.host
  return { type: 'span', at, end, node, entity, label: 'waiting', tone, stages, arrivals: [] }
}

/** A lone message that is retried is drawn once in a bracket, like a round, and not as a burst. */
function inBracket(item: Item): Item {
  const { cycle, repeats } = item
  return repeats && !cycle ? { ...item, cycle: { rounds: repeats.map(({ at }) => at) } } : item
}

/** The retries during a wait are folded. A run that lacks one of its events has no bar. */
export function withNamedWaits(
  model: LessonModel,
  items: readonly Item[],
  { waits = [], first, prefix, continuesBelow }: Range,
): readonly Item[] {
  let drawn = items
  for (const { lane, from, to } of waits) {
    const node = model.lanes.find(({ name }) => name === lane)
    const [start, end] = [findRecord(model.trace, from), findRecord(model.trace, to)]
    if (!node || end === NONE || end <= start || start >= prefix || end < first) continue
    // The mark of the event that begins a wait stands before the bar, or it would seem to end the wait.
    const isDuring = ({ type, at }: Item): boolean =>
      (type === 'mark' ? start < at : start <= at) && at < end
    const retries = foldRepeats(drawn.filter(isDuring), { barriers: model.phases, fewest: 3 }).map(
      inBracket,
    )
    const whole = barOf(model, node, start, end)
    // Only the part in which a wait ends states its duration, or it would read as two waits.
    const bar = continuesBelow && end >= prefix ? { ...whole, stages: [] } : whole
    drawn = [...drawn.filter((item) => !isDuring(item)), bar, ...retries].sort(byRecord)
  }
  return drawn
}

/** Without its wait, a timeout would stand against the lost message, as if the sender had seen the loss. */
export function withWaitsForTimeouts(model: LessonModel, items: readonly Item[]): readonly Item[] {
  const { trace } = model
  const bars = items.flatMap(({ type, label, node, at: end }) => {
    if (type !== 'mark' || label !== 'timeout') return []
    const earlier = items.filter((item) => item.node === node && item.at < end)
    const request = earlier.findLast((item) => item.type === 'message' && !isReply(item))
    if (!request || earlier.some((item) => item.type === 'span' && item.end > request.at)) return []
    // A kernel's timer starts with the packet, but a program's deadline starts with its Send.
    const isDeadline = trace.kind(end) === Kind.gotReply && !request.dashed
    const send = isDeadline ? trace.recordsOf(trace.entity(end))[0] : undefined
    return barOf(model, node, request.at, end, send)
  })
  return [...bars, ...items].sort(byRecord)
}
