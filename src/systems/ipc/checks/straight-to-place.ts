import type { Checker, EntityId } from '../../../simulation/checks/api.ts'

/** Buffering would show as a delay between receiving a packet and placing it. */
export const straightToPlace: Checker = {
  id: 'straight-to-place',
  label: 'no intermediate buffering',
  says: 'A received data packet is copied straight from the interface to its destination, or dropped.',
  start(context, verdict) {
    const data = new Set<EntityId>()
    const pending = new Map<EntityId, number>()
    context.on('packetOut', ({ entity, packetType }) => {
      if (packetType === 'DATA') data.add(entity)
    })
    context.on('packetIn', ({ entity, time }) => {
      if (data.has(entity)) pending.set(entity, time)
    })
    context.on(['placed', 'duplicate', 'ignored'], ({ entity, type, time, index }) => {
      if (!data.has(entity)) return
      const since = pending.get(entity)
      pending.delete(entity)
      if (type === 'placed') verdict.exercised()
      if (since === time) return
      verdict.broken(
        since === undefined
          ? `${context.nameOf(entity)} was used before it was received.`
          : `${context.nameOf(entity)} was kept for ${time - since} ns before it was used.`,
        index,
      )
    })
    return () => {
      for (const frame of pending.keys())
        verdict.broken(`${context.nameOf(frame)} was received but never copied to its destination.`)
    }
  },
}
