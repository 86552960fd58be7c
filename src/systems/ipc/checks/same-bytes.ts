import type { Checker, EntityId } from '../../../simulation/checks/api.ts'

/** Compares the hashes that the two kernels compute independently. */
export const sameBytes: Checker = {
  id: 'same-bytes',
  label: 'data arrives unchanged',
  says: 'The bytes received equal the bytes sent.',
  start(context, verdict) {
    const sources = new Map<EntityId, number>()
    const sent = new Map<EntityId, number>()
    /** Transfers and replies whose data has not arrived yet. */
    const owed = new Set<EntityId>()
    context.on('content', ({ entity, hash, side, index }) => {
      if (side === 'source') {
        sources.set(entity, hash)
        owed.add(entity)
      } else if (side === 'sent') sent.set(entity, hash)
      else {
        verdict.exercised()
        const theirs = side === 'destination' ? sources : sent
        if (side === 'destination') owed.delete(entity)
        if (theirs.get(entity) !== hash)
          verdict.broken(
            `The data received for ${context.nameOf(entity)} differs from the data sent.`,
            index,
          )
      }
    })
    const over = (entity: EntityId, index: number) => {
      if (!owed.delete(entity)) return
      verdict.broken(`${context.nameOf(entity)} completed with data missing.`, index)
    }
    context.on('moveClose', ({ entity, result, index }) => {
      if (result === 'done') over(entity, index)
    })
    context.on('sendClose', ({ entity, result, index }) => {
      if (result === 'replied') over(entity, index)
    })
  },
}
