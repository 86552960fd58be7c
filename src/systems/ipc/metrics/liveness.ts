/** Metrics of failure detection and orphans. */

import { NS_PER_MS } from '../../../base/time-units.ts'
import { counting, countOf, defineMetrics } from '../../../simulation/metrics/reducers.ts'
import { Sends } from '../../../simulation/metrics/sends.ts'
import type { FoldContext } from '../../../simulation/trace/fold.ts'
import { outcomeOf } from '../../../simulation/trace/kinds.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'

/** When each process ended, ns; a process that lives is not in it. */
function deaths(context: FoldContext): ReadonlyMap<EntityId, number> {
  const ended = new Map<EntityId, number>()
  context.on('processDestroyed', ({ entity, time }) => ended.set(entity, time))
  return ended
}

interface Suspicion {
  /** The process that the Send went to; -1 if unknown. */
  readonly server: EntityId
  readonly opened: number
  readonly closed: number
}

/** Calls back for each Send that ended without an answer and without a clear refusal. */
function suspicions(context: FoldContext, found: (suspicion: Suspicion) => void): void {
  const servers = new Map<EntityId, EntityId>()
  const since = new Map<EntityId, number>()
  context.on('sendOpen', ({ entity, destination }) => servers.set(entity, destination))
  new Sends(context, {
    opened: (exchange, time) => void since.set(exchange, time),
    closed: (exchange, time, result) => {
      if (outcomeOf(result) !== 'maybe-executed') return
      const server = servers.get(exchange) ?? -1
      found({ server, opened: since.get(exchange) ?? time, closed: time })
    },
  })
}

export const LIVENESS_METRICS = defineMetrics({
  /** Sends that failed with an unknown outcome while the server was alive. */
  falseSuspicions: counting((context, add) => {
    const ended = deaths(context)
    suspicions(context, ({ server }) => {
      if (server >= 0 && !ended.has(server)) add()
    })
  }),

  /** Time to the first suspicion, from the server's crash or the Send, whichever is later. */
  detectionMs(context) {
    const ended = deaths(context)
    let first: number | null = null
    suspicions(context, ({ server, opened, closed }) => {
      first ??= (closed - Math.max(opened, ended.get(server) ?? 0)) / NS_PER_MS
    })
    return () => first
  },

  /** Packets by which a kernel says that the server has the request and the client is to wait. */
  replyPendingFrames: countOf(
    'packetOut',
    ({ time, packetType }, { warmUpNs }) => time >= warmUpNs && packetType === 'REPLY-PENDING',
  ),

  /** Processor time that programs spent on requests whose client had died waiting. */
  orphanCpuMs(context) {
    const orphaned = new Map<EntityId, number>()
    const work = new Map<EntityId, EntityId[]>()
    const running = new Map<EntityId, { readonly exchange: EntityId; readonly since: number }>()
    let nanos = 0
    context.on('sendClose', ({ entity, time, result }) => {
      if (outcomeOf(result) === 'nobody-waits') orphaned.set(entity, time)
    })
    const stop = (processor: EntityId, time: number) => {
      const burst = running.get(processor)
      running.delete(processor)
      const from = burst && orphaned.get(burst.exchange)
      if (burst && from !== undefined) nanos += Math.max(0, time - Math.max(burst.since, from))
    }
    context.on('received', ({ entity, receiver }) => {
      work.set(receiver, [...(work.get(receiver) ?? []), entity])
    })
    context.on(['replied', 'orphanEnded'], ({ entity }) => {
      for (const [process, list] of work)
        work.set(
          process,
          list.filter((each) => each !== entity),
        )
    })
    context.on('burstOpen', ({ entity, time, owner }) => {
      const exchange = owner < 0 ? undefined : work.get(owner)?.at(-1)
      if (exchange !== undefined) running.set(entity, { exchange, since: time })
    })
    context.on('burstClose', ({ entity, time }) => stop(entity, time))
    return (endNs) => {
      for (const processor of [...running.keys()]) stop(processor, endNs)
      return nanos / NS_PER_MS
    }
  },

  /** The outcome of the first Send whose client survived, as known to that client. */
  clientOutcomeState(context) {
    let state: string | null = null
    let asked = false
    let notFound = false
    new Sends(context, {
      opened: () => {
        asked = true
      },
      closed: (_exchange, _time, result) => {
        const outcome = outcomeOf(result)
        if (outcome !== 'nobody-waits') state ??= outcome
      },
    })
    context.on('sendClose', ({ entity, result }) => {
      if (context.localName(entity).startsWith('getpid') && result === 'noAnswer') notFound = true
    })
    return () => state ?? (!asked && notFound ? 'surely-not-executed' : 'waiting')
  },
})
