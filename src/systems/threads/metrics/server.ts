import { countOf, lastOf, meanOf, metricsFor } from '../../../simulation/metrics/reducers.ts'
import type { FoldContext, Measure } from '../../../simulation/trace/fold.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'

/** Open requests after this long without a reply mean that the server has stalled. */
const STALL_NS = 1e9

/** A request is served if its block was read and the reply arrived; an error reply is a failure. */
function serviceOf(context: FoldContext) {
  const executed = new Set<EntityId>()
  let [first, last, open, served, failed] = [0, 0, 0, 0, 0]
  context.on('sendOpen', ({ time }) => {
    first ||= time
    open++
  })
  context.on('executed', ({ entity }) => executed.add(entity))
  context.on('sendClose', ({ entity, time, result }) => {
    last = time
    open--
    if (executed.delete(entity) && result === 'replied') served++
    else if (result !== 'crashed' && result !== 'destroyed') failed++
  })
  return (endNs: number) => ({
    served,
    durationNs: (open > 0 ? endNs : last) - first,
    hasFailed: failed > 0 || (open > 0 && endNs - last > STALL_NS),
  })
}

/** Has no value if a request failed or the server stalled. */
function unlessFailed(measure: Measure): Measure {
  return (context) => {
    const [service, value] = [serviceOf(context), measure(context)]
    return (endNs) => (service(endNs).hasFailed ? null : value(endNs))
  }
}

export const SERVER_METRICS = metricsFor(['threaded-server'], {
  /** Successful reads per second, from the first request until the last one ends. */
  requestsPerSecond(context) {
    const service = serviceOf(context)
    return (endNs) => {
      const { served, durationNs } = service(endNs)
      return served > 0 ? (served * 1e9) / durationNs : 0
    }
  },

  /** Requests answered after a V was omitted, apart from the one that omitted it. */
  requestsAfterFault(context) {
    let count: number | null = null
    context.on('releaseOmitted', () => {
      count = (count ?? 0) - 1
    })
    context.on('executed', () => {
      if (count !== null) count++
    })
    return () => count
  },

  /** Idle time of the server's processor, up to its last reply. */
  cpuIdlePercent: unlessFailed((context) => {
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
  }),

  /** Cache entries overwritten because two threads chose the same free slot. */
  lostUpdates(context) {
    const owners = new Map<EntityId, EntityId>()
    const filled = new Set<string>()
    context.on('sectionEntered', ({ entity, owner }) => owners.set(entity, owner))
    return countOf(
      'slotFilled',
      ({ entity, slot }) => filled.size === filled.add(`${owners.get(entity)} ${slot}`).size,
    )(context)
  },

  /** Mean time that a request waits for a free thread. */
  queueMs: unlessFailed((context) => {
    const queued = new Map<EntityId, number>()
    context.on('queued', ({ entity, time }) => queued.set(entity, time))
    return meanOf(
      'received',
      ({ entity, time }) => (time - (queued.get(entity) ?? time)) / 1e6,
    )(context)
  }),
})
