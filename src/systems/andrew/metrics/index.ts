import { MEAN, metricsFor } from '../../../simulation/metrics/reducers.ts'
import type { Measure } from '../../../simulation/trace/fold.ts'
import { metricPerInstance, programOf } from '../../../simulation/trace/per-instance.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'
import { LOAD_KINDS, ServerLoad } from '../../../simulation/trace/server-load.ts'

type Totals = Record<'begun' | 'finished' | 'ns' | 'calls' | 'validations', number>

function ofBenchmarks(read: (totals: Totals) => number | null): Measure {
  return (context) => {
    const totals = { begun: 0, finished: 0, ns: 0, calls: 0, validations: 0 }
    const starts = new Map<EntityId, number>()
    context.on('benchmarkPhase', ({ entity, time, phase }) => {
      if (phase === 'MakeDir') totals.begun = starts.set(entity, time).size
      if (phase !== 'done') return
      totals.finished++
      totals.ns += time - (starts.get(entity) ?? time)
    })
    context.on('fileServerCalled', ({ entity, call }) => {
      if (!starts.has(entity)) return
      totals.calls++
      if (call === 'validate') totals.validations++
    })
    return () => (totals.finished > 0 ? read(totals) : null)
  }
}

export const metrics = metricsFor(['andrew-benchmark', 'file-sharer'], {
  /** Found by a sweep over the load units. */
  crossoverLoad: () => () => null,

  /** Mean duration of the benchmarks; null if one of them does not finish. */
  benchmarkSeconds: ofBenchmarks(({ ns, begun, finished }) =>
    finished < begun ? null : ns / finished / 1e9,
  ),

  /** Successful server calls of all benchmarks. */
  serverCalls: ofBenchmarks(({ calls }) => calls),
  /** The share of those calls that only validate a copy or fetch attributes. */
  validationPercent: ofBenchmarks(({ calls, validations }) => (100 * validations) / calls),

  /** Server processor utilization during the benchmarks. None for AFS-1, whose fitted cost includes paging. */
  serverCpuPercent(context) {
    const load = new ServerLoad(context.setup, Number.POSITIVE_INFINITY)
    let percent: number | null = null
    context.on(LOAD_KINDS, (record) => load.add(record))
    context.on('benchmarkPhase', ({ entity, time, phase }) => {
      load.fromNs = Math.min(load.fromNs, time)
      if (phase === 'done' && programOf(context, entity)?.args.design !== 'afs-1')
        percent = (100 * load.totals.processor) / (time - load.fromNs)
    })
    return () => percent
  },

  /** Reads of contents that an acknowledged write had replaced before the read began. */
  staleReads: metricPerInstance(
    { 'volume-server': 'group', 'file-sharer': 'group', 'andrew-benchmark': 'group' },
    'sum',
    (context) => {
      const written = new Map<string, number[]>()
      const before = new Map<EntityId, number[]>()
      let stale = 0
      context.on('contentsWritten', ({ digest, path }) =>
        written.set(path, [digest, ...(written.get(path) ?? [])]),
      )
      context.on('fileCallBegun', ({ entity, path }) => before.set(entity, written.get(path) ?? []))
      context.on('contentsRead', ({ entity, digest }) => {
        if ((before.get(entity)?.indexOf(digest) ?? 0) > 0) stale++
      })
      return () => stale
    },
  ),

  /** Mean time of a successful write of the shared file, callback breaks included. */
  storeMs(context) {
    const since = new Map<EntityId, number>()
    const times: number[] = []
    context.on(['contentsWriting', 'contentsWritten'], ({ type, entity, time }) => {
      if (programOf(context, entity)?.program !== 'file-sharer') return
      if (type === 'contentsWriting') since.set(entity, time)
      else times.push((time - (since.get(entity) ?? time)) / 1e6)
    })
    return () => MEAN(times)
  },
})
