/** What an ordered group costs, and what became of its messages. */

import { sum } from '../../../base/arithmetic.ts'
import { countOf, defineMetrics, meanDuration } from '../../../simulation/metrics/reducers.ts'
import type { FoldContext, Measure } from '../../../simulation/trace/fold.ts'
import { DATAGRAM_TYPES } from '../../../simulation/trace/kinds.ts'
import { metricPerInstance } from '../../../simulation/trace/per-instance.ts'
import { type EntityId, NONE } from '../../../simulation/trace/record.ts'
import { BY_GROUP } from '../records.ts'

const TYPES: ReadonlySet<string> = new Set(DATAGRAM_TYPES.map((type) => type.replaceAll('_', '-')))
/** Bytes of a packet with a message’s name and none of the message. */
const SHORT_BYTES = 60

/** The multicasts that some member delivered, in the order of sending. */
function deliveredMulticasts(context: FoldContext): () => { entity: EntityId; bytes: number }[] {
  const sent: { entity: EntityId; bytes: number; message: string }[] = []
  const delivered = new Set<string>()
  context.on('broadcast', ({ entity, bytes, message }) => sent.push({ entity, bytes, message }))
  context.on('logged', ({ message }) => delivered.add(message))
  return () => sent.filter(({ message }) => delivered.has(message))
}

type Log = readonly string[]

/** Compares the members' logs. There is no value if no member is running or nothing was delivered. */
function ofLogs(read: (running: Log[], delivered: Log) => number): Measure {
  return (context) => {
    const logs = new Map<EntityId, string[]>()
    const ended = new Set<EntityId>()
    context.on('joined', ({ member }) => void logs.set(member, []))
    context.on('logged', ({ entity, message }) => void logs.get(entity)?.push(message))
    context.on('processDestroyed', ({ entity }) => void ended.add(entity))
    return () => {
      const running = [...logs].filter(([process]) => !ended.has(process)).map(([, log]) => log)
      const delivered = [...new Set([...logs.values()].flat())]
      return running.length > 0 && delivered.length > 0 ? read(running, delivered) : null
    }
  }
}

export const ORDERING_METRICS = defineMetrics({
  /**
   * Mean frames per delivered multicast, including NACKs. The last message is left out, because no later one piggybacks its
   * confirmation.
   */
  framesPerBroadcast: metricPerInstance(BY_GROUP, 'mean', (context) => {
    const frames = new Map<EntityId, number>()
    const delivered = deliveredMulticasts(context)
    context.on('packetOut', ({ entity, packetType }) => {
      const about = context.parentOf(entity)
      if (TYPES.has(packetType) && /^(letter|gap)/.test(context.localName(about)))
        frames.set(about, (frames.get(about) ?? 0) + 1)
    })
    return () => {
      const messages = delivered()
      if (messages.length === 0) return null
      if (messages.length > 1) frames.delete(messages.at(-1)?.entity ?? NONE)
      const all = sum([...frames.values()])
      return all / Math.max(1, messages.length - 1)
    }
  }),

  /** Mean frames per delivered multicast, including idle-time overhead. */
  framesInAllPerBroadcast(context) {
    let frames = 0
    const delivered = deliveredMulticasts(context)
    context.on('packetOut', ({ packetType }) => {
      if (TYPES.has(packetType)) frames++
    })
    return () => (delivered().length === 0 ? null : frames / delivered().length)
  },

  /** The message bytes put on the cable, over those delivered. */
  payloadCopies(context) {
    const multicasts = new Set<EntityId>()
    const delivered = deliveredMulticasts(context)
    let carried = 0
    context.on('broadcast', ({ entity }) => multicasts.add(entity))
    context.on('frameQueued', ({ entity, bytes }) => {
      if (multicasts.has(context.parentOf(entity))) carried += Math.max(0, bytes - SHORT_BYTES)
    })
    return () => {
      const total = delivered().reduce((sum, { bytes }) => sum + bytes, 0)
      return total === 0 ? null : carried / total
    }
  },

  /** From a message’s sending until its own sender has delivered it: the mean. */
  broadcastMs: meanDuration((context, add) => {
    const open = new Map<string, number>()
    context.on('broadcast', ({ entity, message, time }) => {
      open.set(`${context.parentOf(entity)} ${message}`, time)
    })
    context.on('logged', ({ entity, message, time }) => {
      const since = open.get(`${entity} ${message}`)
      if (since === undefined) return
      open.delete(`${entity} ${message}`)
      add(time - since)
    })
  }),

  /** Requests for messages that a member has missed. */
  retransmitRequests: countOf('packetOut', ({ packetType }) => packetType === 'RETRANS'),

  /** Log positions at which two running members differ. */
  orderViolations: metricPerInstance(
    BY_GROUP,
    'sum',
    ofLogs((running) => {
      const longest = Math.max(...running.map((log) => log.length))
      let count = 0
      for (let i = 0; i < longest; i++)
        if (new Set(running.flatMap((log) => log[i] ?? [])).size > 1) count++
      return count
    }),
  ),

  /** Delivered messages that some running member lacks. */
  messagesLost: metricPerInstance(
    BY_GROUP,
    'sum',
    ofLogs(
      (running, delivered) =>
        delivered.filter((text) => running.some((log) => !log.includes(text))).length,
    ),
  ),
})
