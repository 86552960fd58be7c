/** File server utilization, service demands and data loss. */

import { Bursts } from '../../../metrics/busy.ts'
import type { FoldContext, Metric } from '../../../trace/fold.ts'
import type { EntityId } from '../../../trace/record.ts'
import { NS_PER_MS } from '../../../trace/time-units.ts'
import { FileSpan, fileServerHosts } from './file-span.ts'

/** Collects a resource’s busy intervals. */
type Gather = (
  context: FoldContext,
  add: (since: number, until: number) => void,
) => (endNs: number) => void

function gathered(
  name: string,
  gather: Gather,
  of: (busy: number, span: FileSpan) => number | null,
): Metric {
  return {
    name,
    start(context) {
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
    },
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
/** Disk utilization of the file servers. */
export const diskBusyPercent = gathered('diskBusyPercent', disks, percent)
/** Processor utilization of the file servers. */
export const serverCpuPercent = gathered('serverCpuPercent', processors, percent)
/** Disk time per request. */
export const requestDiskMs = gathered('requestDiskMs', disks, eachRequest)
/** Server processor time per request. */
export const requestCpuMs = gathered('requestCpuMs', processors, eachRequest)
/** Network time per request. */
export const requestWireMs = gathered('requestWireMs', wire, eachRequest)

/** The hashes of a host’s disk blocks. */
function surfaces(context: FoldContext): (host: EntityId) => ReadonlySet<number> {
  const opened = new Map<EntityId, number>()
  const blocks = new Map<EntityId, Map<string, number>>()
  context.on('diskOpen', ({ entity, block }) => void opened.set(entity, block))
  context.on('diskClose', ({ entity, hash }) => {
    const host = context.parentOf(entity)
    const its = blocks.get(host) ?? new Map<string, number>()
    blocks.set(host, its)
    its.set(`${entity} ${opened.get(entity)}`, hash)
  })
  return (host) => new Set(blocks.get(host)?.values())
}

/** Acknowledged bytes that were not on disk when the server crashed. */
export const bytesLost: Metric = {
  name: 'bytesLost',
  start(context) {
    const onDisk = surfaces(context)
    const hosts = fileServerHosts(context)
    const serving = new Map<EntityId, EntityId>()
    /** The last acknowledged hash of each page, by host. */
    const answered = new Map<EntityId, Map<string, number>>()
    let bytes = 0
    context.on('sendOpen', ({ entity, destination }) => {
      if (destination >= 0) serving.set(context.parentOf(entity), context.parentOf(destination))
    })
    context.on('writeDone', ({ entity, file, page, digest }) => {
      const host = serving.get(entity)
      if (host === undefined) return
      const pages = answered.get(host) ?? new Map<string, number>()
      answered.set(host, pages.set(`${file} ${page}`, digest))
    })
    context.on('crash', ({ entity }) => {
      if (!hosts.has(entity)) return
      const disk = context.setup.hosts.find((host) => host.entity === entity)?.disks?.[0]
      const there = onDisk(entity)
      for (const hash of answered.get(entity)?.values() ?? [])
        if (!there.has(hash)) bytes += disk?.blockBytes ?? 0
      answered.delete(entity)
    })
    return () => bytes
  },
}

export const FILE_SERVER_METRICS: readonly Metric[] = [
  diskBusyPercent,
  serverCpuPercent,
  requestDiskMs,
  requestCpuMs,
  requestWireMs,
  bytesLost,
]
