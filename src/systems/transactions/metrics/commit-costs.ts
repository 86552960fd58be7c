/** Latency and throughput of a commit protocol. */

import { CHANGE, Field } from '../../../trace/fields.ts'
import type { Metric } from '../../../trace/fold.ts'
import { Kind } from '../../../trace/kinds.ts'
import type { EntityId } from '../../../trace/record.ts'
import { ClientOutcome } from '../records.ts'
import { counting } from './transactions.ts'

export const meanMs = (nanos: readonly number[]): number | null =>
  nanos.length === 0 ? null : nanos.reduce((a, b) => a + b) / nanos.length / 1e6

/** From a transaction's begin until its last lock is released: the mean. */
const criticalPathMs: Metric = {
  name: 'criticalPathMs',
  start(context) {
    const begun = new Map<string, number>()
    const lengths = new Map<string, number>()
    context.observe([CHANGE + Field.branchState], ({ entity, time }) => {
      if (!begun.has(context.localName(entity))) begun.set(context.localName(entity), time)
    })
    context.observe([CHANGE + Field.lockHolder], ({ a, b, time }) => {
      if (a >= 0 && b < 0)
        lengths.set(context.localName(a), time - (begun.get(context.localName(a)) ?? time))
    })
    return () => meanMs([...lengths.values()])
  },
}

/** The mean time for which a lock is held; one never released counts until the end. */
const lockHoldMs: Metric = {
  name: 'lockHoldMs',
  start(context) {
    const since = new Map<EntityId, number>()
    const held: number[] = []
    context.observe([CHANGE + Field.lockHolder], ({ entity, b, time }) => {
      const from = since.get(entity)
      if (from !== undefined) held.push(time - from)
      if (b >= 0) since.set(entity, time)
      else since.delete(entity)
    })
    return (endNs) => meanMs([...held, ...[...since.values()].map((from) => endNs - from)])
  },
}

/** Commits reported to clients, between the first begin and the last site's decision. */
const commitsPerSecond: Metric = {
  name: 'commitsPerSecond',
  start(context) {
    let firstNs: number | undefined
    let lastNs = 0
    let commits = 0
    context.observe([CHANGE + Field.branchState], ({ time }) => {
      firstNs ??= time
    })
    context.observe([Kind.decided, Kind.clientEnded], ({ kind, a, b, time }) => {
      lastNs = time
      if (
        kind === Kind.clientEnded &&
        a === ClientOutcome.committed &&
        !context.stringOf(b).includes('.')
      )
        commits++
    })
    return () => (commits === 0 ? 0 : (commits * 1e9) / (lastNs - (firstNs ?? 0)))
  },
}

/** Blocks written to all logs. With group commit there are fewer than forced records. */
const logDiskWrites = counting('logDiskWrites', Kind.logWritten, () => true)

export const COST_METRICS: readonly Metric[] = [
  criticalPathMs,
  lockHoldMs,
  commitsPerSecond,
  logDiskWrites,
]
