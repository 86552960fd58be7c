/** Counts how the simulated users' commands have ended since the first fault, and since the latest action. It names a cause only where the trace shows one. */
import { cached } from '../../base/cached.ts'
import { countWhile } from '../../base/search.ts'
import { joinWithAnd } from '../../base/words.ts'
import { isRepair } from '../../simulation/trace/actions.ts'
import { type Intervention, isTyped, machinesIn } from '../../simulation/trace/run-inputs.ts'
import type { LessonModel } from '../lesson/model.ts'
import { duration } from '../wording/durations.ts'
import { affectedCommandsOf, meetingsOf } from './affected-commands.ts'
import { programsAt } from './command-programs.ts'
import { endNsOf, type TypedCommand, typedCommandsOf } from './typed-commands.ts'

export interface FaultEffect {
  readonly counts: string
  /** What has become of each user's work since the first fault, a line for each who has something to tell. */
  readonly byUser: string
  /** The counts since the latest fault or repair. After a single fault, what became of the first command that it has affected. */
  readonly detail: string
  /** The command that the detail names. */
  readonly affected: TypedCommand | undefined
  /** The first failure since the latest fault. Unlike the counts, it does not change with every result. */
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

const countOf = (commands: readonly TypedCommand[], outcome: TypedCommand['outcome']): number =>
  commands.filter((each) => each.outcome === outcome).length

function countWords(results: readonly TypedCommand[]): string {
  const [failed, interrupted] = [countOf(results, 'failed'), countOf(results, 'interrupted')]
  if (results.length === 0) return 'none of the other users’ commands has ended'
  const ended = `${results.length} of the other users’ commands ${results.length > 1 ? 'have' : 'has'} ended`
  const failures = `${failed > 1 && failed === results.length ? 'all have' : haveOf(failed)} failed`
  if (interrupted === 0) return `${ended}, and ${failures}`
  return `${ended}, ${failed > 0 ? `${failures}, ` : ''}and ${haveOf(interrupted)} been interrupted`
}

const nameOf = ({ host, line }: TypedCommand): string => `${host}’s “${line}”`

function affectedWords({ trace }: LessonModel, command: TypedCommand, prefix: number): string {
  const first = `The first one affected was ${nameOf(command)}`
  if (command.end >= prefix) return `${first}, which is still running.`
  if (command.outcome === 'interrupted') return `${first}, which was interrupted.`
  const time = duration(endNsOf(trace, command) - trace.time(command.at))
  return `${first}, which ${command.outcome === 'done' ? 'succeeded in' : 'failed after'} ${time}.`
}

const commandsMeetingFaults = cached(
  (model: LessonModel) => new Set(meetingsOf(model).map(({ command }) => command)),
)

/** Such as `3 done (1 delayed), 1 failed`. A command that meets a fault and still succeeds is delayed. */
function tallyOf(model: LessonModel, ended: readonly TypedCommand[]): string {
  const met = ended.filter((each) => commandsMeetingFaults(model).has(each))
  const delayed = countOf(met, 'done')
  return (['done', 'failed', 'interrupted'] as const)
    .flatMap((outcome) => {
      const number = countOf(ended, outcome)
      const note = outcome === 'done' && delayed > 0 ? ` (${delayed} delayed)` : ''
      return number > 0 ? `${number} ${outcome}${note}` : []
    })
    .join(', ')
}

/** Such as `W4 lost “cc -c parse.c”; 3 done.` What a user's own workstation ran is interrupted, and not known to be lost. */
function userLines(model: LessonModel, results: readonly TypedCommand[], prefix: number): string[] {
  const { trace, setup, outages } = model
  const { simulated } = typedCommandsOf(trace)
  const struck = outages
    .filter(({ at }) => at < prefix)
    .flatMap(({ host, at }) =>
      programsAt(trace, trace.firstAt(trace.time(at))).filter(
        (program) => program.host === trace.nameOf(host),
      ),
    )
  return (setup.otherUsers?.hosts ?? []).flatMap((name) => {
    const isOwn = ({ host }: TypedCommand): boolean => host === name
    const lost = struck.filter(
      ({ host, command }) =>
        host !== name && simulated.some((each) => isOwn(each) && each.command === command),
    )
    const tally = tallyOf(model, results.filter(isOwn))
    if (lost.length === 0) return tally ? `${name}: ${tally}.` : []
    const what = lost.length > 1 ? `${lost.length} programs` : `“${lost[0]?.line}”`
    return `${name} lost ${what}${tally && `; ${tally}`}.`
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
  const [first, fault, latest] = [past.find(isFault), past.findLast(isFault), past.at(-1)]
  if (!first || !fault || !latest) return undefined
  const { results } = typedCommandsOf(trace)
  const since = (action: Intervention): TypedCommand[] =>
    results.slice(
      countWhile(results, ({ end }) => trace.time(end) < action.time),
      countWhile(results, ({ end }) => end < prefix),
    )
  const failed = since(fault).find(({ outcome }) => outcome === 'failed')
  // To name the first of several faults would seem to blame it for what the others do.
  const start = first === fault ? pastWords(first) : 'your first fault'
  const shared = {
    counts: `Since ${start}, ${countWords(since(first))}.`,
    byUser: userLines(model, since(first), prefix).join('\n'),
    failure: failed ? `Since ${pastWords(fault)}, ${nameOf(failed)} has failed.` : '',
  }
  if (latest !== first) {
    const words = countWords(since(latest)).replace('the other users’ commands', 'them')
    return { ...shared, detail: `Since ${pastWords(latest)}, ${words}.`, affected: undefined }
  }
  const affected = affectedCommandsOf(model).find(
    ({ faultNs, at }) => faultNs === fault.time && at < prefix,
  )?.command
  return { ...shared, detail: affected ? affectedWords(model, affected, prefix) : '', affected }
}
