/** What a command `group` does, in captions, reasons and results. Unlike its sender, these know whom a multicast has missed. */

import type { Lesson, LessonRun, RecordIndex, Trace, WorkDraft } from '../../../analysis/api.ts'
import { hostName, NONE, recordsOf } from '../../../analysis/api.ts'
import { requestOf } from '../../../analysis/lesson/packets.ts'
import { groupName } from '../../../analysis/wording/names.ts'
import { Kind } from '../../../simulation/trace/kinds.ts'
import type { Operation } from '../../../simulation/trace/work.ts'
import { machines } from './fault-captions.ts'
import {
  answersOf,
  type GroupCall,
  groupCallsOf,
  groupCallsOfCommand,
  lateChangesOf,
} from './named-groups.ts'

/** The multicast as an object of a sentence. */
function whatIsSent(run: LessonRun, { begun, multicast }: GroupCall): string {
  if (begun.action !== 'send') return begun.action === 'kill' ? 'KILL' : 'the question'
  return multicast === NONE ? 'a text' : `“${requestOf(run, multicast).text}”`
}

const withVerb = (hosts: readonly string[], one: string, several: string): string =>
  `${machines(hosts)} ${hosts.length > 1 ? several : one}`

/** While the call lasts. */
export function groupCallSentence(run: LessonRun, call: GroupCall): string {
  const { host, action, group } = call.begun
  if (action === 'join') return `${host} has a member of ${group} started on each host in turn.`
  if (action === 'leave') return `${host} has the member of ${group} ended on each host in turn.`
  return action === 'members'
    ? `${host} asks the group ${group} who its members are, with one multicast.`
    : `${host} sends ${whatIsSent(run, call)} to the group ${group}, with one multicast.`
}

/** Once it has ended. */
export function groupResultSentence(run: LessonRun, call: GroupCall): string {
  const { trace } = run
  const { begun, ended, missed, late, receipts } = call
  const { host, action, group, index } = begun
  if (action === 'join' || action === 'leave') {
    const changed = recordsOf(trace, [action === 'join' ? 'joined' : 'left'], index, ended?.index)
      .filter(({ entity }) => groupName(trace, entity) === group)
      .map(({ member }) => hostName(trace, member))
    const verb = action === 'join' ? 'joined' : 'left'
    return `${changed.length > 0 ? withVerb(changed, 'has', 'have') : 'No host has'} ${verb} the group ${group}.`
  }
  const what = whatIsSent(run, call)
  const reached = [...receipts.keys()]
    .filter((each) => !late.includes(each))
    .sort((a, b) => trace.find(a) - trace.find(b))
  const answers = ended?.answers ?? 0
  return [
    reached.length > 0
      ? `${withVerb(reached, 'has', 'have')} received ${what}`
      : `No member of ${group} has received ${what}${late.length > 0 ? ' in time' : ''}`,
    reached.length > 0 && missed.length > 0
      ? `, but ${withVerb(missed, 'has', 'have')} missed it`
      : '',
    late.length > 0 ? `. It reaches ${machines(late)} only after the command has ended` : '',
    `. ${host} has taken ${answers === 0 ? 'no reply' : answers === 1 ? 'one reply' : `${answers} replies`}.`,
  ].join('')
}

/** What a line that a crash cuts short has done to a group, as a clause. It is undefined if the line has not addressed one. */
export function effectOnGroup(trace: Trace, command: number): string | undefined {
  const call = groupCallsOfCommand(trace, command).findLast(
    ({ begun }) => begun.action !== 'members',
  )
  if (!call) return undefined
  const { action, group } = call.begun
  if (action === 'join' || action === 'leave') return `may have changed the group ${group}`
  const reached = [...call.receipts.keys()].sort((a, b) => trace.find(a) - trace.find(b))
  return reached.length > 0 ? `still reaches ${machines(reached)}` : `reaches no member of ${group}`
}

/** A sender may take fewer replies than arrive. */
function takenBy({ begun, receipts, late }: GroupCall, answers: number): string {
  const isPart = begun.action === 'send' && answers > 0 && receipts.size - late.length > answers
  return answersOf(begun, answers) + (isPart ? ' taken' : '')
}

/** Adds to a line's fate what its commands `group` have learned, and whom they have missed. */
function withGroupResult(run: LessonRun, fate: Operation): Operation {
  const { trace } = run
  const calls = groupCallsOfCommand(trace, trace.field(fate.start, 'commandBegun', 'command'))
  const last = calls.at(-1)
  if (!last?.ended || fate.state === 'waiting') return fate
  const answers = takenBy(last, last.ended.answers)
  const { untimedWords: _, ...reworded } = fate
  if (fate.state !== 'done') return answers === 'no reply' ? { ...reworded, words: answers } : fate
  const partial = calls.find(({ missed }) => missed.length > 0)
  const restsOn = [...(fate.restsOn ?? []), (partial ?? last).ended?.index ?? NONE]
  if (!partial) {
    if (!answers) return fate
    const words = last.late.length > 0 ? `${answers} (late at ${machines(last.late)})` : answers
    return {
      ...reworded,
      result: words,
      words,
      sentence: `${fate.sentence}, with ${words}`,
      restsOn,
    }
  }
  const harm = `${machines(partial.missed)} missed it`
  return {
    ...reworded,
    result: `${answers || 'done'}; ${harm}`,
    words: answers || 'done',
    sentence: `${withVerb(partial.missed, 'misses', 'miss')} ${whatIsSent(run, partial)}, although the command succeeds`,
    isWrong: true,
    harm,
    restsOn,
  }
}

/** The records at which a call's multicast, or a reply to it, fails to arrive. */
function lossesOf(
  { trace, packets }: Lesson,
  { multicast }: GroupCall,
  host: string,
): RecordIndex[] {
  return packets
    .filter(({ exchange }) => exchange === multicast)
    .flatMap(({ arrivals }) => arrivals)
    .flatMap(({ to, at, lost }) => (lost && hostName(trace, to) === host ? at : []))
}

export function describeGroupWork(lesson: Lesson, work: WorkDraft): void {
  const { trace } = lesson
  work.rewordOperations((each) =>
    trace.kind(each.start) === Kind.commandBegun ? withGroupResult(lesson, each) : each,
  )
  for (const call of groupCallsOf(trace)) {
    const { begun, ended, missed } = call
    if (!ended) continue
    for (const change of lateChangesOf(trace, call))
      work.because(
        change,
        hostName(trace, change.member),
        `${change.type === 'joined' ? 'joins' : 'leaves'} ${begun.group}`,
        `a delayed ${begun.action.toUpperCase()} from ${begun.host} is obeyed although its command has ended`,
        { rule: 'obeys a delayed request', isConclusion: true },
      )
    const repetition =
      ended.answers > 0
        ? 'repeats a multicast only until its first reply'
        : 'has given up repeating it'
    for (const host of missed)
      work.because(
        ended,
        host,
        `misses ${whatIsSent(lesson, call)}`,
        `the multicast to ${begun.group} has not reached it, and ${begun.host} ${repetition}`,
        { rule: 'misses a multicast', restsOn: lossesOf(lesson, call, host), isConclusion: true },
      )
  }
}
