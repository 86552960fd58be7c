/** Lesson parts that the file systems share. */

import type { EntityId, Lesson, Packet, RecordIndex, Tone } from '../../../analysis/api.ts'
import { NONE } from '../../../analysis/api.ts'
import { countBelow } from '../../../base/search.ts'
import { Kind } from '../../../simulation/trace/kinds.ts'

const SHORTEST_BAR_NS = 1e6

/** A transfer is drawn as its request and reply, without the packets in between. */
export const isTransferDetail = ({ type }: Packet): boolean =>
  !['SEND', 'REPLY', 'NACK'].includes(type)

/** The disk writes that flush a dirty block, which a reader would otherwise take for the write just requested. */
function flushesOf(lesson: Lesson): ReadonlySet<RecordIndex> {
  const flushes = new Set<RecordIndex>()
  const last = new Map<string, RecordIndex>()
  for (const { type, host, index } of lesson.records('diskOpen', 'blockClean'))
    if (type === 'diskOpen') last.set(host, index)
    else flushes.add(last.get(host) ?? index)
  return flushes
}

/** The records that open and close a processor's bursts. A long run has millions, so they are not read here. */
export const burstsOf = ({ trace }: Lesson, processor: EntityId): RecordIndex[] =>
  trace
    .recordsOf(processor)
    .filter((at) => trace.kind(at) === Kind.burstOpen || trace.kind(at) === Kind.burstClose)

interface Processing {
  readonly label: string
  readonly tone: Tone
  /** Bursts less than this apart form one bar. */
  readonly gapNs: number
  /** Leaves out the time spent on receiving a request, which precedes the end of its arrow. */
  readonly fromReceipt?: boolean
}

/** Draws the time that each file server's processor is busy. */
export function describeProcessing(
  lesson: Lesson,
  { label, tone, gapNs, fromReceipt }: Processing,
): void {
  const { trace } = lesson
  const receipts = fromReceipt ? lesson.records('received') : []
  for (const { entity: host, name, processor, role } of lesson.setup.hosts) {
    if (role !== 'file-server') continue
    const own = burstsOf(lesson, processor)
    const received = receipts.flatMap(({ index, receiver }) =>
      trace.parentOf(receiver) === host ? index : [],
    )
    let first = own[0]
    own.forEach((record, i) => {
      const next = own[i + 1]
      const goesOn = next !== undefined && trace.time(next) - trace.time(record) < gapNs
      if (first === undefined || trace.kind(record) === Kind.burstOpen || goesOn) return
      const receipt = received[countBelow(received, first + 1)] ?? NONE
      const begin = receipt < record ? receipt : first
      if (trace.time(record) - trace.time(begin) >= SHORTEST_BAR_NS)
        lesson.span(begin, record, name, label, { tone })
      first = next
    })
  }
}

/** Gives each disk a lane with its accesses from record `from` on. `readers` names the clients of some reads. */
export function describeDisks(
  lesson: Lesson,
  from: number,
  readers?: ReadonlyMap<RecordIndex, string>,
): void {
  const disks = new Set<EntityId>()
  const flushes = flushesOf(lesson)
  const prefetched = new Map<string, number>()
  const rebooted = new Map<string, number>()
  for (const record of lesson.records('diskOpen', 'fetchedAhead', 'reboot', 'mapRead')) {
    const { entity, host, index } = record
    if (record.type === 'fetchedAhead') prefetched.set(host, record.block)
    else if (record.type === 'reboot') rebooted.set(host, index)
    else if (record.type === 'mapRead') {
      const since = rebooted.get(host)
      if (since !== undefined) lesson.span(since + 1, record, `${host}/disk`, 'recovery')
      rebooted.delete(host)
    } else if (index >= from && !rebooted.has(host)) {
      const isAhead = prefetched.get(host) === record.block && prefetched.delete(host)
      const write = flushes.has(index) ? 'flush older block' : 'disk write'
      const reader = readers?.get(index)
      const own = isAhead ? 'read-ahead' : 'disk read'
      const read = reader ? `${isAhead ? 'ahead' : 'read'} for ${reader}` : own
      disks.add(entity)
      lesson.span(
        record,
        lesson.trace.closeOf(index),
        entity,
        record.access === 'write' ? write : read,
        { tone: isAhead ? 'group' : 'strong', ...(reader && { alias: `read for ${reader}` }) },
      )
    }
  }
  // The first machine's disk goes above it, so that no arrow crosses the disk's lane.
  const first = lesson.setup.hosts[0]?.disks?.[0]?.entity
  for (const disk of disks) lesson.node(disk, disk === first ? { order: -1 } : {})
}
