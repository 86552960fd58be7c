/** Page access and bulk transfer in the Lesson view: granted segments and numbered data packets. */
import {
  type EntityId,
  isRunByHand,
  type Lesson,
  type LessonRecord,
  labelOf,
  type MessageStyle,
} from '../../../analysis/api.ts'
import { describeCallState } from './call-state.ts'
import { describeWork } from './call-work.ts'
import { describeCalls } from './calls.ts'
import { addTimingFigures } from './timing-figures.ts'
import {
  addMemoryFigure,
  addSegmentFigure,
  addStagesFigure,
  PACKET_BYTES,
} from './transfer-figures.ts'
import { describeLoadState, describePageState } from './transfer-state.ts'
import { describeUserPages } from './user-pages.ts'
import { addWindowFigure } from './window-figure.ts'

const CLIENTS = ['page-client', 'program-loader']
const KEPT = ['keeps', 'reply'] as const
const DISCARDED = ['discards', 'loss'] as const

interface Transfer {
  readonly start: number
  readonly received: Set<number>
  firstMissing: number
  highestArrived: number
  /** The packets since the last acknowledgement that arrived after a gap. */
  readonly afterGap: LessonRecord<'packetIn'>[]
}

function describeSegments(lesson: Lesson): void {
  const clients = new Set(lesson.processes(...CLIENTS))
  for (const client of clients) lesson.row(0, client, 'Segment', [])
  for (const record of lesson.records('granted', 'sendClose')) {
    if (!clients.has(lesson.trace.parentOf(record.entity))) continue
    if (record.type === 'granted') {
      const { bytes, rights } = record
      const size = bytes % 1024 === 0 ? `${bytes / 1024} KB` : `${bytes} bytes`
      const access = rights === 'write' || rights === 'both' ? 'writable' : 'readable'
      lesson.row(record, record.entity, 'Segment', [`${size}, ${access}`])
    } else lesson.row(record, record.entity, 'Segment', [{ text: 'access ended', tone: 'muted' }])
  }
  const move =
    lesson.setup.parameters?.direction === 'write' && !isRunByHand(lesson) ? 'transfer' : 'MoveTo'
  for (const record of lesson.records('moveRefused'))
    lesson.mark(record, record.entity, `${move} denied`, 'loss')
}

/** `6` or `6–8`, unless the numbers have a gap. */
function rangeOf(numbers: readonly number[]): string | undefined {
  const [low, high] = [Math.min(...numbers), Math.max(...numbers)]
  if (high - low + 1 > new Set(numbers).size) return undefined
  return low === high ? `${low}` : `${low}–${high}`
}

/** What a selective acknowledgement lists besides the first missing packet. */
function keptAfterGap({ received, firstMissing }: Transfer): string {
  const kept = [...received].filter((number) => number > firstMissing)
  return kept.length === 0 ? '' : `, has ${rangeOf(kept) ?? `${kept.length} more`}`
}

/** Shows the receiver's progress, and returns the labels of data packets and acknowledgements. */
function describeTransfers(lesson: Lesson): Map<EntityId, MessageStyle> {
  const { trace } = lesson
  const loaders = new Set(lesson.processes('program-loader'))
  const transfers = new Map<EntityId, Transfer>()
  const numbers = new Map<EntityId, number>()
  const acks = new Map<EntityId, number>()
  const styles = new Map<EntityId, MessageStyle>()
  // A sandbox has no caption to explain that the number is that of the missing packet.
  const needs = isRunByHand(lesson) ? ', needs' : ''
  const kept = new Set(lesson.records('placed').map(({ entity }) => entity))
  for (const record of lesson.records('carried', 'packetIn', 'placed', 'packetOut')) {
    const { type, entity, name } = record
    const exchange = trace.parentOf(entity)
    const transfer: Transfer = transfers.get(exchange) ?? {
      start: type === 'carried' ? record.address : 0,
      received: new Set<number>(),
      firstMissing: 1,
      highestArrived: 0,
      afterGap: [],
    }
    if (type === 'carried' && name.startsWith('DATA')) {
      transfers.set(exchange, transfer)
      const number = Math.floor((record.address - transfer.start) / PACKET_BYTES) + 1
      numbers.set(entity, number)
      styles.set(entity, { name: 'DATA', value: `#${number}`, label: `#${number}`, train: 'DATA' })
    } else if (type === 'packetIn') {
      const number = numbers.get(entity) ?? 0
      transfer.highestArrived = Math.max(transfer.highestArrived, number)
      if (number > transfer.firstMissing) transfer.afterGap.push(record)
    } else if (type === 'placed') {
      transfer.received.add(numbers.get(entity) ?? 0)
      while (transfer.received.has(transfer.firstMissing)) transfer.firstMissing++
      if (loaders.has(trace.parentOf(exchange)))
        lesson.row(record, exchange, 'Packets received', [String(transfer.received.size)])
    } else if (type === 'packetOut' && record.packetType === 'MOVE-ACK') {
      const late = transfer.afterGap.splice(0)
      const last = late.at(-1)
      if (last) {
        const [verb, tone] = late.some((each) => kept.has(each.entity)) ? KEPT : DISCARDED
        const which = rangeOf(late.map((each) => numbers.get(each.entity) ?? 0))
        lesson.mark(last, last.receiver, `${verb} ${which ?? `${late.length} packets`}`, tone)
      }
      acks.set(entity, transfer.firstMissing - 1)
      const hasGap = transfer.highestArrived >= transfer.firstMissing
      styles.set(entity, {
        name: 'ACK',
        note: hasGap ? `${needs} ${transfer.firstMissing}${keptAfterGap(transfer)}` : '',
        dashed: false,
      })
    }
  }
  addWindowFigure(lesson, numbers, acks)
  if (loaders.size > 0) describeLoadState(lesson, numbers, acks)
  return styles
}

/** The data packets that a server addresses to memory beyond the segment that it may write. */
function strayPackets(lesson: Lesson): Set<EntityId> {
  const grants = new Map(lesson.records('granted').map((each) => [each.entity, each]))
  const stray = lesson.records('carried').filter(({ entity, address }) => {
    const grant = grants.get(lesson.trace.parentOf(entity))
    return grant?.rights === 'write' && address >= grant.start + grant.bytes
  })
  return new Set(stray.map(({ entity }) => entity))
}

export function describeLesson(lesson: Lesson): void {
  describeSegments(lesson)
  describeCalls(lesson, 'page-client', 'page-server')
  describeCalls(lesson, 'program-loader', 'program-server')
  lesson.work((work) => describeWork(lesson, work, ...CLIENTS))
  describeCallState(lesson, 'page-client', 'page-server')
  if (isRunByHand(lesson)) describeUserPages(lesson)
  else describePageState(lesson)
  addTimingFigures(lesson)
  const styles = describeTransfers(lesson)
  addMemoryFigure(lesson)
  addSegmentFigure(lesson)
  addStagesFigure(lesson, styles)
  const withData = new Set(
    lesson
      .records('carried')
      .filter(({ bytes }) => bytes > 0)
      .map(({ entity }) => entity),
  )
  const stray = strayPackets(lesson)
  const load = Number(lesson.setup.parameters?.pageBytes) > PACKET_BYTES ? '1 KB' : 'page'
  lesson.nameMessages(({ program, entity, type, code, isRetransmission }) => {
    if (!CLIENTS.includes(program)) return undefined
    if (program === 'page-client' && type === 'DATA') {
      if (stray.has(entity))
        return { name: type, note: ', wrong address', alias: 'DATA', train: 'DATA' }
      if (!isRunByHand(lesson)) return { name: 'DATA', train: 'DATA' }
      // A sandbox would fold a packet that looks like an earlier one, although the user wants to see which are resent.
      const data = { name: type, value: styles.get(entity)?.value }
      return { ...data, train: isRetransmission ? `resent ${labelOf(data)}` : labelOf(data) }
    }
    if (type === 'MOVE-FROM') return { name: type, tone: 'request' }
    if (type !== 'SEND' && type !== 'REPLY') return styles.get(entity)
    const name = code === 'ok' ? 'REPLY' : code.replace(/^(read|write|load) .*/, '$1').toUpperCase()
    return { name, note: withData.has(entity) ? ` + ${load}` : '' }
  })
}
