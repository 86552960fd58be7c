import { countOf, metricsFor } from '../../../simulation/metrics/reducers.ts'
import { networksOf } from '../../../simulation/trace/networks.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'
import { CHANNEL_KINDS, WaitForGraph } from '../../../simulation/trace/wait-for.ts'

export const metrics = metricsFor(['occam-node'], {
  /** Live Transputers on a cycle of the wait-for graph when the run ends. */
  processesDeadlocked(context) {
    const graph = new WaitForGraph()
    context.on(CHANNEL_KINDS, (at) => graph.apply(at))
    const stopped = new Set<EntityId>()
    context.on('processDestroyed', ({ entity }) => stopped.add(entity))
    return () => graph.inCycle().filter((process) => !stopped.has(process)).length
  },

  /** Outputs completed over links. */
  exchangesDone: countOf('occamOutput'),

  /** When the last process finished, if all of them did. */
  makespanMs(context) {
    const programs = Object.values(context.setup.programs ?? {})
    let unfinished = programs.filter(({ program }) => program === 'occam-node').length
    let ms: number | null = null
    context.on('occamFinished', ({ time }) => {
      if (--unfinished === 0) ms = time / 1e6
    })
    return () => ms
  },

  /** Mean utilisation of the links, over both directions. */
  linkBusyPercent(context) {
    let busyNs = 0
    context.on('transmitClose', ({ bits }) => {
      busyNs += bits * context.setup.cable.bitNs
    })
    return (endNs) =>
      endNs > 0 ? (100 * busyNs) / endNs / (2 * networksOf(context.setup).length) : null
  },
})
