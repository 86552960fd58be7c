import { counting, metricsFor, totalOf } from '../../../simulation/metrics/reducers.ts'
import type { Measure } from '../../../simulation/trace/fold.ts'
import { type EntityId, NONE } from '../../../simulation/trace/record.ts'

/** Mean time until all of a message has reached all its receivers; incomplete messages are left out. */
const deliveryMs: Measure = (context) => {
  const messages: { fromNs: number; toNs: number; missing: number }[] = []
  const current = new Map<EntityId, (typeof messages)[number]>()
  const awaited = new Map<string, (typeof messages)[number]>()
  context.on('pupMessage', ({ entity, time }) => {
    const message = { fromNs: time, toNs: 0, missing: 0 }
    messages.push(message)
    current.set(context.parentOf(entity), message)
  })
  context.on('pupSent', ({ entity, recipient }) => {
    const message = current.get(context.parentOf(context.parentOf(entity)))
    if (!message) return
    message.missing++
    awaited.set(`${entity} ${recipient}`, message)
  })
  context.on('pupDelivered', ({ entity, recipient, time }) => {
    const message = awaited.get(`${entity} ${recipient}`)
    if (!message) return
    awaited.delete(`${entity} ${recipient}`)
    message.missing--
    message.toNs = time
  })
  return () => {
    const whole = messages.filter(({ missing, toNs }) => missing === 0 && toNs > 0)
    return whole.length > 0
      ? whole.reduce((sum, { fromNs, toNs }) => sum + toNs - fromNs, 0) / whole.length / 1e6
      : null
  }
}

/** Sums a score over each packet and receiver, given how often it was delivered and rejected there. Null if nothing was sent. */
const perReceiver =
  (score: (delivered: number, rejected: number) => number): Measure =>
  (context) => {
    const counts = new Map<string, { delivered: number; rejected: number }>()
    context.on(['pupSent', 'pupDelivered', 'pupDiscarded'], (record) => {
      const { type, entity } = record
      const key = `${entity} ${context.parentOf(type === 'pupDiscarded' ? record.node : record.recipient)}`
      // The source has its own broadcast from the start.
      const count = counts.get(key) ?? { delivered: type === 'pupSent' ? 0 : 1, rejected: 0 }
      counts.set(key, count)
      if (type === 'pupDelivered') count.delivered++
      if (type === 'pupDiscarded' && record.reason === 'wrong line') count.rejected++
    })
    return () =>
      counts.size === 0
        ? null
        : [...counts.values()].reduce(
            (sum, { delivered, rejected }) => sum + score(delivered, rejected),
            0,
          )
  }

export const metrics = metricsFor(['pup-gateway', 'broadcast-gateway'], {
  deliveryMs,

  /** Time from SETUP to ACCEPT. */
  setupMs(context) {
    const began = new Map<EntityId, number>()
    let ms: number | null = null
    context.on('circuitCall', ({ entity, time, state }) => {
      if (state === 'connected') ms = (time - (began.get(entity) ?? 0)) / 1e6
      began.set(entity, time)
    })
    return () => ms
  },

  /** Changes of next hop after traffic has begun. */
  reroutes: counting((context, add) => {
    const next = new Map<string, number>()
    let hasTraffic = false
    context.on('pupSent', () => {
      hasTraffic = true
    })
    context.on('routeChanged', ({ entity, network, route }) => {
      const [key, via] = [`${entity} ${network}`, Number.parseInt(route, 10)]
      if (Number.isNaN(via)) return
      if (hasTraffic && (next.get(key) ?? via) !== via) add()
      next.set(key, via)
    })
  }),

  /** The share of the senders' bytes that is not data, call set-up included. */
  headerOverheadPercent(context) {
    const senders = new Set<EntityId>()
    let [data, all, frame] = [0, 0, NONE]
    context.on(['pupMessage', 'circuitCall'], ({ entity }) => senders.add(context.parentOf(entity)))
    context.on(['pupSent', 'frameAddressed', 'frameQueued'], (record) => {
      if (record.type === 'pupSent') data += record.bytes
      else if (record.type === 'frameAddressed')
        frame = senders.has(record.sender) ? record.entity : NONE
      else if (record.entity === frame) all += record.bytes
    })
    return () => (all > data ? 100 * (1 - data / all) : null)
  },

  /** Mean time until a broadcast has reached every gateway. */
  broadcastMs: deliveryMs,
  /** Data bytes that reached a receiver. */
  bytesDelivered: totalOf(['pupDelivered'], ({ bytes }) => bytes),
  /** Packets that a machine rejected or had no room for. */
  packetsDiscarded: totalOf(['pupDiscarded', 'frameDropped'], () => 1),

  /** Packets that gateways forwarded, less those dropped by a full queue. */
  transmissions: totalOf(['pupForwarded', 'frameDropped'], ({ type }) =>
    type === 'pupForwarded' ? 1 : -1,
  ),

  /** Pairs of packet and receiver without exactly one delivery. */
  deliveryErrors: perReceiver((delivered) => (delivered === 1 ? 0 : 1)),

  /** Copies after the first at each receiver, delivered or not. */
  duplicatesReceived: perReceiver((delivered, rejected) => Math.max(0, delivered + rejected - 1)),
})
