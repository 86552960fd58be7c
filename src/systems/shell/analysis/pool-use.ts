/** How much of the pool a build has used, which tells why more processors do not always help. */
import type { LessonRun, Trace } from '../../../analysis/api.ts'
import { cached, count, NONE, recordsOf } from '../../../analysis/api.ts'
import { type Job, jobsOfCommand, runsFrom } from './jobs.ts'

const creations = cached((trace: Trace) => recordsOf(trace, ['processCreated']))

/** make's option -j. It has one process for each recipe that it may run at once, and these are created right after it. */
function limitOf(trace: Trace, { members }: Job): number {
  const all = creations(trace)
  const make = all.findLastIndex(
    ({ entity, program }) =>
      program === 'sh-make' && members.some(({ process }) => process === entity),
  )
  if (make < 0) return 0
  const later = all.slice(make + 1).filter(({ host }) => host === all[make]?.host)
  const end = later.findIndex(({ program }) => program !== 'sh-recipe')
  return end < 0 ? later.length : end
}

/** Whether one of the machines is down at any time during the job. */
function lacksMachine(
  trace: Trace,
  machines: readonly string[],
  { members: [leader] }: Job,
): boolean {
  const power = recordsOf(trace, ['crash', 'reboot'], 0, leader.to)
  return machines.some((name) => {
    const own = power.filter(({ host }) => host === name)
    return own.some(({ type }, i) => type === 'crash' && (own[i + 1]?.index ?? NONE) > leader.from)
  })
}

/** Empty unless the command is a build whose speed depends on its limit or on the size of the pool, and not on a crash or on other users. */
export function poolUseSentence({ trace, setup }: LessonRun, command: number): string {
  const job = jobsOfCommand(trace, command).findLast((each) => limitOf(trace, each) > 0)
  if (!job) return ''
  const pool = setup.hosts.filter(({ role }) => role === 'pool').map(({ name }) => name)
  if (setup.otherUsers || lacksMachine(trace, pool, job)) return ''
  const runs = job.members
    .filter(({ host }) => pool.includes(host))
    .map((each) => ({ from: runsFrom(trace, each), to: each.to }))
  const runningAt = (at: number): number =>
    runs.filter(({ from, to }) => from <= at && at < to).length
  const limit = limitOf(trace, job)
  // A program that make has given up may still run beside its retry.
  const most = Math.min(limit, Math.max(0, ...runs.map(({ from }) => runningAt(from))))
  if (most === 0 || most === pool.length || (most === 1 && limit > 1)) return ''
  const programs = count(most, 'program')
  if (most > pool.length)
    return `Up to ${programs} had to share ${count(pool.length, 'processor')}.`
  // The word joiner keeps the option on one line.
  const reason =
    most === limit
      ? `make runs at most ${programs} at once (its option -\u2060j sets that)`
      : `make had at most ${programs} to run at once`
  return `It needed only ${most} of the ${pool.length} processors at a time, because ${reason}.`
}
