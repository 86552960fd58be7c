/** What one exchange takes, and how many there are. */

import { NS_PER_MS, NS_PER_SECOND } from '../../../base/time-units.ts'
import { defineMetrics } from '../../../simulation/metrics/reducers.ts'
import { Sends } from '../../../simulation/metrics/sends.ts'
import type { Measure } from '../../../simulation/trace/fold.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'

/** Mean time of the Sends that were answered, by whatever name a scenario asks for it. */
function meanTime(): Measure {
  return (context) => {
    const sends = new Sends(context)
    return () => {
      const mean = sends.meanNs()
      return mean === null ? null : mean / NS_PER_MS
    }
  }
}

const SEND_PACKETS = ['SEND', 'REPLY', 'REPLY-PENDING', 'NACK']

export const EXCHANGE_METRICS = defineMetrics({
  /** Time of a Send, until it has its reply: the mean of those that were answered. */
  exchangeMs: meanTime(),
  /** The same as `exchangeMs`, where nothing but the request and its reply is asked for. */
  nullRpcMs: meanTime(),

  /** One-way messages of one sender that waits for each: two for each completed exchange, over the time of all Sends. */
  messagesPerSecond(context) {
    const sends = new Sends(context)
    return () =>
      sends.completedNs > 0 ? (2 * NS_PER_SECOND) / (sends.endedNs / sends.completed) : null
  },

  /** Sends that got a reply, over the time from the first Send to the end of the last. */
  exchangesPerSecond(context) {
    const sends = new Sends(context)
    return () => {
      const span = sends.lastCloseNs - sends.firstOpenNs
      return sends.completed === 0 || span <= 0 ? null : (sends.completed * NS_PER_SECOND) / span
    }
  },

  /** Packets per completed Send, including retransmissions, late replies and the packets of failed Sends. */
  framesPerExchange(context) {
    const inFlight = new Map<EntityId, number>()
    let frames = 0
    const sends = new Sends(context, {
      opened: (exchange) => inFlight.set(exchange, 0),
      closed: (exchange) => {
        frames += inFlight.get(exchange) ?? 0
        inFlight.delete(exchange)
      },
    })
    context.on('packetOut', ({ entity, packetType }) => {
      if (!SEND_PACKETS.includes(packetType)) return
      const exchange = context.parentOf(entity)
      const soFar = inFlight.get(exchange)
      if (soFar !== undefined) inFlight.set(exchange, soFar + 1)
      else if (sends.counts(exchange)) frames++
    })
    return () => (sends.completed === 0 ? null : frames / sends.completed)
  },

  /** Bytes of V packets, which is how the published figure counts: link overhead is left out. */
  offeredLoadKbps(context) {
    let queued = 0
    let atLastClose = 0
    const sends = new Sends(context, {
      closed: () => {
        atLastClose = queued
      },
    })
    context.on('frameQueued', ({ bytes }) => {
      if (sends.firstOpenNs >= 0) queued += bytes
    })
    return () => {
      const span = sends.lastCloseNs - sends.firstOpenNs
      return sends.ended === 0 || span <= 0 ? null : (atLastClose * 8 * NS_PER_MS) / span
    }
  },
})
