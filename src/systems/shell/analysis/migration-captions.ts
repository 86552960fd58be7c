/** The captions of a migration name its program, because they may stand beside news of another. */
import type { EntityId, LessonRecord, Trace } from '../../../analysis/api.ts'
import { recordsOf } from '../../../analysis/api.ts'
import { capital } from '../../../analysis/wording/names.ts'
import { jobOfProcess } from './jobs.ts'
import { shortLabel } from './work.ts'

/** A program is a new process after each move, and only its first process has its command line. */
export function quotedProgram(trace: Trace, process: EntityId): string {
  const start = recordsOf(trace, ['taskBegun', 'guestThawed']).find(
    ({ entity }) => entity === process,
  )
  if (start?.type === 'taskBegun') return `“${shortLabel(start.line)}”`
  const earlier =
    start &&
    recordsOf(trace, ['guestFrozen'], 0, start.index).findLast(
      ({ digest, entity }) => digest === start.digest && entity !== process,
    )
  return earlier ? quotedProgram(trace, earlier.entity) : 'the program'
}

export function ofThaw(trace: Trace, { host, entity }: LessonRecord<'guestThawed'>): string {
  const job = jobOfProcess(trace, entity)
  const group = job
    ? `the process group of ${job.owner}’s job${job.number ? ` ${job.number}` : ''}`
    : 'the same process group'
  return `${capital(quotedProgram(trace, entity))} continues on ${host}, still in ${group}.`
}
