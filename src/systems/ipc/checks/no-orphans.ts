import type { Checker, EntityId } from '../../../simulation/checks/api.ts'

/** Applies once the server's kernel receives a packet from the client's next incarnation. */
export const noOrphans: Checker = {
  id: 'no-orphans',
  label: 'no work for a restarted client',
  says: 'Once a machine has heard from a client that restarted, it stops working on that client’s old requests.',
  start(context, verdict) {
    /** The dead processes of each host. */
    const dead = new Map<EntityId, Set<EntityId>>()
    /** Each server's unanswered requests, oldest first. */
    const work = new Map<EntityId, EntityId[]>()
    const orphans = new Set<EntityId>()
    const reported = new Set<EntityId>()
    const clientOf = (exchange: EntityId) => context.parentOf(exchange)
    const end = (exchange: EntityId) => {
      for (const list of work.values()) {
        const at = list.indexOf(exchange)
        if (at >= 0) list.splice(at, 1)
      }
    }
    context.on('processDestroyed', ({ entity }) => {
      work.delete(entity)
      const machine = context.parentOf(entity)
      dead.set(machine, (dead.get(machine) ?? new Set()).add(entity))
    })
    context.on('received', ({ entity, receiver }) => {
      work.set(receiver, [...(work.get(receiver) ?? []), entity])
    })
    context.on(['replied', 'orphanEnded'], ({ entity }) => end(entity))
    context.on('packetIn', ({ entity, receiver }) => {
      const sender = clientOf(context.parentOf(entity))
      const machine = context.parentOf(sender)
      const former = dead.get(machine)
      if (machine === receiver || !former || former.has(sender)) return
      for (const [process, exchanges] of work) {
        if (context.parentOf(process) !== receiver) continue
        for (const exchange of exchanges) if (former.has(clientOf(exchange))) orphans.add(exchange)
      }
      verdict.exercised()
    })
    context.on('burstOpen', ({ owner, index }) => {
      const exchange = owner < 0 ? undefined : work.get(owner)?.at(-1)
      if (exchange === undefined || !orphans.has(exchange) || reported.has(exchange)) return
      reported.add(exchange)
      verdict.broken(
        `${context.nameOf(owner)} is still executing ${context.nameOf(exchange)}, although its kernel has heard from the restarted client.`,
        index,
      )
    })
  },
}
