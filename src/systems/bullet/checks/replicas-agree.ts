import type { Checker } from '../../../trace/fold.ts'
import { Kind } from '../../../trace/kinds.ts'
import type { EntityId } from '../../../trace/record.ts'
import { DirectoryMode } from '../records.ts'
import { watchDiskDamage } from './storage-limits.ts'

interface Server {
  readonly process: EntityId
  mode: number
  updates: number
  readonly names: Map<number, number>
}

export const replicasAgree: Checker = {
  id: 'replicas-agree',
  label: 'directory replicas agree',
  says: 'Two active replicas that have applied the same number of updates agree on every name.',
  start(context, verdict) {
    const diskDamage = watchDiskDamage(context)
    const servers = new Map<EntityId, Server>()
    const of = (process: EntityId): Server => {
      const host = context.parentOf(process)
      const its = servers.get(host) ?? {
        process,
        mode: DirectoryMode.waits,
        updates: 0,
        names: new Map(),
      }
      servers.set(host, its)
      return its
    }
    const compare = (index: number): void => {
      const together = [...servers.values()].filter(({ mode }) => mode === DirectoryMode.twoCopies)
      const [one, other] = together
      if (!one || !other || one.updates !== other.updates || one.updates === 0) return
      verdict.exercised()
      for (const name of new Set([...one.names.keys(), ...other.names.keys()])) {
        const [first, second] = [one.names.get(name) ?? 0, other.names.get(name) ?? 0]
        if (first === second) continue
        const limit = diskDamage(one.process) ?? diskDamage(other.process)
        if (limit) verdict.assumptionFailed(limit)
        else
          verdict.broken(
            `After update ${one.updates} name ${name} refers to version ${first} at one server and ${second} at the other.`,
            index,
          )
      }
    }
    context.observe([Kind.nameLinked], ({ entity, a, b }) => void of(entity).names.set(a, b))
    context.observe([Kind.intentionKept], ({ entity, a }) => {
      of(entity).updates = a
    })
    context.observe([Kind.directoryMode], ({ entity, a, b, index }) => {
      Object.assign(of(entity), { mode: a, updates: b })
      compare(index)
    })
    context.observe([Kind.rolledForward], ({ index }) => compare(index))
    context.observe([Kind.crash], ({ entity }) => {
      const its = servers.get(entity)
      if (its) its.mode = DirectoryMode.waits
    })
    return {}
  },
}
