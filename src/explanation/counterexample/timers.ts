/** What a handler does to its timers. */
import { type Handler, timerOf } from '../../analysis/protocol/handlers.ts'
import { joinWithAnd } from '../../analysis/wording/describe-intervention.ts'
import { cached } from '../../base/cached.ts'
import { groupBy } from '../../base/group-by.ts'
import { pendingTimers, type TimerSpan } from '../../simulation/trace/timers.ts'
import type { Trace } from '../../simulation/trace/trace.ts'

/** The timer that has set a handler off. */
export const timerBehind = (trace: Trace, handler: Handler): TimerSpan | undefined =>
  pendingTimers(trace.notes?.timers, handler.node, handler.at).find(
    ({ name }) => name === timerOf(handler),
  )

const timersByStart = cached((trace: Trace) =>
  groupBy(trace.notes?.timers ?? [], ({ from }) => from),
)

export const timersSetBy = (trace: Trace, { at }: Handler): TimerSpan[] =>
  timersByStart(trace).get(at) ?? []

/** The timers that end in a handler, except the one that has set it off. */
export function timersEndedBy(trace: Trace, handler: Handler): TimerSpan[] {
  const own = timerBehind(trace, handler)
  return trace.notes?.timers?.filter((each) => each.to === handler.at && each !== own) ?? []
}

/** Such as `sets its **retry** timer`. Without timers, the list is empty. */
export function timerWords(
  verb: 'sets' | 'cancels' | 'delays',
  timers: readonly TimerSpan[],
): string[] {
  const names = [...new Set(timers.map(({ name }) => `**${name}**`))]
  if (names.length === 0) return []
  return [`${verb} its ${joinWithAnd(names)} ${timers.length > 1 ? 'timers' : 'timer'}`]
}
