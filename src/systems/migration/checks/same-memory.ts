import { type Checker, type EntityId, Migrants } from '../../../simulation/checks/api.ts'

export const sameMemory: Checker = {
  id: 'same-memory',
  label: 'memory is preserved',
  says: 'A program resumes with the memory it had when it was frozen.',
  start(context, verdict) {
    const migrants = new Migrants(context)
    const frozenCopies = new Set<EntityId>()
    const thawed = new Set<EntityId>()
    context.on('guestFrozen', ({ entity }) => frozenCopies.add(entity))
    context.on('guestThawed', ({ entity, digest, index }) => {
      // An aborted migration thaws the program even if it was never frozen.
      if (!frozenCopies.delete(entity) && thawed.has(entity)) return
      thawed.add(entity)
      const frozen = migrants.of(entity)?.hash ?? null
      if (frozen === null) return
      verdict.exercised()
      if (frozen !== digest)
        verdict.broken(`${context.nameOf(entity)} resumed with different memory contents.`, index)
    })
  },
}
