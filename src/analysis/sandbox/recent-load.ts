/** How busy the pool, the file servers' disks and the cable have been. */
import { sum } from '../../base/arithmetic.ts'
import { NS_PER_SECOND } from '../../base/time-units.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { type EntityId, NONE } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import type { LessonModel } from '../lesson/model.ts'
import { RECENT_NS } from '../timeline/frames.ts'
import { runTracks } from '../timeline/run-tracks.ts'
import { coverageOf, type TimeRange } from '../timeline/track.ts'

/** A processor or a disk does one thing at a time, so only its last earlier span can reach into the range. */
function busyNs(trace: Trace, device: EntityId, { from, to }: TimeRange): number {
  const isOpen = (at: number): boolean =>
    trace.kind(at) === Kind.burstOpen || trace.kind(at) === Kind.diskOpen
  const first = trace.firstAt(from)
  const earlier = trace.recordsOf(device, 0, first).findLast(isOpen) ?? []
  const opens = [earlier, trace.recordsOf(device, first, trace.firstAt(to)).filter(isOpen)].flat()
  return sum(
    opens.map((open) => {
      const close = trace.closeOf(open)
      const end = close === NONE ? to : Math.min(to, trace.time(close))
      return Math.max(0, end - Math.max(from, trace.time(open)))
    }),
  )
}

/** It covers the time before a whole second, and is empty during the first. */
export function loadSentence(model: LessonModel, second: number): string {
  const { trace, setup } = model
  const to = second * NS_PER_SECOND
  const from = Math.max(0, to - RECENT_NS)
  const [cable] = runTracks(model).networks
  if (to === from || !cable) return ''
  const percent = (ns: number): string => `${Math.round((100 * ns) / (to - from))}\u00a0%`
  const mean = (devices: readonly EntityId[]): string =>
    percent(sum(devices.map((each) => busyNs(trace, each, { from, to }))) / (devices.length || 1))
  const withRole = (role: string): typeof setup.hosts =>
    setup.hosts.filter((each) => each.role === role)
  const pool = withRole('pool').map(({ processor }) => processor)
  const disks = withRole('file-server').flatMap(({ disks = [] }) => disks.map((it) => it.entity))
  const sent = coverageOf(trace, cable.spans)
  return `Busy in the last ${(to - from) / NS_PER_SECOND}\u00a0s: pool ${mean(pool)}, disks ${mean(disks)}, cable ${percent(sent(to) - sent(from))}.`
}
