import type { Checker } from '../../../checks/api.ts'
import { pageRequests } from './file-servers.ts'
import { diskDamage, report } from './limits.ts'
import { platters } from './platters.ts'

interface Answered {
  readonly host: string
  readonly page: string
  readonly bytes: number
}

export const answeredSurvives: Checker = {
  id: 'answered-survives',
  label: 'acknowledged writes are durable',
  says: 'Every acknowledged write is on disk when the server crashes.',
  start(context, verdict) {
    const isOnDisk = platters(context)
    const damage = diskDamage(context, undefined, 'present')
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
          damage(host),
          `The acknowledged write of ${page} is not on ${host}’s disk.`,
          index,
        )
      }
    })
  },
}
