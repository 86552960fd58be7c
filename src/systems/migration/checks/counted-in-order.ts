import type { Checker, EntityId, FoldContext, KnownLimit } from '../../../simulation/checks/api.ts'
import { Faults, Migrants, NONE, stalls } from '../../../simulation/checks/api.ts'
import { watchLateDuplicates } from '../../ipc/checks/late-duplicates.ts'

/** The limit that explains a client's count being too high by `excess`: so many late copies of its Sends have run. */
function lateExecutions(
  context: FoldContext,
): (client: EntityId, excess: number) => KnownLimit | null {
  const late = watchLateDuplicates(context)
  /** Sends that have been executed or have ended, so that a further execution is one too many. */
  const spent = new Set<EntityId>()
  const sentences = new Map<EntityId, string[]>()
  context.on('sendClose', ({ entity }) => spent.add(entity))
  context.on('executed', ({ entity }) => {
    const [client, says] = [context.parentOf(entity), late.get(entity)]
    if (says && spent.has(entity)) sentences.set(client, [...(sentences.get(client) ?? []), says])
    spent.add(entity)
  })
  return (client, excess) => {
    const its = sentences.get(client)
    return its?.length === excess
      ? { limit: 'duplicate-after-expiry', says: its.at(-1) ?? '' }
      : null
  }
}

export const countedInOrder: Checker = {
  id: 'counted-in-order',
  label: 'every request runs once and is answered',
  says: 'Every request to a migrating program is executed once and answered, as long as the program survives and is reachable.',
  start(context, verdict) {
    const migrants = new Migrants(context)
    const faults = new Faults(context)
    /** Each client's first destination, which identifies its program, and when its previous request was answered. */
    const homes = new Map<EntityId, EntityId>()
    const copiesOf = new Map<EntityId, readonly EntityId[] | undefined>()
    const answeredNs = new Map<EntityId, number>()
    const lateLimit = lateExecutions(context)
    const stallOf = stalls(context, faults)
    /** What has ended each process. */
    const deaths = new Map<EntityId, string>()
    context.on('sendOpen', ({ entity, destination }) => {
      const client = context.parentOf(entity)
      if (!homes.has(client)) homes.set(client, destination)
      if (!copiesOf.get(client))
        copiesOf.set(client, migrants.of(homes.get(client) ?? NONE)?.copies)
    })

    const terminatedNs = new Map<EntityId, number>()
    context.on('processDestroyed', ({ entity, reason, time }) => {
      if (faults.terminated.has(entity)) terminatedNs.set(entity, time)
      if (reason === 'crash' || faults.terminated.has(entity))
        deaths.set(entity, faults.deathOf(entity))
    })
    context.on('migrationEnded', ({ entity, outcome }) => {
      const program = migrants.of(entity)
      if (outcome !== 'lost' || !program) return
      const { taker, frozen, frozenNs, copies } = program
      if (faults.isDown(taker, frozenNs))
        deaths.set(copies.at(-1) ?? NONE, `${context.nameOf(faults.hostOf(taker))} crashed`)
      else if (frozen && faults.terminated.has(taker))
        deaths.set(copies.at(-1) ?? NONE, faults.deathOf(taker))
    })
    const limitOf = (client: EntityId, nowNs: number): KnownLimit | null => {
      const home = homes.get(client) ?? NONE
      const copies = copiesOf.get(client) ?? [home]
      const sinceNs = answeredNs.get(client) ?? 0
      // The program's other processes migrate without one that was terminated.
      const killed = copies.find((copy) => (terminatedNs.get(copy) ?? -1) >= sinceNs)
      const death =
        deaths.get(killed ?? copies.at(-1) ?? NONE) ??
        (sinceNs === 0 ? deaths.get(home) : undefined)
      if (death) return { limit: 'program-lost', says: `${death}, and the program was lost.` }
      const apart = copies.find((copy) => faults.arePartitioned(client, copy, sinceNs))
      if (apart !== undefined)
        return {
          limit: 'partitioned',
          says: `A partition separated it from ${context.nameOf(faults.hostOf(apart))}.`,
        }
      const stall = stallOf([client, ...copies], sinceNs, nowNs)
      return stall ? { limit: 'host-paused', says: `${stall}, and the request timed out.` } : null
    }
    context.on('countHeard', ({ entity, sent, count, index, time }) => {
      verdict.exercised()
      if (sent === count) return void answeredNs.set(entity, time)
      const says = `${context.nameOf(entity)} got ${count < 0 ? 'no reply' : `the reply ${count}`} to request ${sent}.`
      const known = count < 0 ? limitOf(entity, time) : lateLimit(entity, count - sent)
      if (known)
        verdict.assumptionFailed({ ...known, says: `${says} ${known.says}`, because: index })
      else verdict.broken(says, index)
    })
  },
}
