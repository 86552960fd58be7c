/** Who joins and leaves each group, and whom each multicast reaches. */

import { cached } from '../../base/cached.ts'
import { groupBy } from '../../base/group-by.ts'
import { NONE, type RecordIndex } from '../../trace/record.ts'
import type { Trace } from '../../trace/trace.ts'
import type { Item, LessonModel } from '../lesson/model.ts'
import { recordsOf } from '../lesson/records.ts'
import { groupName, hostName } from '../wording/names.ts'
import { count } from '../wording/numbers.ts'
import { type Look, type Span, type Stage, type Track, trackOf } from './track.ts'

type Member = Span & { readonly host: string }

const NAMES_LISTED = 6

export const listOf = (names: readonly string[]): string =>
  names.length > NAMES_LISTED ? count(names.length, 'machine') : names.join(', ')

/** A stage for each set of machines that the group has had. Changes at one instant are one stage. */
function stagesOf(trace: Trace, name: string, members: readonly Member[]): Stage[] {
  const records = members.flatMap(({ at, end }) => (end === NONE ? [at] : [at, end]))
  const instants = new Map(records.sort((a, b) => a - b).map((at) => [trace.time(at), at]))
  const order = [...new Set(members.map(({ host }) => host))].sort(
    (a, b) => trace.find(a) - trace.find(b),
  )
  let before = ''
  return [...instants.values()].flatMap((at): Stage[] => {
    const present = new Set(
      members.filter((each) => each.at <= at && at < each.end).map(({ host }) => host),
    )
    const hosts = order.filter((host) => present.has(host))
    if (hosts.length === 0 || hosts.join() === before) return []
    before = hosts.join()
    const label = `${name}: ${listOf(hosts)}`
    const forms = [label, listOf(hosts), count(hosts.length, 'machine')]
    return [{ at, label, tone: 'group', brief: name, forms }]
  })
}

/** A crash ends memberships without a record of leaving. */
export function groupBars(trace: Trace): (Span & Look)[] {
  const crashes = recordsOf(trace, ['crash'])
  const groups = groupBy(recordsOf(trace, ['joined', 'left']), ({ entity }) => entity)
  return [...groups].map(([entity, changes]) => {
    const members = [...groupBy(changes, ({ member }) => member)].flatMap(([member, own]) =>
      own.flatMap(({ type, index: at }, i): Member[] => {
        const host = hostName(trace, member)
        const crash = crashes.find((each) => each.host === host && each.index > at)
        const end = Math.min(own[i + 1]?.index ?? NONE, crash?.index ?? NONE)
        return type === 'joined' ? [{ at, end, host }] : []
      }),
    )
    const label = groupName(trace, entity)
    const stages = stagesOf(trace, label, members)
    const end = Math.max(0, ...members.map((each) => each.end))
    return { at: stages[0]?.at ?? end, end, label, tone: 'group', entity, stages }
  })
}

/** The members of a group that a system draws itself. */
export const membersOf = ({ cards }: LessonModel, { at, end, label }: Item): Member[] =>
  cards.flatMap(({ name: host, memberships }) =>
    (memberships?.overlapping(at, end, NONE) ?? [])
      .filter((each) => each.group === label && each.at >= at && each.end <= end)
      .map((each) => ({ ...each, host })),
  )

export const ownGroupStages = (model: LessonModel, group: Item): Stage[] =>
  stagesOf(model.trace, group.label, membersOf(model, group))

function multicastLook({ label, arrivals, entity }: Item, prefix: RecordIndex): Look {
  const namesOf = (isLost: boolean): string[] => [
    ...new Set(
      arrivals.filter(({ at, lost }) => at < prefix && !!lost === isLost).map(({ to }) => to.name),
    ),
  ]
  const [reached, missed] = [listOf(namesOf(false)), listOf(namesOf(true))]
  const misses = missed && ` misses ${missed}`
  const fate = `${reached && ` reaches ${reached}${missed && ';'}`}${misses}`
  // The arrows name the message, so the bar says only what became of it.
  const forms = [fate.trim() || 'sent', misses.trim() || `reaches ${namesOf(false).length}`]
  return { label: label + fate, tone: missed ? 'loss' : 'group', entity, forms }
}

export const multicastTrack = cached(
  ({ unfolded, setup }: LessonModel): Track =>
    trackOf(
      'Multicast',
      unfolded.all
        .filter(
          ({ tone, arrivals, isSummary }) =>
            (tone === 'group' || !(setup.protocol || isSummary)) &&
            arrivals.some(({ to }) => to !== arrivals[0]?.to),
        )
        .map((item) => ({ ...item, end: Math.max(...item.arrivals.map(({ at }) => at)) })),
      multicastLook,
    ),
)
