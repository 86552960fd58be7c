/** Words a declared group's bars: one for as long as it has members, with a stretch for each change. */

import { cached } from '../../base/cached.ts'
import { groupBy } from '../../base/group-by.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import type { DeclaredBar, Stretch } from '../lesson/declared-bar.ts'
import {
  type GroupMember,
  type GroupState,
  kernelMembers,
  type ProcessGroup,
} from '../lesson/process-groups.ts'
import { clauseAbout, listOf, memberList, withRanges } from '../wording/member-lists.ts'
import { groupName } from '../wording/names.ts'
import { count } from '../wording/numbers.ts'
import { untilNext } from './track.ts'

/** All that happens to a group at one instant. */
interface Change {
  readonly at: RecordIndex
  readonly joined: readonly GroupMember[]
  readonly left: readonly GroupMember[]
  /** The names of the members afterwards, in the order of their machines. */
  readonly names: readonly string[]
}

const nameOf = ({ host, name = host }: GroupMember): string => name

function namesOf(trace: Trace, members: Iterable<GroupMember>): string[] {
  const sorted = [...members].sort(
    (a, b) => trace.find(a.host) - trace.find(b.host) || (a.process ?? 0) - (b.process ?? 0),
  )
  return [...new Set(sorted.map(nameOf))]
}

function changesOf(trace: Trace, members: readonly GroupMember[]): Change[] {
  const events = members
    .flatMap((member) => [member.at, member.end].map((at) => ({ at, member })))
    .filter(({ at }) => at !== NONE)
    .sort((a, b) => a.at - b.at)
  const present = new Set<GroupMember>()
  return [...groupBy(events, ({ at }) => trace.time(at)).values()].map((own) => {
    const [joined, left]: [GroupMember[], GroupMember[]] = [[], []]
    for (const { member } of own)
      if (present.delete(member)) left.push(member)
      else {
        present.add(member)
        joined.push(member)
      }
    return { at: own[0]?.at ?? 0, joined, left, names: namesOf(trace, present) }
  })
}

const HEALS: readonly number[] = [Kind.isolationEnded, Kind.cableHealed]

function clausesOf(
  trace: Trace,
  { at, joined, left, names }: Change,
  before: readonly string[],
): string[] {
  if (HEALS.includes(trace.kind(at))) return ['the groups merge']
  const gone = before.filter((name) => !names.includes(name))
  const crashed = namesOf(
    trace,
    left.filter(({ end }) => trace.kind(end) === Kind.crash),
  )
  const clauses = [
    ...clauseAbout(
      names.filter((name) => !before.includes(name)),
      'joins',
      'join',
    ),
    ...clauseAbout(
      gone.filter((name) => !crashed.includes(name)),
      'leaves',
      'leave',
    ),
    ...clauseAbout(crashed, 'crashes', 'crash'),
  ]
  const ofProcesses = (members: readonly GroupMember[], verb: string): string[] =>
    members.flatMap(({ process, host }) =>
      process === undefined
        ? []
        : `${trace.localName(process).replace(/#\d+$/, '')} ${verb} on ${host}`,
    )
  return clauses.length > 0
    ? clauses
    : [...ofProcesses(joined, 'joins'), ...ofProcesses(left, 'leaves')]
}

function statesOf(trace: Trace, members: readonly GroupMember[]): GroupState[] {
  const unit = members[0]?.name ? 'member' : 'machine'
  return changesOf(trace, members).flatMap((change, i, all) => {
    const { at, names } = change
    const before = all[i - 1]?.names ?? []
    if (names.length === 0) return { at, words: [] }
    const lists = [memberList(names), withRanges(names)]
    const lastingWords = [...lists, count(names.length, unit)]
    if (before.length === 0) return { at, words: lastingWords }
    const news = clausesOf(trace, change, before).join('; ')
    const signs = [
      ...names.flatMap((name) => (before.includes(name) ? [] : `+${name}`)),
      ...before.flatMap((name) => (names.includes(name) ? [] : `−${name}`)),
    ]
    const shortest = signs.length === 1 ? signs : count(names.length, unit)
    const words = [...lists.map((list) => `${list} (${news})`), ...lists, news].concat(shortest)
    return news ? { at, words, lastingWords } : []
  })
}

/** A bar once had the kernels' name for its group, followed by the machines. */
function formerLabels(
  trace: Trace,
  { entity }: ProcessGroup,
): NonNullable<ProcessGroup['aliases']> {
  if (entity === undefined) return () => []
  const name = groupName(trace, entity)
  const changes = untilNext(
    changesOf(
      trace,
      kernelMembers(trace).filter(({ group }) => group === entity),
    ),
  )
  return (from, to) => [
    name,
    ...changes
      .filter(({ at, end }) => at < to && from < end)
      .map(({ names }) => `${name}: ${listOf(names)}`),
  ]
}

export const groupBars = cached((trace: Trace) =>
  cached((group: ProcessGroup): DeclaredBar[] => {
    const { name, row, entity, members, tone = 'group', shortNames, isAmongOthers } = group
    const { states = statesOf(trace, members), aliases = formerLabels(trace, group) } = group
    const bars: DeclaredBar[] = []
    let stretches: Stretch[] = []
    for (const { at, end, words, lastingWords } of untilNext<GroupState>([
      ...states,
      { at: NONE, words: [] },
    ]))
      if (words.length > 0)
        stretches.push({
          at,
          tone,
          words: [...new Set(words)],
          lastingWords,
          aliases: aliases(at, end),
        })
      else if (stretches.length > 0) {
        bars.push({
          kind: 'group',
          name,
          shortNames,
          isAmongOthers,
          row,
          entity,
          stretches,
          end: at,
        })
        stretches = []
      }
    return bars
  }),
)
