/** The names of a pool's jobs. A job's own number is in no picture. */
import type { Described } from '../../../analysis/wording/descriptions.ts'
import { hostName } from '../../../analysis/wording/names.ts'
import { Kind } from '../../../simulation/trace/kinds.ts'
import type { RecordOf } from '../../../simulation/trace/named-record.ts'
import type { Trace } from '../../../simulation/trace/trace.ts'
import { turnOf } from '../records.ts'

/** A job that the user asks for is called by its length, and one of the workload by its turn. */
export function namesOfJob(
  trace: Trace,
  { entity, job, durationMs }: Pick<RecordOf<'jobSubmitted'>, 'entity' | 'job' | 'durationMs'>,
): { label: string; name: string; isAsked: boolean } {
  const host = hostName(trace, entity)
  const isAsked = /-user(#\d+)?$/.test(trace.nameOf(entity))
  const seconds = durationMs / 1000
  if (isAsked) return { label: `submit ${seconds}`, name: `${host}’s ${seconds} s job`, isAsked }
  const label = `job ${turnOf(job)}`
  return { label, name: `${host}’s ${label}`, isAsked }
}

/** The name of the job that a record is about. */
export function jobName({ trace, index, job }: Described & { readonly job: number }): string {
  for (let at = index; at >= 0; at--) {
    if (trace.kind(at) !== Kind.jobSubmitted) continue
    const submission = trace.read(at, ['jobSubmitted'])
    if (submission.job === job) return namesOfJob(trace, submission).name
  }
  return `job ${job}`
}
