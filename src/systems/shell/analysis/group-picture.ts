/** The named groups in the picture: a bar for each, and on a member's machine the group's name and its last text. */

import type { Chip, Lesson, RecordIndex, Stage, StagePlan } from '../../../analysis/api.ts'
import { cached, groupBy, NONE } from '../../../analysis/api.ts'
import { type KernelMember, membersAt } from '../../../analysis/lesson/process-groups.ts'
import { jobsOf } from './jobs.ts'
import { groupCallsOf, type NamedGroup, namedGroupsOf } from './named-groups.ts'
import { CRASHED, ON_STAGE } from './stage-rows.ts'
import { trackOf } from './tracks.ts'
import { commandTopic, listOrCount } from './work.ts'

type Things = NonNullable<StagePlan['machines'][number]['inside']>

/** The state by which a processor in a crowd shows its last text. */
export const TEXT_IN_BRIEF = 'Text in brief'

interface Seat extends KernelMember {
  readonly name: string
  /** Which of its machine's pairs of rows it has. */
  readonly place: number
}

/** A member keeps its place on its machine, whichever others come and go. */
const seatsOf = cached((trace: Lesson['trace']): Seat[] => {
  const all = namedGroupsOf(trace)
    .flatMap(({ name, members }) => members.map((member) => ({ ...member, name })))
    .sort((a, b) => a.at - b.at)
  return [...groupBy(all, ({ host }) => host).values()].flatMap((own) => {
    const ends: RecordIndex[] = []
    return own.map((member) => {
      const place = [...ends, 0].findIndex((end) => end <= member.at)
      ends[place] = member.end
      return { ...member, place }
    })
  })
})

function rowsAt(place: number): [group: string, text: string] {
  const number = place > 0 ? ` ${place + 1}` : ''
  return [`Group${number}`, `Text${number}`]
}

/** What these machines need to draw the most members that any of them has at once. */
export function memberThings({ trace }: Lesson, hosts: readonly string[]): Things {
  const places = seatsOf(trace).flatMap(({ host, place }) => (hosts.includes(host) ? place : []))
  return [...new Set(places)].sort().flatMap((place) => {
    const [group, text] = rowsAt(place)
    return [
      { state: group, as: 'cells', width: 74, vacant: false },
      { state: text, width: 74 },
    ]
  })
}

/** The pool's processors if they hold members but never get a program, and so need no lines for one. Otherwise none. */
export function poolOfMembers({ trace, setup }: Lesson): string[] {
  const pool = setup.hosts.flatMap(({ role, name }) => (role === 'pool' ? name : []))
  const isInPool = ({ host }: { readonly host: string }): boolean => pool.includes(host)
  const hasPrograms = jobsOf(trace).some(({ members }) => members.some(isInPool))
  return !hasPrograms && seatsOf(trace).some(isInPool) ? pool : []
}

/** Texts often differ only in their ends, so `message 12` becomes `mess…12`. */
const brief = (text: string, most: number): string =>
  text.length > most ? `${text.slice(0, most - 3)}…${text.slice(-2)}` : text

function describeMember(lesson: Lesson, { at, end, host, process, name, place }: Seat): void {
  const [groupRow, textRow] = rowsAt(place)
  const show = (from: RecordIndex, row: string, ...chips: Chip[]): void =>
    lesson.row(from, host, row, chips, ON_STAGE)
  const receipts = lesson.records('textReceived').filter(({ entity }) => entity === process)
  const misses = groupCallsOf(lesson.trace).flatMap(({ begun, ended, missed, late }) =>
    begun.action === 'send' && begun.group === name && [...missed, ...late].includes(host)
      ? (ended ?? [])
      : [],
  )
  show(at, groupRow, { text: name, tone: 'group' })
  const changes = [at, ...[...receipts, ...misses].map(({ index }) => index)]
    .filter((index) => at <= index && index < end)
    .sort((a, b) => a - b)
  for (const [i, from] of changes.entries()) {
    const text = receipts.findLast(({ index }) => index <= from)?.text
    const tone = misses.some(({ index }) => index === from) ? 'loss' : 'plain'
    show(from, textRow, { text: text ? brief(text, 8) : 'no text', tone })
    show(from, TEXT_IN_BRIEF, { text: text ? brief(text, 5) : 'none', tone })
    const label = text ? `${name} “${text}”` : name
    lesson.chip(from, changes[i + 1] ?? end, process, label, { tone: 'group' })
  }
  if (end !== NONE) for (const row of [groupRow, textRow, TEXT_IN_BRIEF]) show(end, row)
}

/** A processor without a line for its program says “idle” or “crashed” where its first member's text would be. */
function describeVacancy(lesson: Lesson, host: string): void {
  const seats = seatsOf(lesson.trace).filter((seat) => seat.host === host)
  const power = lesson.records('crash', 'reboot').filter((record) => record.host === host)
  const changes = [
    0,
    ...power.map(({ index }) => index),
    ...seats.flatMap(({ at, end }) => [at, end]),
  ]
  for (const at of changes.filter((each) => each !== NONE)) {
    const present = seats.filter((seat) => seat.at <= at && at < seat.end)
    const show = (...chips: Chip[]): void => lesson.row(at, host, rowsAt(0)[1], chips, ON_STAGE)
    if (power.findLast(({ index }) => index <= at)?.type === 'crash') show(CRASHED)
    else if (present.length === 0) show({ text: 'idle', tone: 'plain' })
    else if (present.every(({ place }) => place > 0)) show()
  }
}

/** A group has a bar for as long as it has a member. */
function barsOf({ name, members }: NamedGroup): { stages: Stage[]; end: RecordIndex }[] {
  const bars: ReturnType<typeof barsOf> = []
  let stages: Stage[] = []
  for (const at of members.flatMap((each) => [each.at, each.end]).sort((a, b) => a - b)) {
    const hosts = membersAt(members, at).map(({ host }) => host)
    if (hosts.length > 0)
      stages.push({ at, text: `${name}: ${listOrCount(hosts, 'members')}`, tone: 'group' })
    else if (stages.length > 0) {
      bars.push({ stages, end: at })
      stages = []
    }
  }
  return bars
}

export function describeNamedGroups(lesson: Lesson): void {
  const { trace } = lesson
  for (const [i, group] of namedGroupsOf(trace).entries()) {
    const { name, entity, members } = group
    const topics = groupCallsOf(trace)
      .filter(({ begun }) => begun.group === name)
      .map(({ command }) => commandTopic(command))
    lesson.processGroup({ name, entity, members, isNamed: true, topics })
    const laneFor = trackOf(lesson, 'Group', -3 + i / 1000, `Group ${name}`)
    for (const { stages, end } of barsOf(group)) {
      const from = stages[0]?.at ?? end
      lesson.span(from, end, laneFor(from, end), name, { stages, tone: 'group', durable: true })
      // A click opens a bar's last topic. This one has no level, so the click selects the group.
      lesson.topic(from, ...topics, `group ${name}`)
    }
  }
  for (const seat of seatsOf(trace)) describeMember(lesson, seat)
  for (const host of poolOfMembers(lesson)) describeVacancy(lesson, host)
}
