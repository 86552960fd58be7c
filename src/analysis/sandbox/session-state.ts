/** What a typed session leaves the user to do at one instant: the jobs that can be stopped, and the servers that need repair. */

import { cached } from '../../base/cached.ts'
import { NONE } from '../../simulation/trace/record.ts'
import { INTERRUPT } from '../../simulation/trace/terminal.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { partitionsAt } from '../lesson/cable.ts'
import type { LessonModel } from '../lesson/model.ts'
import { jobsAt } from '../lesson/process-groups.ts'
import { recordsOf } from '../lesson/records.ts'
import { Intervals } from '../lesson/sorted.ts'
import type { Span } from '../timeline/track.ts'

export interface RunningJob {
  readonly host: string
  readonly line: string
  /** The line that stops it. */
  readonly stop: string
}

/** Each line for as long as its shell is busy with it. */
function linesOf(trace: Trace): Intervals<RunningJob & Span> {
  const ends = new Map(recordsOf(trace, ['commandEnded']).map((each) => [each.command, each.index]))
  const crashes = recordsOf(trace, ['crash'])
  return new Intervals(
    recordsOf(trace, ['commandBegun']).flatMap(({ command, host, line, index: at }) => {
      const crash = crashes.find((each) => each.host === host && each.index > at)
      const end = ends.get(command) ?? crash?.index ?? NONE
      return line.trim() ? { at, end, host, line: line.trim(), stop: INTERRUPT } : []
    }),
  )
}

const indexOf = cached((trace: Trace) => ({
  lines: linesOf(trace),
  input: recordsOf(trace, ['lineTyped', 'commandBegun', 'promptShown', 'crash']),
  programs: recordsOf(trace, [
    'taskBegun',
    'taskEnded',
    'guestFrozen',
    'guestThawed',
    'processDestroyed',
  ]),
  catchUps: recordsOf(trace, ['processCreated', 'processDestroyed']).filter(({ name }) =>
    name.includes('-catch-up'),
  ),
}))

/** The background jobs and then the lines in the foreground, each oldest first. A busy shell would not read `kill`. */
export function runningJobs(model: LessonModel, prefix: number): RunningJob[] {
  const inBackground = jobsAt(model, prefix).flatMap(({ job, members: [leader] }) =>
    job?.number && leader && prefix <= leader.end
      ? { host: job.owner, line: job.line, stop: `kill %${job.number}` }
      : [],
  )
  const inForeground = indexOf(model.trace)
    .lines.overlapping(prefix, prefix, NONE)
    .map(({ host, line, stop }) => ({ host, line, stop }))
  return [...inBackground, ...inForeground]
}

/** The line that keeps a shell from taking another, which it runs or is about to read. */
export function occupyingLine(
  { trace }: LessonModel,
  host: string,
  prefix: number,
): string | undefined {
  const last = indexOf(trace).input.findLast(
    (each) =>
      each.host === host && each.index < prefix && !('line' in each && each.line === INTERRUPT),
  )
  return (last && 'line' in last && last.line.trim()) || undefined
}

/** The pool processor to which a program on `machine` can move: the first that is up and idle. Undefined if `machine` runs none. */
export function migrationTarget(
  { trace, setup, outages }: LessonModel,
  machine: string,
  prefix: number,
): string | undefined {
  const past = indexOf(trace).programs.filter(({ index }) => index < prefix)
  const busy = [...new Map(past.map((each) => [each.entity, each])).values()]
    .filter(({ type }) => type === 'taskBegun' || type === 'guestThawed')
    .map(({ host }) => host)
  const pool = setup.hosts.filter(
    ({ role, entity }) =>
      role === 'pool' &&
      !outages.some(({ host, at, end }) => host === entity && at < prefix && prefix <= end),
  )
  const hasProgram = busy.includes(machine) && pool.some(({ name }) => name === machine)
  return hasProgram ? pool.find(({ name }) => !busy.includes(name))?.name : undefined
}

/** From a server's restart until the end of the thread that copies what it has missed. */
function isCatchingUp({ trace, outages }: LessonModel, server: string, prefix: number): boolean {
  const restart = outages.findLast(({ host, end }) => trace.nameOf(host) === server && end < prefix)
  const [begun, ended] = indexOf(trace).catchUps.filter(
    ({ host, index }) => host === server && index > (restart?.end ?? NONE),
  )
  return begun !== undefined && prefix <= (ended?.index ?? NONE)
}

/** Those that are down need a restart anyway, and are left out. */
export function staleServers({ cards, outages }: LessonModel, prefix: number): string[] {
  const lasts = ({ at, end }: { at: number; end: number }): boolean => at < prefix && prefix <= end
  return cards
    .filter(({ chips }) =>
      chips?.all.overlapping(prefix, prefix, Infinity).some((chip) => chip.text === 'stale'),
    )
    .filter(({ host }) => !outages.some((outage) => outage.host === host && lasts(outage)))
    .map(({ id }) => id)
}

export function repairAdvice(model: LessonModel, server: string, prefix: number): string {
  if (isCatchingUp(model, server, prefix))
    return `${server} has restarted, and is trying to copy the writes that it missed from the other servers.`
  const subject = partitionsAt(model, prefix).length > 0 ? 'Once the partition is healed, it' : 'It'
  return `${server} has missed a write, and does not know that. ${subject} catches up after a restart, or when a read or write of that file reaches it.`
}
