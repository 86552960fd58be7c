/** Liveness of transactions, at the participants and at the clients. */

import { type EntityId, type KnownLimit, livenessCheck } from '../../../simulation/checks/api.ts'
import { Blocking, isClient } from './blocking.ts'

export const transactionsTerminate = livenessCheck({
  id: 'transactions-terminate',
  label: 'Termination: every participant decides',
  says: 'Every running participant eventually commits or aborts. One that is in doubt needs the coordinator for that, or in three-phase commit a quorum.',
  deadlineMs: 40_000,
  track(context, operations, faults) {
    const blocking = new Blocking(context, faults)
    context.on(['change:branchState', 'recovered'], (at) => {
      const { entity } = at
      const client = context.parentOf(entity)
      const state = at.type === 'recovered' ? at.state : at.after
      const name = context.localName(entity)
      if (state === 'prepared')
        operations.begin([entity], at, {
          client,
          what: `the in-doubt transaction ${name}`,
          pacedBy: () => blocking.neededInDoubt(entity),
          limit: () => blocking.inDoubt(entity),
        })
      else if (state === 'active' && client !== blocking.coordinatorOf(entity))
        operations.begin([entity], at, { client, what: name, limit: () => blocking.local(entity) })
      else operations.finish([entity])
    })
  },
})

export const requestsFinish = livenessCheck({
  id: 'transaction-requests-finish',
  label: 'every client request finishes',
  says: 'Every request of a surviving client gets a reply or an error, unless it waits for a lock of a blocked transaction.',
  deadlineMs: 40_000,
  track(context, operations, faults) {
    const blocking = new Blocking(context, faults)
    const awaited = new Map<EntityId, EntityId>()
    const holders = new Map<EntityId | undefined, EntityId>()
    context.on('lockAwaited', ({ entity, waiter }) => awaited.set(waiter, entity))
    context.on('change:lockHolder', ({ entity, after }) => holders.set(entity, after))
    context.on('sendOpen', (at) => {
      const client = context.parentOf(at.entity)
      if (!isClient(context, client)) return
      awaited.delete(client)
      const server = context.parentOf(at.destination < 0 ? client : at.destination)
      const holder = (): EntityId => holders.get(awaited.get(client)) ?? -1
      const pacedBy = (): readonly EntityId[] =>
        holder() >= 0 ? blocking.neededInDoubt(holder()) : []
      const limit = (): KnownLimit | null => {
        if (holder() >= 0) return blocking.inDoubt(holder())
        return blocking.undecidedAt(server) ?? blocking.unavailable(server, server)
      }
      operations.begin([at.entity], at, { client, what: 'a request', pacedBy, limit })
    })
    context.on('sendClose', ({ entity }) => operations.finish([entity]))
  },
})
