import type { Checker, EntityId } from '../../../simulation/checks/api.ts'
import { holdsName, watchDiskDamage } from './storage-limits.ts'

interface Server {
  readonly process: EntityId
  isPaired: boolean
  updates: number
  readonly names: Map<number, number>
}

export const replicasAgree: Checker = {
  id: 'replicas-agree',
  label: 'replicas with the same updates agree',
  says: 'Two active replicas that have applied the same number of updates agree on every name.',
  start(context, verdict) {
    const diskDamage = watchDiskDamage(context)
    const servers = new Map<EntityId, Server>()
    const of = (process: EntityId): Server => {
      const host = context.parentOf(process)
      const its = servers.get(host) ?? {
        process,
        isPaired: false,
        updates: 0,
        names: new Map(),
      }
      servers.set(host, its)
      return its
    }
    const compare = (index: number): void => {
      const together = [...servers.values()].filter(({ isPaired }) => isPaired)
      const [one, other] = together
      if (!one || !other || one.updates !== other.updates || one.updates === 0) return
      verdict.exercised()
      for (const name of new Set([...one.names.keys(), ...other.names.keys()])) {
        const [first, second] = [one.names.get(name) ?? 0, other.names.get(name) ?? 0]
        if (first === second) continue
        const limit =
          diskDamage(one.process, holdsName(name)) ?? diskDamage(other.process, holdsName(name))
        if (limit) verdict.assumptionFailed(limit)
        else
          verdict.broken(
            `After update ${one.updates} name ${name} refers to version ${first} at one server and ${second} at the other.`,
            index,
          )
      }
    }
    context.on(
      'nameLinked',
      ({ entity, entry, version }) => void of(entity).names.set(entry, version),
    )
    context.on('intentionKept', ({ entity, updates }) => {
      of(entity).updates = updates
    })
    context.on('directoryMode', ({ entity, mode, updates, index }) => {
      Object.assign(of(entity), { isPaired: mode === 'twoCopies', updates })
      compare(index)
    })
    context.on('rolledForward', ({ index }) => compare(index))
    context.on('crash', ({ entity }) => {
      const its = servers.get(entity)
      if (its) its.isPaired = false
    })
  },
}
