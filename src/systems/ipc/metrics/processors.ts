/** What an exchange costs the processors at both its ends. */

import { NS_PER_MS } from '../../../base/time-units.ts'
import { Bursts, BusyTime } from '../../../simulation/metrics/busy.ts'
import { defineMetrics } from '../../../simulation/metrics/reducers.ts'
import { Sends } from '../../../simulation/metrics/sends.ts'
import type { FoldContext, Measure } from '../../../simulation/trace/fold.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'

interface Cost {
  readonly clientNs: number
  readonly serverNs: number
  readonly elapsedNs: number
  readonly hasFailures: boolean
}

/**
 * A client's host is one that Sends, a server's one that Receives and does not Send: the work of a kernel cannot
 * be divided between two processes of one machine, so a local exchange is all charged to the client.
 */
function watchCost(context: FoldContext): (endNs: number) => Cost | null {
  const clients = new Set<EntityId>()
  const servers = new Set<EntityId>()
  const sends = new Sends(context, {
    opened: (exchange) => clients.add(context.parentOf(context.parentOf(exchange))),
  })
  const busy: BusyTime[] = []
  for (const { processor } of context.setup.hosts) busy[processor] = new BusyTime(sends)
  context.on('received', ({ entity, receiver }) => {
    if (sends.counts(entity)) servers.add(context.parentOf(receiver))
  })
  const bursts = new Bursts(context, (processor, since, until) => {
    busy[processor]?.add(since, until)
  })
  return (endNs) => {
    bursts.end(endNs)
    const elapsedNs = sends.meanNs()
    if (elapsedNs === null) return null
    let clientNs = 0
    let serverNs = 0
    for (const { entity, processor } of context.setup.hosts) {
      const ns = busy[processor]?.totalNs() ?? 0
      if (clients.has(entity)) clientNs += ns
      else if (servers.has(entity)) serverNs += ns
    }
    return {
      clientNs: clientNs / sends.completed,
      serverNs: serverNs / sends.completed,
      elapsedNs,
      hasFailures: sends.ended > sends.completed,
    }
  }
}

/** One fold for the three metrics below, which ask the same of a run. */
const costs = new WeakMap<FoldContext, ReturnType<typeof watchCost>>()

function costMetric(of: (cost: Cost) => number | null): Measure {
  return (context) => {
    const ask = costs.get(context) ?? watchCost(context)
    costs.set(context, ask)
    return (endNs) => {
      const cost = ask(endNs)
      const ns = cost && of(cost)
      return ns === null ? null : ns / NS_PER_MS
    }
  }
}

export const PROCESSOR_METRICS = defineMetrics({
  /** Processor time of the machines that send, per completed Send. */
  clientCpuMs: costMetric(({ clientNs }) => clientNs),
  /** Processor time of the machines that receive and do not send, per completed Send. */
  serverCpuMs: costMetric(({ serverNs }) => serverNs),

  /** Processor time on both machines minus the exchange’s duration; null if work was spent on a failed Send. */
  cpuOverlapMs: costMetric(({ clientNs, serverNs, elapsedNs, hasFailures }) =>
    hasFailures ? null : clientNs + serverNs - elapsedNs,
  ),
})
