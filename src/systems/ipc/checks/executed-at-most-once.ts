import type { Checker, EntityId } from '../../../simulation/checks/api.ts'
import { watchLateDuplicates } from './late-duplicates.ts'

/** A scenario's `promisedWhen` states the parameters under which this is guaranteed. */
export const executedAtMostOnce: Checker = {
  id: 'executed-at-most-once',
  label: 'at-most-once execution',
  says: 'A request is executed at most once, however many copies of it arrive.',
  start(context, verdict) {
    const late = watchLateDuplicates(context)
    const times = new Map<EntityId, number>()
    context.on('executed', ({ entity, server, index }) => {
      verdict.exercised()
      const soFar = (times.get(entity) ?? 0) + 1
      times.set(entity, soFar)
      if (soFar === 1) return
      const says = `${context.nameOf(server)} executed ${context.nameOf(entity)} ${soFar} times.`
      if (!late.has(entity)) return verdict.broken(says, index)
      verdict.assumptionFailed({
        limit: 'duplicate-after-expiry',
        says: `${says} ${late.get(entity)}`,
        because: index,
      })
    })
  },
}
