import type { Checker, EntityId } from '../../../simulation/checks/api.ts'

const ATTEMPTS_MAX = 16

export const attemptsWithinLimit: Checker = {
  id: 'attempts-within-limit',
  label: 'sixteen attempts at most',
  says: 'A frame is tried at most sixteen times, and given up only after the sixteenth.',
  start(context, verdict) {
    const tries = new Map<EntityId, number>()
    context.on('transmitOpen', ({ entity, index }) => {
      const frame = context.parentOf(entity)
      const count = (tries.get(frame) ?? 0) + 1
      tries.set(frame, count)
      if (count > 1) verdict.exercised()
      if (count > ATTEMPTS_MAX)
        verdict.broken(`${context.nameOf(frame)} was tried for the ${count}th time.`, index)
    })
    context.on('frameDone', ({ entity, outcome, index }) => {
      const count = tries.get(entity) ?? 0
      tries.delete(entity)
      if (outcome !== 'abandoned' || count >= ATTEMPTS_MAX) return
      verdict.broken(`${context.nameOf(entity)} was given up after ${count} attempts.`, index)
    })
  },
}
