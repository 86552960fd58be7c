import type { Checker, EntityId } from '../../../simulation/checks/api.ts'
import { pageRequests } from './file-servers.ts'

interface Pass {
  readonly since: number
  readonly pages: Set<string>
}

/** Covers only the first pass: later ones may hit the cache. */
export const notFasterThanDisk: Checker = {
  id: 'not-faster-than-disk',
  label: 'the disk bounds uncached reads',
  says: 'Read-ahead lets disk and network work at the same time, but no file that is new to the server arrives faster than its disk can read it.',
  start(context, verdict) {
    const passes = new Map<EntityId, Pass>()
    /** The shortest access of each machine's disk, ns. */
    const shortest = new Map<EntityId, number>()
    const opened = new Map<EntityId, number>()
    const hosts = new Map(context.setup.hosts.map(({ name, entity }) => [name, entity]))
    const requests = pageRequests(context)
    context.on('diskOpen', ({ entity, time }) => void opened.set(entity, time))
    context.on('diskClose', ({ entity, time, outcome }) => {
      const took = time - (opened.get(entity) ?? time)
      const host = context.parentOf(entity)
      if (outcome === 'done') shortest.set(host, Math.min(took, shortest.get(host) ?? took))
    })
    context.on('passBegun', ({ entity, time, pass }) => {
      if (pass === 1) passes.set(entity, { since: time, pages: new Set() })
      else passes.delete(entity)
    })
    context.on('readDone', ({ entity, time, index }) => {
      const pass = passes.get(entity)
      const begun = requests.get(entity)
      if (!pass || !begun) return
      const host = hosts.get(begun.server.split('.')[0] as string) ?? -1
      const disk = shortest.get(host)
      pass.pages.add(begun.page)
      if (disk === undefined) return
      verdict.exercised()
      if (time - pass.since >= pass.pages.size * disk) return
      verdict.broken(
        `${context.nameOf(entity)} had ${pass.pages.size} pages sooner than the disk can read them.`,
        index,
      )
    })
  },
}
