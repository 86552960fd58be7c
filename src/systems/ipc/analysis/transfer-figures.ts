/** The figures of a transfer: the receiver's memory, and the stages that each packet passes. */
import type { Chip, EntityId, GanttBar, Lesson, MessageStyle } from '../../../analysis/api.ts'
import { brief, hostName, labelOf, NONE } from '../../../analysis/api.ts'

export const PACKET_BYTES = 1024
const MOST_BARS = 120

export function addMemoryFigure(lesson: Lesson): void {
  const [grant] = lesson.records('granted')
  if (!grant) return
  const addresses = new Map(lesson.records('carried').map((each) => [each.entity, each.address]))
  const placed = lesson.records('placed').map(({ index, entity }) => ({
    index,
    cell: Math.floor(((addresses.get(entity) ?? 0) - grant.start) / PACKET_BYTES),
  }))
  const length = Math.ceil(grant.bytes / PACKET_BYTES)
  lesson.figure('memory', (now) => {
    const filled = new Set(now.past(placed).map(({ cell }) => cell))
    const highest = Math.max(...filled)
    const cells = Array.from({ length }, (_, i): Chip => {
      const number = length > 64 ? '' : String(i + 1)
      if (filled.has(i)) return { text: number, tone: 'request' }
      return i < highest ? { text: '?', tone: 'loss' } : ''
    })
    const next = cells.findIndex((_, i) => !filled.has(i))
    return {
      type: 'slots',
      title: `${grant.host}’s memory: ${filled.size} of ${length} KB`,
      wrap: length <= 8 ? length : Math.ceil(Math.sqrt(length * 0.55)),
      rows: [
        {
          cells,
          pointers: length <= 8 && next >= 0 ? [{ at: next, label: `expects #${next + 1}` }] : [],
        },
      ],
    }
  })
}

export function addSegmentFigure(lesson: Lesson): void {
  const grants = lesson.records('granted')
  const changes = lesson.records('received', 'replied', 'sendClose')
  const writes = lesson.records('segmentWritten')
  lesson.figure('segment', (now) => {
    const [grant] = now.past(grants, 1)
    if (!grant) return { type: 'slots', title: 'No segment has been granted', rows: [] }
    const { host, start, bytes, rights, entity } = grant
    const written = now.past(writes)
    const isInside = (write: (typeof writes)[number]): boolean =>
      write.start >= start && write.start + write.bytes <= start + bytes
    const isFull =
      rights === 'read' || written.some((each) => each.entity === entity && isInside(each))
    const [change] = now.past(changes, 1)
    const isOpen = change?.entity !== entity || change.type === 'received'
    const server = lesson.setup.hosts.find(({ name }) => name !== host)?.name
    const label = `${server} may ${rights === 'read' ? 'read' : 'write'}`
    const other: Chip = written.every(isInside)
      ? { text: 'other data', tone: 'muted' }
      : { text: 'overwritten', tone: 'loss' }
    return {
      type: 'slots',
      title: `${host}’s memory`,
      rows: [
        {
          cells: [isFull ? { text: 'page', tone: 'request' } : 'empty buffer'],
          outlines: [
            {
              from: 0,
              to: 0,
              label: isOpen ? `segment: ${label}` : 'segment: access ended',
              tone: isOpen ? 'request' : 'muted',
            },
          ],
        },
        { cells: [other] },
      ],
    }
  })
}

export function addStagesFigure(lesson: Lesson, styles: ReadonlyMap<EntityId, MessageStyle>): void {
  const { trace } = lesson
  const bars: (GanttBar & { readonly index: number; readonly row: string })[] = []
  const numberOf = (frame: EntityId): string | undefined => styles.get(frame)?.value?.slice(1)
  const add = (row: string, index: number, frame: EntityId): void => {
    const [style, end] = [styles.get(frame), trace.closeOf(index)]
    if (!style || end === NONE) return
    const number = numberOf(frame)
    const [from, to] = [trace.time(index), trace.time(end)]
    const tone = number ? 'request' : 'reply'
    bars.push({
      index,
      row,
      from,
      to,
      label: number ?? '',
      name: style.label ?? labelOf(style),
      tone,
    })
  }
  // A copy belongs to the next packet that leaves or enters its machine.
  const senders = new Map(lesson.packets.map(({ entity, from }) => [entity, from]))
  const collided = new Set(lesson.records('collision').map(({ entity }) => entity))
  const copies = new Map<string, number>()
  for (const record of lesson.records('burstOpen', 'packetOut', 'packetIn', 'transmitOpen')) {
    const { type, index, entity, host } = record
    if (collided.has(entity)) continue
    if (type === 'transmitOpen') add('Network', index, trace.parentOf(entity))
    else if (type === 'burstOpen') copies.set(`${host} ${record.stage}`, index)
    else {
      const at = hostName(
        trace,
        type === 'packetIn' ? record.receiver : (senders.get(entity) ?? entity),
      )
      const copy = copies.get(`${at} ${type === 'packetOut' ? 'to' : 'from'} interface`)
      if (copy !== undefined) add(`${at} copies`, copy, entity)
    }
  }
  const drops = new Set<string>()
  for (const { index, time, entity, receiver } of lesson.records('overrun')) {
    const row = `${hostName(trace, receiver)} drops`
    const label = numberOf(entity) ?? styles.get(entity)?.name ?? ''
    drops.add(row)
    bars.push({ index, row, from: time, to: time, label, tone: 'loss' })
  }
  bars.sort((a, b) => a.index - b.index)
  const rows = lesson.setup.hosts.map(({ name }) => `${name} copies`).reverse()
  const origin = lesson.records('sendOpen')[0]?.time ?? 0
  lesson.figure('stages', (now) => {
    const shown = now.past(bars, MOST_BARS)
    return {
      type: 'gantt',
      title: `Data packets (wide) and ACKs (narrow), after ${brief(Math.max(0, now.time - origin) / 1e6)} ms`,
      origin,
      from: shown.length < MOST_BARS ? Math.min(origin, now.time) : (shown[0]?.from ?? 0),
      to: now.until,
      rows: rows
        .toSpliced(1, 0, 'Network')
        .concat([...drops])
        .map((label) => ({ label, bars: shown.filter(({ row }) => row === label) })),
    }
  })
}
