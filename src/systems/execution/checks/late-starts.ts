import { type EntityId, type FoldContext, type KnownLimit, NONE } from '../../../checks/api.ts'
import { watchLateDuplicates } from '../../ipc/checks/late-duplicates.ts'

/** Explains a second start of a job whose request was replayed after the duplicate filter had forgotten it. */
export function watchLateStarts(context: FoldContext): (job: number) => KnownLimit | null {
  const late = watchLateDuplicates(context)
  const serving = new Map<EntityId, EntityId>()
  const jobs = new Set<number>()
  context.on('received', ({ entity, receiver }) => serving.set(receiver, entity))
  context.on(['programStarted', 'jobQueued'], (record) => {
    if (late.has(serving.get(record.entity) ?? NONE))
      jobs.add(record.type === 'jobQueued' ? record.job : record.program)
  })
  return (job) =>
    jobs.has(job)
      ? {
          limit: 'duplicate-after-expiry',
          says: 'A job started twice: a copy of its request was delayed until the duplicate-filter entry had expired.',
        }
      : null
}
