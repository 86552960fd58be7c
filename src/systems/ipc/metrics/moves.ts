/** Metrics of page access and bulk transfer. */

import { Sends } from '../../../metrics/sends.ts'
import type { FoldContext, Metric } from '../../../trace/fold.ts'
import type { EntityId } from '../../../trace/record.ts'
import { NS_PER_MS } from '../../../trace/time-units.ts'

interface Transfer {
  readonly beganNs: number
  access?: string
  bytes: number
  wireNs: number
  hasFailed?: boolean
}
type Totals = Record<'count' | 'ns' | 'bytes' | 'wireNs' | 'attemptedNs', number>

/** Totals over the Sends that got a reply and whose moves were answered; optionally only those granting `access`. */
function ofSuccesses(
  name: string,
  value: (totals: Totals) => number,
  access?: 'read' | 'write',
): Metric {
  return {
    name,
    start(context) {
      const open = new Map<EntityId, Transfer>()
      const totals = { count: 0, ns: 0, bytes: 0, wireNs: 0 }
      const sends = new Sends(context, {
        opened: (exchange, beganNs) => open.set(exchange, { beganNs, bytes: 0, wireNs: 0 }),
        closed: (exchange, time, result) => {
          const transfer = open.get(exchange)
          open.delete(exchange)
          if (!transfer || transfer.hasFailed || result !== 'replied') return
          if (access && transfer.access !== access) return
          totals.count++
          totals.ns += time - transfer.beganNs
          totals.bytes += transfer.bytes
          totals.wireNs += transfer.wireNs
        },
      })
      context.on('granted', ({ entity, rights }) => {
        const transfer = open.get(entity)
        if (transfer) transfer.access = rights
      })
      context.on('moveClose', ({ entity, result, bytes }) => {
        const transfer = open.get(context.parentOf(entity))
        if (!transfer) return
        transfer.bytes += bytes
        transfer.hasFailed ||= result === 'noAnswer'
      })
      const transmitting = new Map<EntityId, number>()
      context.on('transmitOpen', ({ entity, time }) => transmitting.set(entity, time))
      context.on('transmitClose', ({ entity, time }) => {
        const transfer = open.get(context.parentOf(context.parentOf(entity)))
        if (transfer) transfer.wireNs += time - (transmitting.get(entity) ?? time)
        transmitting.delete(entity)
      })
      return () => (totals.ns > 0 ? value({ ...totals, attemptedNs: sends.endedNs }) : null)
    },
  }
}

const meanMs = ({ ns, count }: Totals): number => ns / count / NS_PER_MS
/** Mean duration of a successful page read. */
const pageReadMs = ofSuccesses('pageReadMs', meanMs, 'write')
/** Mean duration of a successful page write. */
const pageWriteMs = ofSuccesses('pageWriteMs', meanMs, 'read')
/** Mean duration of a successful program load. */
const loadMs = ofSuccesses('loadMs', meanMs, 'write')

const PAGE_PACKETS = ['SEND', 'REPLY', 'DATA', 'MOVE-FROM', 'MOVE-ACK']

/** Packets per completed Send. */
const framesPerPage: Metric = {
  name: 'framesPerPage',
  start(context) {
    let frames = 0
    const sends = new Sends(context)
    context.on('packetOut', ({ entity, packetType }) => {
      if (PAGE_PACKETS.includes(packetType) && sends.counts(context.parentOf(entity))) frames++
    })
    return () => (sends.completed === 0 ? null : frames / sends.completed)
  },
}

/** Transmission time as a share of the duration of successful Sends. */
const wireSharePercent = ofSuccesses('wireSharePercent', ({ wireNs, ns }) => (100 * wireNs) / ns)

function counting(name: string, count: (context: FoldContext, add: () => void) => void): Metric {
  return {
    name,
    start(context) {
      let total = 0
      count(context, () => {
        total++
      })
      return () => total
    },
  }
}

/** Transfers denied because the client was not blocked or had not granted the memory. */
const movesRefused = counting('movesRefused', (context, add) => context.on('moveRefused', add))
/** Data packets, including retransmissions. */
const packetsSent = counting('packetsSent', (context, add) =>
  context.on('packetOut', ({ packetType }) => {
    if (packetType === 'DATA') add()
  }),
)
/** Packets that acknowledge bytes of a move. */
const acksSent = counting('acksSent', (context, add) =>
  context.on('packetOut', ({ packetType }) => {
    if (packetType === 'MOVE-ACK') add()
  }),
)
/** Retransmitted data packets. */
const packetsResent = counting('packetsResent', (context, add) => {
  const data = new Set<EntityId>()
  const out = new Set<string>()
  context.on('packetOut', ({ entity, packetType }) => {
    if (packetType === 'DATA') data.add(entity)
  })
  context.on('carried', ({ entity, address }) => {
    if (!data.delete(entity)) return
    const place = `${context.parentOf(entity)} ${address}`
    if (out.has(place)) add()
    out.add(place)
  })
})

/** Bytes moved for successful Sends, over the time of all Sends; 1 KB is 1,024 bytes. */
const throughputKBps = ofSuccesses(
  'throughputKBps',
  ({ bytes, attemptedNs }) => bytes / 1024 / (attemptedNs / (1000 * NS_PER_MS)),
)

export const MOVE_METRICS: readonly Metric[] = [
  pageReadMs,
  pageWriteMs,
  loadMs,
  framesPerPage,
  wireSharePercent,
  movesRefused,
  packetsSent,
  acksSent,
  packetsResent,
  throughputKBps,
]
