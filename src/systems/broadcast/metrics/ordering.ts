/** What an ordered group costs, and what became of its messages. */

import { countOf } from '../../../metrics/reducers.ts'
import type { FoldContext, Metric } from '../../../trace/fold.ts'
import { DATAGRAM_TYPES } from '../../../trace/kinds.ts'
import { metricPerInstance } from '../../../trace/per-instance.ts'
import { type EntityId, NONE } from '../../../trace/record.ts'
import { NS_PER_MS } from '../../../trace/time-units.ts'
import { BY_GROUP } from '../records.ts'

const TYPES: ReadonlySet<string> = new Set(DATAGRAM_TYPES.map((type) => type.replaceAll('_', '-')))
/** Bytes of a packet with a message’s name and none of the message. */
const SHORT_BYTES = 60

function broadcasts(context: FoldContext): () => number {
  let count = 0
  context.on('broadcast', () => void count++)
  return () => count
}

/**
 * Mean frames per multicast, including NACKs. The last message is left out, because no later one piggybacks its
 * confirmation.
 */
export const framesPerBroadcast: Metric = {
  name: 'framesPerBroadcast',
  start(context) {
    const frames = new Map<EntityId, number>()
    const messages = new Set<EntityId>()
    let last: EntityId = NONE
    context.on('broadcast', ({ entity }) => {
      messages.add(entity)
      last = entity
    })
    context.on('packetOut', ({ entity, packetType }) => {
      const about = context.parentOf(entity)
      if (TYPES.has(packetType) && /^(letter|gap)/.test(context.localName(about)))
        frames.set(about, (frames.get(about) ?? 0) + 1)
    })
    return () => {
      if (messages.size === 0) return null
      if (messages.size > 1) frames.delete(last)
      const all = [...frames.values()].reduce((sum, each) => sum + each, 0)
      return all / Math.max(1, messages.size - 1)
    }
  },
}
/** Mean frames per multicast, including idle-time overhead. */
export const framesInAllPerBroadcast: Metric = {
  name: 'framesInAllPerBroadcast',
  start(context) {
    let frames = 0
    const sent = broadcasts(context)
    context.on('packetOut', ({ packetType }) => {
      if (TYPES.has(packetType)) frames++
    })
    return () => (sent() === 0 ? null : frames / sent())
  },
}

/** How often a message’s bytes are put on the cable. */
export const payloadCopies: Metric = {
  name: 'payloadCopies',
  start(context) {
    const multicasts = new Set<EntityId>()
    let total = 0
    let carried = 0
    context.on('broadcast', ({ entity, bytes }) => {
      multicasts.add(entity)
      total += bytes
    })
    context.on('frameQueued', ({ entity, bytes }) => {
      if (multicasts.has(context.parentOf(entity))) carried += Math.max(0, bytes - SHORT_BYTES)
    })
    return () => (total === 0 ? null : carried / total)
  },
}

/** From a message’s sending until its own sender has delivered it: the mean. */
export const broadcastMs: Metric = {
  name: 'broadcastMs',
  start(context) {
    const open = new Map<string, number>()
    let total = 0
    let count = 0
    context.on('broadcast', ({ entity, message, time }) => {
      open.set(`${context.parentOf(entity)} ${message}`, time)
    })
    context.on('logged', ({ entity, message, time }) => {
      const since = open.get(`${entity} ${message}`)
      if (since === undefined) return
      open.delete(`${entity} ${message}`)
      total += time - since
      count++
    })
    return () => (count === 0 ? null : total / count / NS_PER_MS)
  },
}

/** Requests for messages that a member has missed. */
export const retransmitRequests: Metric = {
  name: 'retransmitRequests',
  start: countOf('packetOut', ({ packetType }) => packetType === 'RETRANS'),
}

interface Logs {
  readonly logs: ReadonlyMap<EntityId, readonly string[]>
  readonly ended: ReadonlySet<EntityId>
}
function memberLogs(context: FoldContext): Logs {
  const logs = new Map<EntityId, string[]>()
  const ended = new Set<EntityId>()
  context.on('joined', ({ member }) => void logs.set(member, []))
  context.on('logged', ({ entity, message }) => void logs.get(entity)?.push(message))
  context.on('processDestroyed', ({ entity }) => void ended.add(entity))
  return { logs, ended }
}

/** Log positions at which two running members differ. */
export const orderViolations: Metric = {
  name: 'orderViolations',
  start(context) {
    const { logs, ended } = memberLogs(context)
    return () => {
      const alive = [...logs].filter(([process]) => !ended.has(process)).map(([, log]) => log)
      const longest = Math.max(0, ...alive.map((log) => log.length))
      let count = 0
      for (let i = 0; i < longest; i++)
        if (new Set(alive.flatMap((log) => log[i] ?? [])).size > 1) count++
      return count
    }
  },
}

/** Delivered messages that some running member lacks. */
export const messagesLost: Metric = {
  name: 'messagesLost',
  start(context) {
    const { logs, ended } = memberLogs(context)
    return () => {
      const delivered = new Set([...logs.values()].flat())
      const alive = [...logs].filter(([process]) => !ended.has(process)).map(([, log]) => log)
      return [...delivered].filter((text) => alive.some((log) => !log.includes(text))).length
    }
  },
}

export const ORDERING_METRICS: readonly Metric[] = [
  metricPerInstance(BY_GROUP, 'mean', framesPerBroadcast),
  framesInAllPerBroadcast,
  payloadCopies,
  broadcastMs,
  retransmitRequests,
  metricPerInstance(BY_GROUP, 'sum', orderViolations),
  metricPerInstance(BY_GROUP, 'sum', messagesLost),
]
