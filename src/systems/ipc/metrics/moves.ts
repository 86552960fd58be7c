/** Metrics of page access and bulk transfer. */

import { Sends } from '../../../metrics/sends.ts'
import type { FoldContext, Metric } from '../../../trace/fold.ts'
import type { EntityId } from '../../../trace/record.ts'
import { NS_PER_MS } from '../../../trace/time-units.ts'

/** Selects Sends by the access granted, excluding those whose transfer failed. */
function pageTime(name: string, access: 'read' | 'write'): Metric {
  return {
    name,
    start(context) {
      const granted = new Set<EntityId>()
      let total = 0
      let count = 0
      context.on('granted', ({ entity, rights }) => {
        if (rights === access) granted.add(entity)
      })
      context.on('moveClose', ({ entity, result }) => {
        if (result === 'noAnswer') granted.delete(context.parentOf(entity))
      })
      const opened = new Map<EntityId, number>()
      new Sends(context, {
        opened: (exchange, time) => opened.set(exchange, time),
        closed: (exchange, time, result) => {
          const since = opened.get(exchange)
          opened.delete(exchange)
          if (since === undefined || !granted.delete(exchange)) return
          if (result !== 'replied') return
          total += time - since
          count++
        },
      })
      return () => (count === 0 ? null : total / count / NS_PER_MS)
    },
  }
}
/** Mean duration of a successful page read. */
const pageReadMs = pageTime('pageReadMs', 'write')
/** Mean duration of a successful page write. */
const pageWriteMs = pageTime('pageWriteMs', 'read')
/** Mean duration of a successful program load. */
const loadMs = pageTime('loadMs', 'write')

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

/** Transmission time as a share of the duration of Sends. */
const wireSharePercent: Metric = {
  name: 'wireSharePercent',
  start(context) {
    let onWire = 0
    const since = new Map<EntityId, number>()
    const sends = new Sends(context)
    context.on('transmitOpen', ({ entity, time }) => {
      const exchange = context.parentOf(context.parentOf(entity))
      if (sends.open.has(exchange)) since.set(entity, time)
    })
    context.on('transmitClose', ({ entity, time }) => {
      const begun = since.get(entity)
      since.delete(entity)
      if (begun !== undefined) onWire += time - begun
    })
    return () => (sends.completedNs === 0 ? null : (100 * onWire) / sends.completedNs)
  },
}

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

/** Bytes moved into or out of granted segments, over the time of the Sends that granted them; 1 KB is 1,024 bytes. */
const throughputKBps: Metric = {
  name: 'throughputKBps',
  start(context) {
    let moved = 0
    const sends = new Sends(context)
    context.on('moveClose', ({ bytes }) => {
      moved += bytes
    })
    return () =>
      sends.completedNs === 0 ? null : moved / 1024 / (sends.completedNs / (1000 * NS_PER_MS))
  },
}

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
