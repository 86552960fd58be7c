/** Declares a group as its protocol sees it: a failed member stays in the view, or the ring, until the next one is formed. */

import type {
  EntityId,
  GroupState,
  KernelMember,
  Lesson,
  LessonRecord,
  RecordIndex,
} from '../../../analysis/api.ts'
import {
  argumentsOf,
  capital,
  declareGroupOf,
  groupBy,
  hostName,
  kernelMembers,
  membersAt,
  NONE,
} from '../../../analysis/api.ts'
import { clauseAbout, memberList, withRanges } from '../../../analysis/wording/member-lists.ts'
import { groupName } from '../../../analysis/wording/names.ts'

/** The word of a datagram that holds the view's identifier. */
const VIEW_WORD = 0

interface View {
  /** Such as `view 2`. */
  readonly name: string
  readonly identifier: number
  readonly at: RecordIndex
  end: RecordIndex
  readonly hosts: readonly string[]
  /** A variant that requires no majority can have several views at once, each in its own row. */
  readonly row: number
}

/** A view's record only counts its members. They are its creator and the first to have voted for it. */
function votersOf(
  { trace, packets }: Lesson,
  { view, members, host }: LessonRecord<'installed'>,
): string[] {
  const votes = packets
    .filter(
      ({ type, field }) =>
        (type === 'VOTE' || type === 'JOIN') && field('data', VIEW_WORD) === view,
    )
    .flatMap(({ from, arrivals }) =>
      arrivals
        .filter(({ to, lost }) => !lost && hostName(trace, to) === host)
        .map(({ at }) => ({ at, from })),
    )
    .sort((a, b) => a.at - b.at)
  return [...new Set([host, ...votes.map(({ from }) => hostName(trace, from))])].slice(0, members)
}

function viewsOf(
  lesson: Lesson,
  group: EntityId,
  members: readonly KernelMember[],
  word: string,
): View[] {
  const { trace, setup } = lesson
  const all = setup.hosts
    .filter(({ name, processes }) =>
      processes.some((process) => {
        const { args } = setup.programs?.[`${name}.${process}`] ?? {}
        return (args?.members ?? args?.sites) && trace.find(String(args?.group)) === group
      }),
    )
    .map(({ name }) => name)
  const views: View[] = [
    { name: `${word} 1`, identifier: 0, at: members[0]?.at ?? 0, end: NONE, hosts: all, row: 0 },
  ]
  const installs = lesson
    .records('installed')
    .filter(({ entity }) => members.some(({ process }) => process === entity))
  for (const [i, [first]] of [...groupBy(installs, ({ view }) => view).values()].entries()) {
    if (!first) continue
    const voters = votersOf(lesson, first)
    const current = views.filter(({ end }) => end === NONE)
    const replaced = current.filter(({ hosts }) => hosts.some((host) => voters.includes(host)))
    // Its voters have meanwhile installed a later view, and will refuse this one.
    if (replaced.some(({ identifier }) => identifier > first.view)) continue
    for (const view of replaced) view.end = first.index
    let row = 0
    while (current.some((view) => view.row === row && view.end === NONE)) row++
    const hosts = all.filter((host) => voters.includes(host))
    views.push({
      name: `${word} ${i + 2}`,
      identifier: first.view,
      at: first.index,
      end: NONE,
      hosts,
      row,
    })
  }
  return views
}

function statesOf(
  lesson: Lesson,
  { name, at, end, hosts, identifier }: View,
  members: readonly KernelMember[],
): GroupState[] {
  const power = lesson.records('crash', 'reboot').filter(({ host }) => hosts.includes(host))
  // A restarted machine has a new process, which only a later view admits.
  const admitted =
    identifier > 0
      ? membersAt(members, at)
      : members.filter(
          (each) => !power.some(({ host, index }) => host === each.host && index < each.at),
        )
  const absenceOf = (host: string, record: RecordIndex): string => {
    const stay = admitted.find((member) => member.host === host)
    if (stay && record < stay.end) return ''
    const last = power.findLast((each) => each.host === host && each.index <= record)
    const departure = members.findLast((each) => each.host === host && each.end <= record)?.end ?? 0
    return last && last.index >= departure ? last.type : departure > 0 ? 'left' : ''
  }
  const changes = [...power.map(({ index }) => index), ...members.map((member) => member.end)]
  const states = [
    at,
    ...changes.filter((each) => at < each && each < end).sort((a, b) => a - b),
  ].map((record): GroupState => {
    const those = (absence: string): string[] =>
      hosts.filter((host) => absenceOf(host, record) === absence)
    const news = [
      ...clauseAbout(those('crash'), 'is down', 'are down'),
      ...clauseAbout(those('reboot'), 'has restarted', 'have restarted'),
      ...clauseAbout(those('left'), 'has left', 'have left'),
    ].join('; ')
    const forms = [`${name}: ${memberList(hosts)}`, `${name}: ${withRanges(hosts)}`, name]
    const words = news
      ? [...forms.map((form) => `${form}; ${news}`), news]
      : [...forms.slice(0, -1), withRanges(hosts)]
    return { at: record, words: those('').length > 0 ? words : [] }
  })
  return end === NONE ? states : [...states, { at: end, words: [] }]
}

export function describeViews(lesson: Lesson): void {
  const { trace } = lesson
  const [replicas, sites] = [lesson.processes('ordered-member'), lesson.processes('token-site')]
  for (const [entity, members] of groupBy(kernelMembers(trace), ({ group }) => group)) {
    const [id, processes] = [groupName(trace, entity), members.map(({ process }) => process)]
    const outline = `Group of ${id}`
    lesson.group(outline, processes)
    const peer = processes.find((each) => replicas.includes(each) || sites.includes(each))
    if (peer === undefined || argumentsOf(lesson, peer).ordering === 'off') {
      declareGroupOf(lesson, processes, capital(id), outline)
      continue
    }
    const all = viewsOf(lesson, entity, members, sites.includes(peer) ? 'ring' : 'view')
    for (const [row, views] of groupBy(all, (view) => view.row)) {
      const states = views.flatMap((view) => statesOf(lesson, view, members))
      const lastOfEachInstant = [
        ...new Map(states.map((state) => [trace.time(state.at), state])).values(),
      ]
      lesson.processGroup({
        name: row === 0 ? capital(id) : `${capital(id)} (${row + 1})`,
        entity,
        outline,
        members: views.flatMap(({ at, end, hosts }) => hosts.map((host) => ({ at, end, host }))),
        states: lastOfEachInstant.filter(
          ({ words }, i, kept) => words[0] !== kept[i - 1]?.words[0],
        ),
      })
    }
  }
}
