/** What it costs to keep copies consistent, and what one gets for it. */

import { NS_PER_MS } from '../../../base/time-units.ts'
import { counting, countOf, defineMetrics } from '../../../simulation/metrics/reducers.ts'
import { EntityType } from '../../../simulation/trace/entities.ts'
import type { FoldContext, Measure } from '../../../simulation/trace/fold.ts'
import { metricPerInstance } from '../../../simulation/trace/per-instance.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'
import { BY_FILE, READS, WRITES } from '../records.ts'

/** Mean frames per successful operation, including retransmissions. */
function framesPer({ begins, ends, refused, program }: typeof READS | typeof WRITES): Measure {
  return (context) => {
    const actors = new Set<EntityId>()
    /** By machine. */
    const open = new Map<EntityId, number>()
    let count = 0
    let total = 0
    context.on('processCreated', (record) => {
      if (record.program === program) actors.add(record.entity)
    })
    const host = (entity: EntityId) => context.parentOf(entity)
    context.on(begins, ({ entity }) => void open.set(host(entity), 0))
    context.on('packetOut', ({ entity }) => {
      const process = processOf(context, entity)
      if (process === null || !actors.has(process)) return
      const frames = open.get(host(process))
      if (frames !== undefined) open.set(host(process), frames + 1)
    })
    context.on(ends, ({ entity }) => {
      total += open.get(host(entity)) ?? 0
      count++
      open.delete(host(entity))
    })
    context.on(refused, ({ entity }) => void open.delete(host(entity)))
    return () => (count === 0 ? null : total / count)
  }
}

/** The process whose Send a packet belongs to. */
function processOf(context: FoldContext, packet: EntityId): EntityId | null {
  const exchange = context.parentOf(packet)
  if (exchange < 0 || context.typeOf(exchange) !== EntityType.exchange) return null
  return context.parentOf(exchange)
}

export const COPY_METRICS = defineMetrics({
  /** Mean frames per successful read, including retransmissions. */
  framesPerRead: framesPer(READS),
  /** Mean frames per successful write, including retransmissions. */
  framesPerWrite: framesPer(WRITES),
  /** Writes that timed out or missed their quorum. */
  writesRefused: countOf('copyWriteRefused'),

  /** Elapsed time during which the latest read or the latest write of some machine had failed, ms. */
  unavailableMs(context) {
    const failing = new Set<string>()
    let since = 0
    let total = 0
    for (const { ends, refused } of [READS, WRITES]) {
      context.on(refused, ({ entity, time }) => {
        if (failing.size === 0) since = time
        failing.add(`${entity} ${ends}`)
      })
      context.on(ends, ({ entity, time }) => {
        if (failing.delete(`${entity} ${ends}`) && failing.size === 0) total += time - since
      })
    }
    return (endNs) => (total + (failing.size > 0 ? endNs - since : 0)) / NS_PER_MS
  },

  /** Reads that returned an older version than a read that had finished before they began. */
  readInversions: metricPerInstance(
    BY_FILE,
    'sum',
    counting((context, add) => {
      const atLeast = new Map<EntityId, number>()
      let newest = 0
      context.on('copyReadBegun', ({ entity }) => atLeast.set(entity, newest))
      context.on('copyReadEnded', ({ entity, version }) => {
        if (version < (atLeast.get(entity) ?? 0)) add()
        newest = Math.max(newest, version)
      })
    }),
  ),
})
