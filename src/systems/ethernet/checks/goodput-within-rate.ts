import type { Checker, EntityId } from '../../../simulation/checks/api.ts'

/** A tap hears one signal at a time, so no station can have received more bits than the line has time for. */
export const goodputWithinRate: Checker = {
  id: 'goodput-within-rate',
  label: 'goodput is within capacity',
  says: 'No station receives more data than the cable can carry in the time.',
  start(context, verdict) {
    const { bitNs = 100 } = context.setup.cable
    const frames = new Map<EntityId, { bits: number; receivers: Set<EntityId> }>()
    const received = new Map<EntityId, number>()
    context.on('transmitOpen', ({ entity, bits }) =>
      frames.set(context.parentOf(entity), { bits, receivers: new Set() }),
    )
    context.on('accepted', ({ entity, receiver }) => {
      verdict.exercised()
      const frame = frames.get(entity)
      // An injected duplicate takes no time on the cable; `conservation` reports any other.
      if (!frame || frame.receivers.has(receiver)) return
      frame.receivers.add(receiver)
      received.set(receiver, (received.get(receiver) ?? 0) + frame.bits)
    })
    // Receptions come within a crossing of the frame's end, so the table is kept small by the tally.
    context.on('tally', ({ entity }) => frames.delete(context.parentOf(entity)))
    return (endNs) => {
      for (const [host, sum] of received) {
        if (sum * bitNs <= endNs) continue
        verdict.broken(
          `${context.nameOf(host)} received ${sum} bits in ${endNs} ns, which is more than the line carries.`,
        )
      }
    }
  },
}
