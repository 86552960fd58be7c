/** How the bar of a program says whose it is. */
import type { EntityId, Lesson } from '../../../analysis/api.ts'
import { hostName } from '../../../analysis/api.ts'
import type { SpanOptions } from '../../../analysis/lesson/description.ts'
import { namesOf } from './inside/names.ts'
import { jobOfProcess, namesOwners, toneOfWork } from './jobs.ts'
import { baseName, commandTopic } from './work.ts'

/** A compiler is known by its file, and any other program by its name. */
export const programName = (label: string): string =>
  baseName(label.replace(/^cc (-\S+ )*/, '').replace(/ .*/, ''))

/** On its own workstation, a program's owner goes without saying. */
export function programStyle(lesson: Lesson, process: EntityId, label: string): SpanOptions {
  const { trace } = lesson
  const job = namesOwners(lesson) ? jobOfProcess(trace, process) : undefined
  if (!job || job.owner === hostName(trace, process)) return { tone: 'muted' }
  const { owner, command } = job
  const opens = namesOf(trace).byTopic.get(commandTopic(command))
  return {
    worksFor: owner,
    tone: toneOfWork(lesson, owner),
    forms: [`${owner}: ${label}`, `${owner}: ${programName(label)}`, owner],
    ...(opens && { opens }),
  }
}
