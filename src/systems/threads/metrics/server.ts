import { countOf, lastOf, meanOf } from '../../../metrics/reducers.ts'
import type { Metric } from '../../../trace/fold.ts'
import type { EntityId } from '../../../trace/record.ts'

const programs = ['threaded-server']

/** Replies per second, from the first request to the last reply. */
const requestsPerSecond: Metric = {
  name: 'requestsPerSecond',
  programs,
  start(context) {
    let [first, last, replies] = [0, 0, 0]
    context.on('sendOpen', ({ time }) => {
      first ||= time
    })
    context.on('sendClose', ({ time, result }) => {
      if (result !== 'replied') return
      last = time
      replies++
    })
    return () => (replies > 0 ? (replies * 1e9) / (last - first) : 0)
  },
}

/** Requests answered after a V was omitted, apart from the one that omitted it. */
const requestsAfterFault: Metric = {
  name: 'requestsAfterFault',
  programs,
  start(context) {
    let count: number | null = null
    context.on('releaseOmitted', () => {
      count = (count ?? 0) - 1
    })
    context.on('executed', () => {
      if (count !== null) count++
    })
    return () => count
  },
}

/** Idle time of the server's processor, up to its last reply. */
const cpuIdlePercent: Metric = {
  name: 'cpuIdlePercent',
  programs,
  start(context) {
    const opened = new Map<EntityId, number>()
    const busy = new Map<EntityId, number>()
    context.on('burstOpen', ({ entity, time }) => opened.set(entity, time))
    context.on('burstClose', ({ entity, time }) => {
      const host = context.parentOf(entity)
      busy.set(host, (busy.get(host) ?? 0) + time - (opened.get(entity) ?? time))
    })
    return lastOf(
      'replied',
      ({ replier, time }) => 100 - (100 * (busy.get(context.parentOf(replier)) ?? 0)) / time,
    )(context)
  },
}

/** Cache entries overwritten because two threads chose the same free slot. */
const lostUpdates: Metric = {
  name: 'lostUpdates',
  programs,
  start(context) {
    const owners = new Map<EntityId, EntityId>()
    const filled = new Set<string>()
    context.on('sectionEntered', ({ entity, owner }) => owners.set(entity, owner))
    return countOf(
      'slotFilled',
      ({ entity, slot }) => filled.size === filled.add(`${owners.get(entity)} ${slot}`).size,
    )(context)
  },
}

/** Mean time that a request waits for a free thread. */
const queueMs: Metric = {
  name: 'queueMs',
  programs,
  start(context) {
    const queued = new Map<EntityId, number>()
    context.on('queued', ({ entity, time }) => queued.set(entity, time))
    return meanOf(
      'received',
      ({ entity, time }) => (time - (queued.get(entity) ?? time)) / 1e6,
    )(context)
  },
}

export const SERVER_METRICS = [
  requestsPerSecond,
  requestsAfterFault,
  cpuIdlePercent,
  lostUpdates,
  queueMs,
]
