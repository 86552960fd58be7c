/** The jobs as groups of the picture: their names, their bars, and the marks on their members. */

import type { GroupMember, Lesson, RecordIndex, Stage, Tone } from '../../../analysis/api.ts'
import { joinWithAnd, NONE } from '../../../analysis/api.ts'
import { listOf } from '../../../analysis/wording/member-lists.ts'
import { isSimulatedCommand } from '../../../simulation/trace/other-users.ts'
import { migrationsIn } from './inside/migrations.ts'
import {
  groupNumberOf,
  hasBar,
  type Job,
  jobsOf,
  jobsOfCommand,
  namesOwners,
  toneOfWork,
} from './jobs.ts'
import { trackOf, truncateLabel } from './tracks.ts'
import { commandTopic, lineOf, shortLabel } from './work.ts'

const quoted = (line: string): string => `“${truncateLabel(shortLabel(line))}”`

const endOf = ({ members }: Job): RecordIndex => Math.max(...members.map(({ to }) => to))

/** From the longest to the shortest. Only a background job has a number. */
function namesOfJob(lesson: Lesson, { owner, number, line }: Job): [string, ...string[]] {
  const whose = namesOwners(lesson) ? `${owner}’s ` : ''
  const job = `${whose}job${number ? ` ${number}` : ''}`
  const program = line.replace(/^time /, '').replace(/ .*/, '')
  const brief = number ? job : whose ? `${owner}: ${program}` : `“${program}”`
  return [`${job} ${quoted(line)}`, brief, ...(whose ? [owner] : [])]
}

/** Stored steps may highlight a job's bar by these. */
function formerLabels(
  { trace }: Lesson,
  name: string,
  members: readonly GroupMember[],
  from: RecordIndex,
  to: RecordIndex,
): string[] {
  const hostsOf = (some: readonly GroupMember[]): string[] => [
    ...new Set(some.map(({ host }) => host)),
  ]
  const sorted = members.toSorted((a, b) => trace.find(a.host) - trace.find(b.host))
  const hosts = hostsOf(
    sorted.filter(({ at, end }) => at < to && trace.firstAt(trace.time(from) + 1) <= end),
  )
  return [
    `${name}: ${listOf(hosts)}`,
    `${name} is now on ${joinWithAnd(hosts)}`,
    `${name} ran on ${joinWithAnd(hostsOf(sorted))}`,
  ]
}

function stagesOf({ members }: Job, name: string, tone: Tone): Stage[] {
  return [...members.map(({ from }) => from), ...members.map(({ to }) => to)]
    .filter((at) => at !== NONE)
    .sort((a, b) => a - b)
    .map((at) => {
      const hosts = new Set<string>()
      for (const { from, to, host } of members) if (from <= at && at < to) hosts.add(host)
      const where = hosts.size > 6 ? `${hosts.size} machines` : [...hosts].join(', ')
      return { at, text: where ? `${name} on ${where}` : `${name} · now ended`, tone }
    })
}

/** Gives each job a number that no other running job has. It marks the members on cards, and was once part of the job's name. */
function markCounter({ trace }: Lesson): (job: Job) => number {
  const ends = new Map<number, RecordIndex>()
  return (job) => {
    let mark = job.number ?? jobsOfCommand(trace, job.command)[0]?.number ?? 1
    while ((ends.get(mark) ?? 0) > job.members[0].from) mark++
    ends.set(mark, endOf(job))
    return mark
  }
}

export function describeJobs(lesson: Lesson): void {
  const laneFor = trackOf(lesson, 'Group', -2)
  const markOf = markCounter(lesson)
  const jobs = jobsOf(lesson.trace).filter(hasBar)
  let earlierEnd = 0
  for (const [i, job] of jobs.entries()) {
    const { command, owner, number, line, members } = job
    const [from, to] = [members[0].from, endOf(job)]
    const [name, ...shortNames] = namesOfJob(lesson, job)
    const mark = markOf(job)
    const tone = namesOwners(lesson) ? toneOfWork(lesson, owner) : 'group'
    const overlaps = from < earlierEnd || (jobs[i + 1]?.members[0].from ?? NONE) < to
    earlierEnd = Math.max(earlierEnd, to)
    for (const each of members) lesson.member(each.from, each.to, each.process, name, mark)
    const stays = members.map(({ from: at, to: end, host }) => ({ at, end, host }))
    const movers = migrationsIn(lesson.trace, command).flatMap(({ commands }) => commands)
    const topics = [command, ...movers].map(commandTopic)
    lesson.processGroup({
      name,
      tone,
      shortNames,
      number: groupNumberOf(lesson.trace, job),
      isAmongOthers: overlaps || namesOwners(lesson),
      row: 'Group',
      members: stays,
      aliases: (at, end) => formerLabels(lesson, name, stays, at, end),
      formerName: `job ${mark} ${quoted(lineOf(lesson.trace, command))}`,
      job: { owner, number, line, isSimulated: isSimulatedCommand(command) },
      topics,
    })
    const stages = stagesOf(job, name, tone)
    lesson.span(from, to, laneFor(from, to), name, { stages, tone, durable: true })
    lesson.topic(from, commandTopic(command))
  }
}
