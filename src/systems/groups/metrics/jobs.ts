/** Search cost and termination of a job. */

import { NS_PER_MS, NS_PER_SECOND } from '../../../base/time-units.ts'
import { countOf, defineMetrics, totalOf } from '../../../simulation/metrics/reducers.ts'
import type { FoldContext } from '../../../simulation/trace/fold.ts'
import { metricPerInstance } from '../../../simulation/trace/per-instance.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'

const JOB = { 'job-operator': 'job', 'search-master': 'group', 'search-worker': 'group' }

/** Search time excluding suspension, ns; null if unfinished. */
function searchTime(context: FoldContext): () => number | null {
  let master: EntityId = -1
  let begun = 0
  let stopped: number | null = null
  let suspended = 0
  let took: number | null = null
  context.on('searchBegun', ({ entity, time }) => {
    master = entity
    begun = time
    stopped = null
    suspended = 0
  })
  context.on('controlled', ({ target, operation, time }) => {
    if (target !== master || took !== null) return
    if (operation === 'suspend') stopped ??= time
    if (operation !== 'resume' || stopped === null) return
    suspended += time - stopped
    stopped = null
  })
  context.on('searchEnded', ({ time }) => {
    took ??= time - begun - suspended
  })
  return () => took
}

export const JOB_METRICS = defineMetrics({
  /** Search nodes expanded in completed tasks. */
  nodesExpanded: totalOf('expanded', ({ nodes }) => nodes),
  /** BOUND multicasts. */
  boundFrames: countOf('packetOut', ({ packetType }) => packetType === 'BOUND'),

  /** Search time, excluding suspension. */
  searchMs: metricPerInstance(JOB, 'mean', (context) => {
    const took = searchTime(context)
    return () => {
      const nanos = took()
      return nanos === null ? null : nanos / NS_PER_MS
    }
  }),

  /** The inverse of the search time, for computing speedup. */
  searchesPerSecond: metricPerInstance(JOB, 'mean', (context) => {
    const took = searchTime(context)
    return () => {
      const nanos = took()
      return nanos === null ? null : NS_PER_SECOND / nanos
    }
  }),

  /** Processes that joined a group as its job and have not ended, at the end of the run. */
  processesAlive(context) {
    const members = new Set<EntityId>()
    context.on('joined', ({ member }) => void members.add(member))
    context.on('processDestroyed', ({ entity }) => void members.delete(entity))
    return () => members.size
  },

  /** A job is `orphaned` if a process survives although the operator has declared the job ended. */
  jobState(context) {
    const members = new Set<EntityId>()
    let isDeclaredEnded = false
    context.on('joined', ({ member }) => void members.add(member))
    context.on('processDestroyed', ({ entity }) => void members.delete(entity))
    context.on('jobEnded', () => {
      isDeclaredEnded = true
    })
    return () => (members.size === 0 ? 'ended' : isDeclaredEnded ? 'orphaned' : 'running')
  },

  /** From the Destroy of a group to the end of its last process, ms; null while one is alive. */
  stopMs: metricPerInstance(JOB, 'mean', (context) => {
    const members = new Set<EntityId>()
    let asked: number | null = null
    let last: number | null = null
    context.on('joined', ({ member }) => void members.add(member))
    context.on('controlAsked', ({ operation, time }) => {
      if (operation === 'destroy') asked ??= time
    })
    context.on('processDestroyed', ({ entity, time }) => {
      if (members.delete(entity) && asked !== null) last = time
    })
    return () =>
      asked === null || last === null || members.size > 0 ? null : (last - asked) / NS_PER_MS
  }),
})
