import type { Checker, EntityId } from '../../../simulation/checks/api.ts'
import { watchLateStarts } from './late-starts.ts'

export const startsOnce: Checker = {
  id: 'starts-once',
  label: 'no program starts twice',
  says: 'Each program starts at most once, on one machine.',
  start(context, verdict) {
    const lateStart = watchLateStarts(context)
    const started = new Map<number, EntityId>()
    context.on('programStarted', ({ entity, program, index }) => {
      verdict.exercised()
      const before = started.get(program)
      started.set(program, entity)
      if (before === undefined) return
      const known = lateStart(program)
      if (known) return verdict.assumptionFailed({ ...known, because: index })
      const name = context.nameOf(entity)
      verdict.broken(
        `${name} started program ${program}, which ${context.nameOf(before)} had started.`,
        index,
      )
    })
  },
}
