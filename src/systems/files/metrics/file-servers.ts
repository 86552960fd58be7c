/** File server utilization and service demands. */

import { NS_PER_MS } from '../../../base/time-units.ts'
import { Bursts } from '../../../simulation/metrics/busy.ts'
import { defineMetrics } from '../../../simulation/metrics/reducers.ts'
import type { FoldContext, Measure } from '../../../simulation/trace/fold.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'
import { bytesLost } from './bytes-lost.ts'
import { FileSpan, fileServerHosts } from './file-span.ts'

/** Collects a resource’s busy intervals. */
type Gather = (
  context: FoldContext,
  add: (since: number, until: number) => void,
) => (endNs: number) => void

function gathered(gather: Gather, of: (busy: number, span: FileSpan) => number | null): Measure {
  return (context) => {
    const span = new FileSpan(context)
    const busy: (readonly [number, number])[] = []
    const finish = gather(context, (since, until) => busy.push([since, until]))
    return (endNs) => {
      finish(endNs)
      return of(
        busy.reduce((sum, [from, to]) => sum + span.within(from, to), 0),
        span,
      )
    }
  }
}

const disks: Gather = (context, add) => {
  const hosts = fileServerHosts(context)
  const opened = new Map<EntityId, number>()
  context.on('diskOpen', ({ entity, time }) => {
    if (hosts.has(context.parentOf(entity))) opened.set(entity, time)
  })
  context.on('diskClose', ({ entity, time }) => {
    const since = opened.get(entity)
    if (since !== undefined) add(since, time)
  })
  return () => {}
}
const processors: Gather = (context, add) => {
  const hosts = fileServerHosts(context)
  const its = new Set(
    context.setup.hosts.filter(({ entity }) => hosts.has(entity)).map((host) => host.processor),
  )
  const bursts = new Bursts(context, (processor, since, until) => {
    if (its.has(processor)) add(since, until)
  })
  return (endNs) => bursts.end(endNs)
}
const wire: Gather = (context, add) => {
  const opened = new Map<EntityId, number>()
  context.on('transmitOpen', ({ entity, time }) => void opened.set(entity, time))
  context.on('transmitClose', ({ entity, time }) => add(opened.get(entity) ?? time, time))
  return () => {}
}

const percent = (busy: number, span: FileSpan) => span.percent(busy)
const eachRequest = (busy: number, { requests }: FileSpan) =>
  requests === 0 ? null : busy / requests / NS_PER_MS

export const FILE_SERVER_METRICS = defineMetrics({
  /** Disk utilization of the file servers. */
  diskBusyPercent: gathered(disks, percent),
  /** Processor utilization of the file servers. */
  serverCpuPercent: gathered(processors, percent),
  /** Disk time per request. */
  requestDiskMs: gathered(disks, eachRequest),
  /** Server processor time per request. */
  requestCpuMs: gathered(processors, eachRequest),
  /** Network time per request. */
  requestWireMs: gathered(wire, eachRequest),

  bytesLost,

  /** What the saver reads back: `new` for what it wrote, `old` for other data, or `nothing`. Null without a saver. */
  readBack(context) {
    const savers = new Set<EntityId>()
    let written: number | undefined
    let found = 'nothing'
    context.on('processCreated', ({ entity, program }) => {
      if (program === 'file-saver') savers.add(entity)
    })
    context.on('writeBegun', ({ entity, digest }) => {
      if (savers.has(entity)) written = digest
    })
    context.on('readDone', ({ entity, digest }) => {
      if (savers.has(entity)) found = digest === written ? 'new' : 'old'
    })
    return () => (savers.size > 0 ? found : null)
  },
})
