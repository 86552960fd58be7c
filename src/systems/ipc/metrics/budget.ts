/** The survey's three bars, measured on the run: hardware, scheduling and protocol of one exchange. */

import { NS_PER_MS } from '../../../base/time-units.ts'
import { Bursts, BusyTime } from '../../../simulation/metrics/busy.ts'
import { defineMetrics } from '../../../simulation/metrics/reducers.ts'
import { Sends } from '../../../simulation/metrics/sends.ts'
import { budgetPartOf, type KernelPart } from '../../../simulation/trace/budget.ts'
import type { Measure } from '../../../simulation/trace/fold.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'

function stageTime(part: KernelPart): Measure {
  return (context) => {
    const sends = new Sends(context)
    const busy = new BusyTime(sends)
    const bursts = new Bursts(context, (_, since, until, stage) => {
      if (budgetPartOf(stage) === part) busy.add(since, until)
    })
    return (endNs) => {
      bursts.end(endNs)
      return sends.completed === 0 ? null : busy.totalNs() / sends.completed / NS_PER_MS
    }
  }
}

interface InFlight {
  readonly exchange: EntityId
  queuedAt: number
}

export const BUDGET_METRICS = defineMetrics({
  /** Processor time for switching between processes, per completed Send. */
  schedulingMs: stageTime('scheduling'),
  /** Processor time of the kernels along a message’s way, without the switching, per completed Send. */
  protocolMs: stageTime('protocol'),

  /**
   * Interfaces and wire, per completed Send: from a frame's arrival in one interface to the other's telling its
   * kernel.
   */
  hardwareMs(context) {
    const frames = new Map<EntityId, InFlight>()
    const inFlight = new Map<EntityId, number>()
    let total = 0
    const sends = new Sends(context, {
      opened: (exchange) => inFlight.set(exchange, 0),
      closed: (exchange) => {
        total += inFlight.get(exchange) ?? 0
        inFlight.delete(exchange)
      },
    })
    context.on('frameQueued', ({ time, entity }) => {
      const exchange = context.parentOf(entity)
      if (inFlight.has(exchange)) frames.set(entity, { exchange, queuedAt: time })
    })
    context.on('handed', ({ time, entity }) => {
      const frame = frames.get(entity)
      if (!frame) return
      frames.delete(entity)
      const soFar = inFlight.get(frame.exchange)
      if (soFar !== undefined) inFlight.set(frame.exchange, soFar + time - frame.queuedAt)
    })
    return () => (sends.completed === 0 ? null : total / sends.completed / NS_PER_MS)
  },

  /** How many instructions fit into the protocol's share of a leg. */
  instructionsInBudget({ parameters }) {
    const { mips, protocolMicros } = parameters
    const known = typeof mips === 'number' && typeof protocolMicros === 'number'
    return () => (known ? mips * protocolMicros : 0)
  },
})
