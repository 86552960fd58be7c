/** Counts how the simulated users' commands have ended since the latest fault. It names a cause only where the trace shows one. */
import { cached } from '../../base/cached.ts'
import { countWhile } from '../../base/search.ts'
import { joinWithAnd } from '../../base/words.ts'
import { isRepair } from '../../trace/actions.ts'
import { type Intervention, isTyped, machinesIn } from '../../trace/run-inputs.ts'
import type { LessonModel } from '../lesson/model.ts'
import { duration } from '../wording/durations.ts'
import { affectedCommandsOf, meetingsOf } from './affected-commands.ts'
import { programsAt } from './command-programs.ts'
import { endNsOf, type TypedCommand, typedCommandsOf } from './typed-commands.ts'

export interface FaultEffect {
  readonly counts: string
  /** What has become of each user's work, a line for each. The real user has one only if there is something to tell. */
  readonly byUser: string
  /** The counts since a repair, or else what became of the first command that the fault has affected. */
  readonly detail: string
  /** The command that the detail names. */
  readonly affected: TypedCommand | undefined
  /** The first failure since the fault. Unlike the counts, it does not change with every result. */
  readonly failure: string
}

/** It follows the word “Since”. */
function pastWords({ action, target }: Intervention): string {
  if (action === 'crash') return `you crashed ${target}`
  if (action === 'reboot') return `you restarted ${target}`
  if (action === 'cut') return 'you cut the cable'
  if (action === 'isolate') return `you cut off ${joinWithAnd(machinesIn(target))}`
  if (action === 'heal') return 'you healed the partition'
  if (action === 'slow') return `you changed the speed of ${target}`
  if (action === 'pause') return `you paused ${target}`
  return isRepair(action) ? 'your repair' : 'your latest fault'
}

const haveOf = (number: number): string =>
  number === 0 ? 'none has' : number === 1 ? '1 has' : `${number} have`

function countWords(results: readonly TypedCommand[]): string {
  const failed = results.filter(({ hasSucceeded }) => !hasSucceeded).length
  if (results.length === 0) return 'none of the other users’ commands has ended'
  const ended = `${results.length} of the other users’ commands ${results.length > 1 ? 'have' : 'has'} ended`
  return `${ended}, and ${failed > 1 && failed === results.length ? 'all have' : haveOf(failed)} failed`
}

const nameOf = ({ host, line }: TypedCommand): string => `${host}’s “${line}”`

function affectedWords({ trace }: LessonModel, command: TypedCommand, prefix: number): string {
  const first = `The first one affected was ${nameOf(command)}`
  if (command.end >= prefix) return `${first}, which is still running.`
  const time = duration(endNsOf(trace, command) - trace.time(command.at))
  return `${first}, which ${command.hasSucceeded ? 'succeeded in' : 'failed after'} ${time}.`
}

const meetingsByFault = cached((model: LessonModel) => {
  const byFault = new Map<number, Set<TypedCommand>>()
  for (const { faultNs, command } of meetingsOf(model))
    byFault.set(faultNs, (byFault.get(faultNs) ?? new Set()).add(command))
  return byFault
})

/** Such as `W4 lost “cc -c parse.c”; 3 done (1 delayed), 0 failed.` A command that meets the fault and still succeeds is delayed. */
function userLines(model: LessonModel, fault: Intervention, prefix: number): string[] {
  const { trace, setup, outages } = model
  const { all } = typedCommandsOf(trace)
  const start = trace.firstAt(fault.time)
  const crashed = outages.flatMap(({ host, at }) =>
    at < prefix && trace.time(at) === fault.time ? trace.nameOf(host) : [],
  )
  const lost = programsAt(trace, start).filter(({ host }) => crashed.includes(host))
  const met = meetingsByFault(model).get(fault.time)
  const workstations = setup.hosts.filter(({ role }) => role === 'workstation')
  return workstations.flatMap(({ name }) => {
    const own = all.filter(({ host }) => host === name)
    const ended = own.filter(({ end }) => start <= end && end < prefix)
    const done = ended.filter(({ hasSucceeded }) => hasSucceeded)
    const delayed = done.filter((each) => met?.has(each)).length
    const programs = lost.filter(({ command }) => own.some((each) => each.command === command))
    const isSimulated = setup.otherUsers?.hosts.includes(name)
    if (!isSimulated && ended.length + programs.length === 0) return []
    const what = programs.length > 1 ? `${programs.length} programs` : `“${programs[0]?.line}”`
    const loss = programs.length > 0 ? ` lost ${what};` : ':'
    const counts = `${done.length} done${delayed > 0 ? ` (${delayed} delayed)` : ''}, ${ended.length - done.length} failed`
    return `${isSimulated ? name : 'You'}${loss} ${counts}.`
  })
}

/** `actions` are those that took effect, in order. Undefined before the first fault. */
export function faultEffectAt(
  model: LessonModel,
  actions: readonly Intervention[],
  time: number,
  prefix: number,
): FaultEffect | undefined {
  const { trace, outages } = model
  const past = actions.filter((each) => !isTyped(each) && each.time <= time)
  // The restart of a machine that is running is a fault.
  const isFault = (action: Intervention): boolean =>
    !isRepair(action.action) ||
    outages.some(
      ({ host, at }) => trace.nameOf(host) === action.target && trace.time(at) === action.time,
    )
  const [fault, latest] = [past.findLast(isFault), past.at(-1)]
  if (!fault || !latest) return undefined
  const { results } = typedCommandsOf(trace)
  const since = (action: Intervention): TypedCommand[] =>
    results.slice(
      countWhile(results, ({ end }) => trace.time(end) < action.time),
      countWhile(results, ({ end }) => end < prefix),
    )
  const failed = since(fault).find(({ hasSucceeded }) => !hasSucceeded)
  const shared = {
    counts: `Since ${pastWords(fault)}, ${countWords(since(fault))}.`,
    byUser: userLines(model, fault, prefix).join('\n'),
    failure: failed ? `Since ${pastWords(fault)}, ${nameOf(failed)} has failed.` : '',
  }
  if (latest !== fault) {
    const words = countWords(since(latest)).replace('the other users’ commands', 'them')
    return { ...shared, detail: `Since ${pastWords(latest)}, ${words}.`, affected: undefined }
  }
  const affected = affectedCommandsOf(model).find(
    ({ faultNs, at }) => faultNs === fault.time && at < prefix,
  )?.command
  return { ...shared, detail: affected ? affectedWords(model, affected, prefix) : '', affected }
}
