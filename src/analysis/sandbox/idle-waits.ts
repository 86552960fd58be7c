/** Finds where a sandbox's clock waits, so that no timer expires merely because the user is reading. */
import { NONE } from '../../simulation/trace/record.ts'
import type { LessonModel } from '../lesson/model.ts'
import { LONG_WAIT_NS } from '../lesson/waiting.ts'
import { machineName } from '../lesson/work.ts'
import { count, length } from '../wording/numbers.ts'
import { eventsLike, withMachine } from './named-events.ts'

export interface IdleTimer {
  readonly event: string
  readonly says: string
}

export interface IdleWait {
  /** Where the clock waits. */
  readonly fromNs: number
  readonly expiresNs: number
  readonly says: string
}

/** Events that are less than this share of a wait apart belong together. */
const CLOSE = 0.1

/** The start of the longest interval between these ascending times. */
function startOfSilence(times: readonly number[]): number {
  const gaps = times.map((time, i) => (times[i + 1] ?? time) - time)
  return times[gaps.indexOf(Math.max(...gaps))] as number
}

/** The waits after the user's last action, in order. `marksNs` are the instants at which something new happens. */
export function idleWaitsOf(
  model: LessonModel,
  timers: readonly IdleTimer[],
  marksNs: readonly number[],
  lastActionNs: number,
): IdleWait[] {
  const { trace } = model
  const expiries = timers
    .flatMap(({ event, says }) =>
      eventsLike(model, event).map(({ at, host }) => ({
        expiresNs: trace.time(at),
        says: withMachine(says, machineName(model, host)),
      })),
    )
    .sort((a, b) => a.expiresNs - b.expiresNs)
  const ends = model
    .work()
    .operations.flatMap(({ start, end, isShared }) =>
      isShared || end === NONE || start === end ? [] : trace.time(end),
    )
  const idleNs = Math.max(lastActionNs, ...ends)
  const waits: IdleWait[] = []
  for (const { expiresNs, says } of expiries.filter((each) => each.expiresNs > idleNs)) {
    const last = waits.at(-1)
    if (last && expiresNs - last.expiresNs < CLOSE * (last.expiresNs - last.fromNs)) continue
    const since = last?.expiresNs ?? idleNs
    const between = marksNs.filter((time) => since < time && time < expiresNs)
    const silentNs = startOfSilence([since, ...between, expiresNs])
    // The last acknowledgements may be repeats, and must not be left on their way.
    const soonNs = silentNs + CLOSE * Math.min(expiresNs - silentNs, LONG_WAIT_NS)
    const lastDrawn = model.events.findLast((at) => trace.time(at) <= soonNs) ?? 0
    waits.push({ fromNs: Math.max(silentNs, trace.time(lastDrawn)), expiresNs, says })
  }
  return waits
}

function roughly(ns: number): string {
  const minutes = Math.round(ns / 60e9)
  if (minutes < 2) return length(Number(ns.toPrecision(2)))
  return minutes % 60 === 0 ? count(minutes / 60, 'hour') : count(minutes, 'minute')
}

export const idleSentence = ({ says, expiresNs }: IdleWait, nowNs: number): string =>
  `${says} in ${roughly(expiresNs - nowNs)}.`
