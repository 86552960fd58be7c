import {
  type EntityId,
  type FoldContext,
  type KnownLimit,
  NONE,
} from '../../../simulation/checks/api.ts'
import { watchLateDuplicates } from '../../ipc/checks/late-duplicates.ts'

/** Explains a second start of a job whose request was replayed after the duplicate filter had forgotten it. */
export function watchLateStarts(context: FoldContext): (job: number) => KnownLimit | null {
  const late = watchLateDuplicates(context)
  const serving = new Map<EntityId, EntityId>()
  const jobs = new Map<number, string>()
  context.on('received', ({ entity, receiver }) => serving.set(receiver, entity))
  context.on(['programStarted', 'jobQueued'], (record) => {
    const why = late.get(serving.get(record.entity) ?? NONE)
    if (why) jobs.set(record.type === 'jobQueued' ? record.job : record.program, why)
  })
  return (job) =>
    jobs.has(job)
      ? {
          limit: 'duplicate-after-expiry',
          says: `A job started twice. ${jobs.get(job)}`,
        }
      : null
}
