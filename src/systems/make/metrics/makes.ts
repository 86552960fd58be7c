/** Build time and its lower bounds. */

import { MS_PER_SECOND, NS_PER_SECOND } from '../../../base/time-units.ts'
import { counting, defineMetrics, lastOf } from '../../../simulation/metrics/reducers.ts'
import type { FoldContext } from '../../../simulation/trace/fold.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'

export interface Make {
  begun: number | null
  ended: number | null
  jobs: number
}

export function makeOf(context: FoldContext): Make {
  const make: Make = { begun: null, ended: null, jobs: 0 }
  context.on('makeBegun', ({ time, jobs }) => {
    make.begun = time
    make.jobs = jobs
  })
  context.on('makeEnded', ({ time }) => {
    make.ended = time
  })
  return make
}

/** Null if the build did not finish. */
export const took = ({ begun, ended }: Make): number | null =>
  begun === null || ended === null ? null : ended - begun

/** Total work and critical path, ms. */
function times(context: FoldContext): () => { readonly work: number; readonly path: number } {
  const needs = new Map<number, number[]>()
  const ms = new Map<number, number>()
  context.on('fileNeeds', ({ file, prerequisite }) => {
    const its = needs.get(file)
    if (its) its.push(prerequisite)
    else needs.set(file, [prerequisite])
  })
  context.on('jobKnown', ({ file, durationMs }) => void ms.set(file, durationMs))
  return () => {
    let work = 0
    for (const each of ms.values()) work += each
    const ways = new Map<number, number>()
    let path = 0
    // Files are numbered in topological order.
    for (const file of [...new Set([...ms.keys(), ...needs.keys()])].sort((x, y) => x - y)) {
      const before = (needs.get(file) ?? []).map((each) => ways.get(each) ?? 0)
      const way = before.reduce((one, two) => Math.max(one, two), 0) + (ms.get(file) ?? 0)
      ways.set(file, way)
      path = Math.max(path, way)
    }
    return { work, path }
  }
}

/** Time in which a file server’s process had something to do while the make ran, ns. */
function serverBusy(context: FoldContext, make: Make): () => number {
  const servers = new Map<EntityId, number | null>()
  let busy = 0
  context.on('processCreated', ({ entity, program, time }) => {
    if (program === 'file-server') servers.set(entity, time)
  })
  const add = (since: number, until: number): void => {
    if (make.begun === null) return
    busy += Math.max(0, Math.min(until, make.ended ?? until) - Math.max(since, make.begun))
  }
  context.on('change:state', ({ entity, after, time }) => {
    const since = servers.get(entity)
    if (since === undefined) return
    if (after === 'receiving') {
      if (since !== null) add(since, time)
      servers.set(entity, null)
    } else if (since === null) servers.set(entity, time)
  })
  return () => busy
}

export const MAKE_METRICS = defineMetrics({
  /** From an edit until all is up to date. */
  remakeSeconds(context) {
    let from: number | null = null
    let until: number | null = null
    context.on('fileTouched', ({ time }) => {
      from = time
    })
    context.on('remakeEnded', ({ time }) => {
      until = time
    })
    return () => (from === null || until === null ? null : (until - from) / NS_PER_SECOND)
  },

  /** Targets that are out of date after an edit. */
  jobsMadeAgain: lastOf('remakeBegun', ({ jobs }) => jobs),
  /** Found by a sweep over the processors. */
  processorsAtKnee: () => () => null,

  /** Time from reading the makefile to the end of the last job. */
  makespanSeconds(context) {
    const make = makeOf(context)
    return () => {
      const nanos = took(make)
      return nanos === null ? null : nanos / NS_PER_SECOND
    }
  },

  /** Throughput of the build; speedup is a ratio of this. */
  jobsPerMinute(context) {
    const make = makeOf(context)
    return () => {
      const nanos = took(make)
      return nanos === null || nanos === 0 ? null : (make.jobs * 60 * NS_PER_SECOND) / nanos
    }
  },

  /** CPU time of the longest chain of dependent jobs. */
  criticalPathSeconds(context) {
    const ask = times(context)
    return () => {
      const { path } = ask()
      return path === 0 ? null : path / MS_PER_SECOND
    }
  },

  /** CPU time of all jobs. */
  workSeconds(context) {
    const ask = times(context)
    return () => {
      const { work } = ask()
      return work === 0 ? null : work / MS_PER_SECOND
    }
  },

  /** Busy time of the file server during the build. */
  fileServerSeconds(context) {
    const make = makeOf(context)
    const busy = serverBusy(context, make)
    return () => (make.ended === null ? null : busy() / NS_PER_SECOND)
  },

  /** Utilisation of the file server during the build. */
  fileServerBusyPercent(context) {
    const make = makeOf(context)
    const busy = serverBusy(context, make)
    return () => {
      const nanos = took(make)
      return nanos === null || nanos === 0 ? null : (100 * busy()) / nanos
    }
  },

  /** Build time over critical path: on one processor, a bound on the speedup. */
  speedupByPath(context) {
    const make = makeOf(context)
    const ask = times(context)
    return () => {
      const nanos = took(make)
      const { path } = ask()
      return nanos === null || path === 0 ? null : nanos / (path * 1e6)
    }
  },

  /** Build time over file server busy time: on one processor, a bound on the speedup. */
  speedupByServer(context) {
    const make = makeOf(context)
    const busy = serverBusy(context, make)
    return () => {
      const nanos = took(make)
      const served = busy()
      return nanos === null || served === 0 ? null : nanos / served
    }
  },

  /** Restarts of jobs that had already started. */
  targetsRebuilt: counting((context, add) => {
    const begun = new Set<number>()
    context.on('remakeBegun', () => begun.clear())
    context.on('jobOpen', ({ file }) => {
      if (begun.has(file)) add()
      begun.add(file)
    })
  }),

  /** Checksum of the output, in hex. */
  programState(context) {
    let sum: number | null = null
    context.on('programRead', ({ checksum }) => {
      sum = checksum
    })
    return () => (sum === null ? null : (sum >>> 0).toString(16).padStart(8, '0'))
  },
})
