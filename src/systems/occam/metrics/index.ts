import { LARGEST, recordMetrics } from '../../../metrics/record-metrics.ts'
import type { Metric } from '../../../trace/fold.ts'
import { networksOf } from '../../../trace/networks.ts'
import { CHANNEL_KINDS, WaitForGraph } from '../../../trace/wait-for.ts'

const metric = recordMetrics('occam-node')

/** Transputers on a cycle of the wait-for graph when the run ends. */
const processesDeadlocked: Metric = {
  name: 'processesDeadlocked',
  programs: ['occam-node'],
  start(context) {
    const graph = new WaitForGraph()
    context.on(CHANNEL_KINDS, (at) => graph.apply(at))
    return () => graph.inCycle().length
  },
}
/** Outputs completed over links. */
const exchangesDone = metric('exchangesDone', 'occamOutput')
/** When the last process finished. */
const makespanMs = metric('makespanMs', 'occamFinished', ({ time }) => time / 1e6, LARGEST)
/** Mean utilisation of the links, over both directions. */
const linkBusyPercent: Metric = {
  name: 'linkBusyPercent',
  programs: ['occam-node'],
  start(context) {
    let busyNs = 0
    context.on('transmitClose', ({ bits }) => {
      busyNs += bits * context.setup.cable.bitNs
    })
    return (endNs) =>
      endNs > 0 ? (100 * busyNs) / endNs / (2 * networksOf(context.setup).length) : null
  },
}

export const metrics: readonly Metric[] = [
  processesDeadlocked,
  exchangesDone,
  makespanMs,
  linkBusyPercent,
]
