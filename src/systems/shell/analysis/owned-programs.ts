/** How the bar of a program says whose it is. */
import type { EntityId, Lesson, RecordIndex, Trace } from '../../../analysis/api.ts'
import { countWhile, hostName, NONE } from '../../../analysis/api.ts'
import type { SpanOptions } from '../../../analysis/lesson/description.ts'
import { indexesOf } from '../../../analysis/lesson/records.ts'
import type { Activity } from './activity.ts'
import { namesOf } from './inside/names.ts'
import { type Job, jobOfProcess, namesOwners, toneOfWork } from './jobs.ts'
import { baseName, commandOf, commandTopic } from './work.ts'

/** A compiler is known by its file, and any other program by its name. */
export const programName = (label: string): string =>
  baseName(label.replace(/^cc (-\S+ )*/, '').replace(/ .*/, ''))

/** A printer's process is in no job. It works for the sender of the request that it has just received. */
function clientOf(trace: Trace, server: EntityId, at: RecordIndex): EntityId {
  const requests = indexesOf(trace, 'received')
  for (let i = countWhile(requests, (each) => each < at) - 1; i >= 0; i--) {
    const { entity, receiver } = trace.read(requests[i] ?? NONE, 'received')
    if (receiver === server) return trace.parentOf(entity)
  }
  return NONE
}

/** The command for which a program begins at a record, and the workstation on which that was typed. */
export function ownerOf(
  { trace }: Lesson,
  process: EntityId,
  at: RecordIndex,
): Pick<Job, 'owner' | 'command'> | undefined {
  if (!indexesOf(trace, 'printBegun').includes(at)) return jobOfProcess(trace, process)
  const client = clientOf(trace, process, at)
  if (client === NONE) return undefined
  const command = commandOf(trace, client, at)
  return jobOfProcess(trace, client) ?? { owner: hostName(trace, client), command }
}

/** On its own workstation, a program's owner goes without saying. */
export function programStyle(
  lesson: Lesson,
  process: EntityId,
  from: RecordIndex,
  label: string,
): SpanOptions {
  const { trace } = lesson
  const job = namesOwners(lesson) ? ownerOf(lesson, process, from) : undefined
  if (!job || job.owner === hostName(trace, process)) return { isProgram: true, tone: 'muted' }
  const { owner, command } = job
  const opens = namesOf(trace).byTopic.get(commandTopic(command))
  return {
    isProgram: true,
    worksFor: owner,
    tone: toneOfWork(lesson, owner),
    forms: [`${owner}: ${label}`, `${owner}: ${programName(label)}`, owner],
    ...(opens && { opens }),
  }
}

/** Where other programs go on running, the bar of a migration's freeze says which one is frozen. */
export function describeFreezes(lesson: Lesson, programs: readonly Activity[]): void {
  for (const { continues: source, host, from: thawed } of programs) {
    if (!source || source.host === host) continue
    const isShared = programs.some(
      (each) => each.host === source.host && each.from < thawed && each.to > source.to,
    )
    const job = namesOwners(lesson) && jobOfProcess(lesson.trace, source.process ?? NONE)
    const label = isShared ? `${job ? `${job.owner}: ` : ''}${source.label} frozen` : 'frozen'
    lesson.span(source.to, thawed, source.host, label, {
      tone: 'pending',
      ...(isShared && { alias: 'frozen' }),
    })
  }
}
