/** The measurement interval of file server metrics. */
import type { FoldContext } from '../../../simulation/trace/fold.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'

const SERVER_ROLE = 'file-server'

export function fileServerHosts(context: FoldContext): ReadonlySet<EntityId> {
  const hosts = context.setup.hosts.filter(({ role }) => role === SERVER_ROLE)
  return new Set(hosts.map(({ entity }) => entity))
}

/** From the first request of a measured client after the warm-up to the last reply, ns. */
export class FileSpan {
  from = -1
  to = -1
  /** Completed in the interval, by any client. */
  requests = 0
  readonly measured = new Set<EntityId>()

  constructor(context: FoldContext) {
    const hosts = fileServerHosts(context)
    const asking = new Set<EntityId>()
    context.on('passBegun', ({ entity }) => void this.measured.add(entity))
    context.on('sendOpen', ({ entity, time, destination }) => {
      const process = context.parentOf(entity)
      if (
        destination < 0 ||
        !this.measured.has(process) ||
        !hosts.has(context.parentOf(destination))
      )
        return
      if (time < context.warmUpNs) return
      asking.add(process)
      if (this.from < 0) this.from = time
    })
    let since = 0
    context.on(['readDone', 'writeDone'], ({ entity, time }) => {
      if (this.from >= 0) since++
      if (!asking.has(entity)) return
      this.to = time
      this.requests = since
    })
  }

  percent(busy: number): number | null {
    return this.to > this.from ? (100 * busy) / (this.to - this.from) : null
  }
  /** The overlap with another interval. */
  within(from: number, to: number): number {
    return Math.max(0, Math.min(to, this.to) - Math.max(from, this.from))
  }
}
