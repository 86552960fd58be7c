import type { Checker, EntityId } from '../../../simulation/checks/api.ts'
import { holdsName, watchDiskDamage, watchSplitBrain } from './storage-limits.ts'

export const noLostUpdate: Checker = {
  id: 'no-lost-update',
  label: 'no update is lost',
  says: 'Each new version of a name is derived from the version that it replaces.',
  start(context, verdict) {
    const splitBrain = watchSplitBrain(context)
    const diskDamage = watchDiskDamage(context)
    const madeFrom = new Map<number, number>()
    const denotes = new Map<string, number>()
    const holders = new Set<EntityId>()
    const isMadeFrom = (version: number, earlier: number): boolean => {
      for (let each: number | undefined = version; each; each = madeFrom.get(each))
        if (each === earlier) return true
      return earlier === 0
    }
    context.on('basedOn', ({ version, base }) => void madeFrom.set(version, base))
    context.on(['diskLost', 'diskReplaced'], ({ entity, index }) => {
      if (!holders.delete(context.parentOf(entity)) || holders.size > 0) return
      verdict.assumptionFailed({
        limit: 'disk-data-lost',
        says: `${context.nameOf(entity)} is lost, and it was the last disk that held the directory.`,
        because: index,
      })
    })
    context.on('nameLinked', ({ entity, entry, version, index }) => {
      holders.add(context.parentOf(entity))
      const key = `${context.parentOf(entity)} ${entry}`
      const before = denotes.get(key) ?? 0
      denotes.set(key, version)
      if (before === version || before === 0) return
      verdict.exercised()
      if (isMadeFrom(version, before)) return
      const limit = splitBrain() ?? diskDamage(entity, holdsName(entry))
      if (limit) verdict.assumptionFailed(limit)
      else
        verdict.broken(
          `At ${context.nameOf(entity)} the name moves to a version that was not derived from the one that it replaces.`,
          index,
        )
    })
  },
}
