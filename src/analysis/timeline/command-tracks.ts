/** Where other users work, a workstation's row has a bar for each command, with its time or its failure. */

import { cached } from '../../base/cached.ts'
import type { LessonModel, LessonNode } from '../lesson/model.ts'
import { ownerTone } from '../lesson/owners.ts'
import { jobsAt } from '../lesson/process-groups.ts'
import { type TypedCommand, typedCommandsOf } from '../sandbox/typed-commands.ts'
import { commandName } from '../wording/command-name.ts'
import { roughLength } from '../wording/numbers.ts'
import { type Look, type Track, trackOf } from './track.ts'

/** Such as `fails after 3.8 s: no quorum`, by the record at which the command begins. */
const failuresOf = cached(
  (work: LessonModel['work']) =>
    new Map(work().operations.map(({ start, words }) => [start, words])),
)

/** The prompt returns while a background job still runs, so the command's time is not that of its program. */
const leavesJob = (model: LessonModel, { host, at, end }: TypedCommand): boolean =>
  jobsAt(model, end).some(
    ({ job, members: [leader] }) => job?.number && job.owner === host && (leader?.at ?? 0) > at,
  )

function lookOf(model: LessonModel, command: TypedCommand, prefix: number): Look {
  const { trace, setup, levels } = model
  const { host, line, at, end, outcome } = command
  const name = commandName(line)
  const opens = levels?.ofTopic(`command ${command.command}`)
  const running = {
    label: line,
    tone: ownerTone(setup, host),
    forms: [name],
    ...(opens && { opens }),
  }
  if (end >= prefix) return running
  if (outcome === 'done' && leavesJob(model, command))
    return { ...running, label: `${line} · started`, forms: [`${name} started`, name] }
  const time = roughLength(trace.time(end) - trace.time(at))
  if (outcome === 'done')
    return { ...running, label: `${line} · done`, forms: [`${name} · ${time}`, name] }
  const words = failuresOf(model.work).get(at) ?? ''
  const verb =
    outcome === 'interrupted' ? 'interrupted' : words.startsWith('stopped') ? 'stopped' : 'fails'
  const [, cause] = /^fails after .*?: (.*)/.exec(words) ?? []
  const told = cause ? `${verb}: ${cause}` : verb
  return {
    ...running,
    label: `${line} · ${told}`,
    tone: 'loss',
    forms: [...new Set([`${name} ${told}`, `${name} ${verb}`, `${name} ✗`, verb, '✗'])],
  }
}

/** A crash has its bar among the commands. */
export function commandTrack(model: LessonModel, { name, host }: LessonNode): Track {
  const { own, simulated } = typedCommandsOf(model.trace)
  const bars = [
    ...[...own, ...simulated].filter((each) => each.host === name),
    ...model.outages.filter((each) => each.host === host),
  ]
  return trackOf(name, bars, (bar, prefix) =>
    'line' in bar ? lookOf(model, bar, prefix) : { label: 'crashed', tone: 'loss' },
  )
}
