/** Counts how the simulated users' commands have ended since the latest fault. It names a cause only where the trace shows one. */
import { countWhile } from '../../base/search.ts'
import { joinWithAnd } from '../../base/words.ts'
import { isRepair } from '../../trace/actions.ts'
import { type Intervention, isTyped, machinesIn } from '../../trace/run-inputs.ts'
import type { LessonModel } from '../lesson/model.ts'
import { duration } from '../wording/durations.ts'
import { affectedCommandsOf } from './affected-commands.ts'
import { endNsOf, type TypedCommand, typedCommandsOf } from './typed-commands.ts'

export interface FaultEffect {
  readonly counts: string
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
