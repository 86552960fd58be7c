import type { Checker, EntityId, RecordIndex } from '../../../checks/api.ts'

/** Holds if the cable and the frames have legal lengths. */
export const everyCollisionSeen: Checker = {
  id: 'every-collision-seen',
  label: 'senders detect every collision in time',
  says: 'A station whose frame collides detects it within one slot time (512 bits at 10 Mb/s).',
  start(context, verdict) {
    const { slotBits = 512, bitNs = 100 } = context.setup.cable
    const slotNs = slotBits * bitNs
    /** The start of each frame's latest attempt. */
    const started = new Map<EntityId, number>()
    let rewiredNs = Number.NEGATIVE_INFINITY
    const report = (frame: EntityId, says: string, because: RecordIndex): void => {
      if (rewiredNs < (started.get(frame) ?? 0) - slotNs) return verdict.broken(says, because)
      verdict.assumptionFailed({
        limit: 'cable-changed',
        says: `${says} The cable was cut or reconnected while the signals were travelling.`,
        because,
      })
    }
    context.on(['cableCut', 'cableHealed'], ({ time }) => {
      rewiredNs = time
    })
    context.on('transmitOpen', ({ time, entity }) => started.set(context.parentOf(entity), time))
    context.on('collision', ({ time, entity, index }) => {
      verdict.exercised()
      const frame = context.parentOf(entity)
      const elapsedNs = time - (started.get(frame) ?? time)
      if (elapsedNs <= slotNs) return
      const bits = Math.round(elapsedNs / bitNs)
      report(
        frame,
        `${context.nameOf(entity)} detected its collision only after ${bits} bits.`,
        index,
      )
    })
    context.on('damaged', ({ entity, receiver, reason, index }) => {
      if (reason !== 'collision' && reason !== 'ownTransmission') return
      verdict.exercised()
      report(
        entity,
        `${context.nameOf(entity)} collided at ${context.nameOf(receiver)}, and its sender did not detect it.`,
        index,
      )
    })
  },
}
