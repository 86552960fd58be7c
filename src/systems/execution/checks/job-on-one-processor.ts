import type { Checker, EntityId } from '../../../simulation/checks/api.ts'
import { watchLateStarts } from './late-starts.ts'

export const jobOnOneProcessor: Checker = {
  id: 'job-on-one-processor',
  label: 'no job runs twice',
  says: 'Each job runs at most once, on one processor.',
  start(context, verdict) {
    const lateStart = watchLateStarts(context)
    const begun = new Map<number, EntityId>()
    context.on('jobStarted', ({ entity, job, index }) => {
      verdict.exercised()
      const before = begun.get(job)
      begun.set(job, entity)
      if (before === undefined) return
      const known = lateStart(job)
      if (known) return verdict.assumptionFailed({ ...known, because: index })
      const name = context.nameOf(entity)
      verdict.broken(
        `${name} began a job that had already started on ${context.nameOf(before)}.`,
        index,
      )
    })
  },
}
