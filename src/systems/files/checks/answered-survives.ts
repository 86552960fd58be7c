import type { Checker, EntityId, FoldContext } from '../../../simulation/checks/api.ts'
import { pageRequests } from './file-servers.ts'
import { diskDamage, report } from './limits.ts'
import { platters } from './platters.ts'

interface Answered {
  readonly host: string
  readonly page: string
  readonly bytes: number
}

/** Tells whether a block has held a write's data, or was torn before that write was acknowledged. */
function watchBlocks(context: FoldContext): (bytes: number, block: number) => boolean {
  const opened = new Map<EntityId, number>()
  const blocks = new Set<string>()
  /** The data of each process's unacknowledged write. */
  const writing = new Map<EntityId, number>()
  context.on('writeBegun', ({ entity, digest }) => writing.set(entity, digest))
  context.on('writeDone', ({ entity }) => writing.delete(entity))
  context.on('blockTorn', ({ block }) => {
    for (const bytes of writing.values()) blocks.add(`${bytes} ${block}`)
  })
  context.on('diskOpen', ({ entity, block }) => opened.set(entity, block))
  context.on('diskClose', ({ entity, hash }) => blocks.add(`${hash} ${opened.get(entity)}`))
  return (bytes, block) => blocks.has(`${bytes} ${block}`)
}

export const answeredSurvives: Checker = {
  id: 'answered-survives',
  label: 'acknowledged writes are durable',
  says: 'Every acknowledged write is on disk when the server crashes.',
  start(context, verdict) {
    const isOnDisk = platters(context)
    const damage = diskDamage(context, undefined, 'present')
    const isBlockOf = watchBlocks(context)
    const last = new Map<string, Answered>()
    const requests = pageRequests(context, ({ server, page, bytes }) => {
      // During an overwrite the disk may hold either value.
      if (bytes !== null) last.delete(`${server} ${page}`)
    })
    context.on('writeDone', ({ entity, digest }) => {
      const begun = requests.get(entity)
      if (!begun) return
      const { server, page } = begun
      last.set(`${server} ${page}`, { host: server.split('.')[0] as string, page, bytes: digest })
    })
    context.on(['diskLost', 'diskReplaced'], ({ entity }) => {
      const server = context.nameOf(context.parentOf(entity))
      if ([...last.values()].some(({ host }) => host === server))
        report(verdict, damage(server), 'Acknowledged writes are no longer on disk.')
    })
    context.on('crash', ({ entity, index }) => {
      for (const [key, { host, page, bytes }] of last) {
        if (host !== context.nameOf(entity)) continue
        verdict.exercised()
        if (isOnDisk(entity, bytes)) continue
        last.delete(key)
        report(
          verdict,
          damage(host, ({ block }) => block === null || isBlockOf(bytes, block)),
          `The acknowledged write of ${page} is not on ${host}’s disk.`,
          index,
        )
      }
    })
  },
}
