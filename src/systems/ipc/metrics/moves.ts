/** Metrics of page access and bulk transfer. */

import { NS_PER_MS } from '../../../base/time-units.ts'
import { counting, countOf, defineMetrics } from '../../../simulation/metrics/reducers.ts'
import { Sends } from '../../../simulation/metrics/sends.ts'
import type { Measure } from '../../../simulation/trace/fold.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'

interface Transfer {
  readonly beganNs: number
  access?: string
  bytes: number
  wireNs: number
  hasFailed?: boolean
}
type Totals = Record<'count' | 'ns' | 'bytes' | 'wireNs' | 'attemptedNs', number>

/** Totals over the Sends that got a reply and whose moves were answered; optionally only those granting `access`. */
function ofSuccesses(value: (totals: Totals) => number, access?: 'read' | 'write'): Measure {
  return (context) => {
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
  }
}

const meanMs = ({ ns, count }: Totals): number => ns / count / NS_PER_MS

const PAGE_PACKETS = ['SEND', 'REPLY', 'DATA', 'MOVE-FROM', 'MOVE-ACK']

export const MOVE_METRICS = defineMetrics({
  /** Mean duration of a successful page read. */
  pageReadMs: ofSuccesses(meanMs, 'write'),
  /** Mean duration of a successful page write. */
  pageWriteMs: ofSuccesses(meanMs, 'read'),
  /** Mean duration of a successful program load. */
  loadMs: ofSuccesses(meanMs, 'write'),

  /** Packets per completed Send. */
  framesPerPage(context) {
    let frames = 0
    const sends = new Sends(context)
    context.on('packetOut', ({ entity, packetType }) => {
      if (PAGE_PACKETS.includes(packetType) && sends.counts(context.parentOf(entity))) frames++
    })
    return () => (sends.completed === 0 ? null : frames / sends.completed)
  },

  /** Transmission time as a share of the duration of successful Sends. */
  wireSharePercent: ofSuccesses(({ wireNs, ns }) => (100 * wireNs) / ns),
  /** Transfers denied because the client was not blocked or had not granted the memory. */
  movesRefused: countOf('moveRefused'),

  /** Data packets, including retransmissions. */
  packetsSent: countOf('packetOut', ({ packetType }) => packetType === 'DATA'),

  /** Packets that acknowledge bytes of a move. */
  acksSent: countOf('packetOut', ({ packetType }) => packetType === 'MOVE-ACK'),

  /** Retransmitted data packets. */
  packetsResent: counting((context, add) => {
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
  }),

  /** Bytes moved for successful Sends, over the time of all Sends; 1 KB is 1,024 bytes. */
  throughputKBps: ofSuccesses(
    ({ bytes, attemptedNs }) => bytes / 1024 / (attemptedNs / (1000 * NS_PER_MS)),
  ),
})
