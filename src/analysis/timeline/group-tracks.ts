/** The rows of the declared groups, and whom each multicast reaches. */

import { cached } from '../../base/cached.ts'
import { NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Highlights } from '../lesson/highlights.ts'
import type { Item, LessonModel } from '../lesson/model.ts'
import { kernelMembers, membersAt, type ProcessGroup } from '../lesson/process-groups.ts'
import { groupOf } from '../sent-to.ts'
import { clauseAbout, listOf, memberList, withRanges } from '../wording/member-lists.ts'
import { hostName } from '../wording/names.ts'
import { declaredTracks } from './declared-tracks.ts'
import { groupBars } from './group-bars.ts'
import { type Look, type Track, trackOf } from './track.ts'

/** Further groups share one row. */
const MOST_ROWS = 3

const hasRow = ({ isInternal, keepsRow }: ProcessGroup): boolean => keepsRow || !isInternal

/** A description cannot know which groups a teacher's own scenario is about, so each has a row. */
export const withAllGroupRows = cached(
  (model: LessonModel): LessonModel =>
    model.processGroups.every(hasRow)
      ? model
      : {
          ...model,
          processGroups: model.processGroups.map((each) => ({ ...each, keepsRow: true })),
        },
)

/** The groups that the lesson is about. */
export const groupTracks = cached(({ processGroups, trace, since = 0 }: LessonModel): Track[] => {
  const bars = processGroups
    .filter((group) => hasRow(group) && group.members.some(({ end }) => end >= since))
    .flatMap(groupBars(trace))
  const own = [...new Set(bars.map(({ name }) => name))].slice(0, MOST_ROWS)
  return declaredTracks(
    bars.map((bar) => (bar.row || own.includes(bar.name) ? bar : { ...bar, row: 'More groups' })),
  )
})

/** The internal groups that a step highlights. */
export function highlightedGroupTracks(
  { processGroups, trace }: LessonModel,
  highlights: Highlights,
): Track[] {
  if (highlights.patterns.length === 0) return []
  const bars = processGroups.filter((group) => !hasRow(group)).flatMap(groupBars(trace))
  return declaredTracks(
    bars.filter(({ name, stretches }) =>
      [name, ...stretches.flatMap(({ aliases = [] }) => aliases)].some(
        (label) => highlights.of(label, 'Group').length > 0,
      ),
    ),
  )
}

/** The machines that have a member when a multicast is sent; undefined if it goes to no group. */
function addresseesOf(
  { trace, processGroups }: LessonModel,
  { at, entity, node }: Item,
): string[] | undefined {
  const all = kernelMembers(trace)
  if (all.length === 0 || entity === NONE) return undefined
  const group = groupOf(trace, entity)
  // A datagram's destination is not on record, but a protocol with views sends only to its own group.
  const declared = processGroups.filter(
    ({ isInternal, states, members, entity: own, address = own }) =>
      group === NONE
        ? states && members.some(({ host }) => host === hostName(trace, node.host))
        : address === group && !isInternal,
  )
  if (group === NONE && declared.length === 0) return undefined
  const members = declared[0]
    ? declared.flatMap((each) => each.members)
    : all.filter((each) => each.group === group)
  return membersAt(members, at).map(({ host }) => host)
}

type Arrivals = Item['arrivals']

interface Outcomes {
  readonly members: Arrivals
  /** The other machines at which an arrow ends. */
  readonly others: Arrivals
}

/** A member that is down, or that only its view still lists, is missed too, although its interface records no loss. */
function outcomesOf(model: LessonModel, item: Item): Outcomes {
  const { trace, cards, unfolded } = model.whole ?? model
  // A step may leave out the lanes of some receivers.
  const { arrivals } =
    unfolded
      .overlapping(item.at, item.at + 1, NONE)
      .find(({ at, type }) => at === item.at && type === 'message') ?? item
  const members = addresseesOf(model, item)
  const isMember = (host: number): boolean => members?.includes(hostName(trace, host)) ?? true
  const at = Math.min(...arrivals.map((arrival) => arrival.at))
  const heard = arrivals.filter(({ lost }) => lost !== 'ignored')
  const listening = new Set(membersAt(kernelMembers(trace), at).map(({ host }) => host))
  const absent = (members ? cards : []).filter(
    ({ host }) =>
      host !== NONE &&
      host !== item.node.host &&
      heard.every(({ to }) => to.host !== host) &&
      !listening.has(hostName(trace, host)),
  )
  // A process may join while the frame is on its way.
  const counts = ({ to, at, lost }: Arrivals[number]): boolean =>
    isMember(to.host) ||
    (!lost && !!addresseesOf(model, { ...item, at })?.includes(hostName(trace, to.host)))
  return {
    members: [...heard, ...absent.map((to) => ({ to, at, lost: 'host down' }))]
      .filter(counts)
      .sort((a, b) => a.to.host - b.to.host),
    others: heard.filter((arrival) => !counts(arrival)).sort((a, b) => a.to.host - b.to.host),
  }
}

const namesOf = (arrivals: Arrivals, prefix: RecordIndex, isLost: boolean): string[] => [
  ...new Set(
    arrivals.filter(({ at, lost }) => at < prefix && !!lost === isLost).map(({ to }) => to.name),
  ),
]

function fateOf(arrivals: Arrivals, prefix: RecordIndex, list: typeof listOf): string {
  const [reached, missed] = [false, true].map((isLost) => list(namesOf(arrivals, prefix, isLost)))
  return [reached && `reaches ${reached}`, missed && `misses ${missed}`].filter(Boolean).join('; ')
}

function multicastLook(
  { label, arrivals, entity, end }: Item,
  { members: outcomes, others }: Outcomes,
  prefix: RecordIndex,
): Look {
  const isVain = outcomes.length === 0 && end < prefix
  const fate = isVain ? 'reaches no member' : fateOf(outcomes, prefix, memberList)
  const missed = withRanges(namesOf(outcomes, prefix, true))
  const outsiders = [false, true].flatMap((isLost) => namesOf(others, prefix, isLost))
  const withOthers = (text: string): string =>
    [text, ...clauseAbout(outsiders, 'is not a member', 'are not members')]
      .filter(Boolean)
      .join('; ')
  const brief = missed ? `misses ${missed}` : `reaches ${namesOf(outcomes, prefix, false).length}`
  return {
    label: withOthers(`${label} ${fate}`.trim()),
    alias: `${label} ${fateOf(arrivals, prefix, listOf)}`,
    tone: missed ? 'loss' : 'group',
    entity,
    isPointedAt: true,
    // The arrows name the message, so the bar says only what became of it.
    forms: [
      ...new Set([withOthers(fate) || 'sent', missed ? withOthers(brief) : fate || 'sent', brief]),
    ],
  }
}

/** A message to a group counts even if only one member is left. */
function isMulticast(
  { trace, setup }: LessonModel,
  { tone, arrivals, isSummary, entity }: Item,
): boolean {
  const hasSeveral = arrivals.some(({ to }) => to !== arrivals[0]?.to)
  if (setup.protocol || isSummary) return hasSeveral && tone === 'group'
  return hasSeveral || (tone === 'group' && arrivals.length > 0 && groupOf(trace, entity) !== NONE)
}

export const multicastTrack = cached((model: LessonModel): Track => {
  const outcomes = cached(
    (item: Item): Outcomes =>
      item.isSummary ? { members: item.arrivals, others: [] } : outcomesOf(model, item),
  )
  const finalLook = cached((item: Item): Look => multicastLook(item, outcomes(item), NONE))
  return trackOf(
    'Multicast',
    model.unfolded.all
      .filter((item) => isMulticast(model, item))
      .map((item) => ({ ...item, end: Math.max(...item.arrivals.map(({ at }) => at)) })),
    (item, prefix) => {
      const own = outcomes(item)
      const isOver =
        item.end < prefix && [...own.members, ...own.others].every(({ at }) => at < prefix)
      return isOver ? finalLook(item) : multicastLook(item, own, prefix)
    },
  )
})
