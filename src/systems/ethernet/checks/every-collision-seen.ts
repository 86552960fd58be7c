import type {
  Checker,
  EntityId,
  FoldContext,
  RecordIndex,
  Verdict,
} from '../../../simulation/checks/api.ts'

/** Follows each frame's latest attempt, and reports the collisions that its sender has not detected in time. */
class Attempts {
  private readonly attempts = new Map<EntityId, { readonly time: number; readonly bits: number }>()
  private rewiring = { time: Number.NEGATIVE_INFINITY, what: '' }
  private readonly context: FoldContext
  private readonly verdict: Verdict
  /** How long a signal may still be travelling after it has begun. */
  private readonly travelNs: number

  constructor(context: FoldContext, verdict: Verdict, travelNs: number) {
    this.context = context
    this.verdict = verdict
    this.travelNs = travelNs
    context.on(['cableCut', 'cableHealed'], ({ type, time, metre }) => {
      this.rewiring = { time, what: `${type === 'cableCut' ? 'cut' : 'reconnected'} at ${metre} m` }
    })
    context.on('transmitOpen', ({ time, entity, bits }) =>
      this.attempts.set(context.parentOf(entity), { time, bits }),
    )
  }

  of(frame: EntityId): { readonly time: number; readonly bits: number } {
    return this.attempts.get(frame) ?? { time: 0, bits: 0 }
  }

  report(frame: EntityId, says: string, because: RecordIndex): void {
    const { time, what } = this.rewiring
    if (time < this.of(frame).time - this.travelNs) return this.verdict.broken(says, because)
    this.verdict.assumptionFailed({
      limit: 'cable-changed',
      says: `${says} The cable was ${what} while the signals were travelling.`,
      because,
    })
  }

  requireDetection(isCovered: (frame: EntityId) => boolean): void {
    const { context, verdict } = this
    context.on(
      'collision',
      ({ entity }) => isCovered(context.parentOf(entity)) && verdict.exercised(),
    )
    context.on('damaged', ({ entity, receiver, reason, index }) => {
      if ((reason !== 'collision' && reason !== 'ownTransmission') || !isCovered(entity)) return
      verdict.exercised()
      this.report(
        entity,
        `${context.nameOf(entity)} collided at ${context.nameOf(receiver)}, and its sender did not detect it.`,
        index,
      )
    })
  }
}

/** Holds if the cable and the frames have legal lengths. */
export const everyCollisionSeen: Checker = {
  id: 'every-collision-seen',
  label: 'senders detect every collision in time',
  says: 'A station whose frame collides detects it within one slot time (512 bits at 10 Mb/s).',
  start(context, verdict) {
    const { slotBits = 512, bitNs = 100 } = context.setup.cable
    const slotNs = slotBits * bitNs
    const attempts = new Attempts(context, verdict, slotNs)
    attempts.requireDetection(() => true)
    context.on('collision', ({ time, entity, index }) => {
      const frame = context.parentOf(entity)
      const elapsedNs = time - attempts.of(frame).time
      if (elapsedNs <= slotNs) return
      const bits = Math.round(elapsedNs / bitNs)
      attempts.report(
        frame,
        `${context.nameOf(entity)} detected its collision only after ${bits} bits.`,
        index,
      )
    })
  },
}

/** Holds on a cable of any length. */
export const longFramesDetect: Checker = {
  id: 'long-frames-detect',
  label: 'long frames miss no collision',
  says: 'A sender detects every collision of a frame that outlasts a round trip on the cable.',
  added: true,
  start(context, verdict) {
    const { metres, nsPerMetre, bitNs, repeaters = [], repeaterNs = 0 } = context.setup.cable
    const roundTripNs = 2 * (metres * nsPerMetre + repeaters.length * repeaterNs)
    const attempts = new Attempts(context, verdict, roundTripNs)
    attempts.requireDetection((frame) => attempts.of(frame).bits * bitNs > roundTripNs)
  },
}
