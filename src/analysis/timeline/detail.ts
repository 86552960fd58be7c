/** Leaves out of a session what is too short to read at the Timeline's scale. */

import { cached } from '../../base/cached.ts'
import { groupBy } from '../../base/group-by.ts'
import { NS_PER_MS } from '../../base/time-units.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { NONE } from '../../simulation/trace/record.ts'
import type { Item, LessonModel } from '../lesson/model.ts'
import { hasAllUsers } from '../lesson/owners.ts'
import { Intervals, latest } from '../lesson/sorted.ts'
import { typedCommandsOf } from '../sandbox/typed-commands.ts'
import { poolByOwner } from './pool-by-owner.ts'
import {
  commandOfItem,
  firstAttemptsOf,
  haveRoom,
  LEAST_MESSAGE_WIDTH,
  MESSAGE_WIDTH,
  newsOf,
} from './room.ts'
import { isTrack } from './run-tracks.ts'
import { kindOf } from './session-tracks.ts'
import { spansIn, type TimeRange } from './track.ts'

export const isInBuild = ({ sections }: LessonModel, { at }: Pick<Item, 'at'>): boolean =>
  latest(sections, at + 1)?.figure === 'activity'

/** The topics of the real user's commands, apart from builds. */
const plainCommandsOf = cached(({ trace }: LessonModel): Set<string | undefined> => {
  const plain = typedCommandsOf(trace).own.filter(({ line }) => !/\bmake\b/.test(line))
  return new Set(plain.map(({ command }) => `command ${command}`))
})

/** Only a build and other users have too many messages to draw each. */
export const isOfBusyWork = (model: LessonModel, item: Item): boolean =>
  (!!model.setup.otherUsers || isInBuild(model, item)) &&
  !plainCommandsOf(model).has(commandOfItem(model, item))

/** In a longer range, the reads and writes of a build's programs would form knots. */
const BUILD_DETAIL_NS = 300 * NS_PER_MS

/** Of a build's messages, those that start, move or stop a program remain, and each sender's first that a fault stops. */
function withoutFileTraffic(model: LessonModel, items: readonly Item[]): Item[] {
  const faults = [...model.outages, ...model.partitions]
  const stopped = new Set<string>()
  return items.filter(({ type, at, node, arrivals, via = [], isReply, tone }) => {
    const section = latest(model.sections, at + 1)
    if (type !== 'message' || section?.figure !== 'activity') return true
    const loss = arrivals.find(({ lost }) => lost)
    if (loss && tone !== 'group') {
      const key = [
        section.at,
        node.name,
        loss.to.name,
        faults.filter((fault) => fault.at < loss.at).length,
      ].join()
      return !stopped.has(key) && stopped.add(key)
    }
    const ends = [node, ...via, ...arrivals.map(({ to }) => to)].map((each) => kindOf(model, each))
    return tone === 'loss' || !(isReply || ends.includes('file-server') || ends.includes('remote'))
  })
}

const isCommitRound = ({ name }: Item): boolean => name === 'PREPARE'

/** Two arrows stand for all of a build's file traffic: its first read, and the round that begins its first commit. */
function withFirstFileTraffic(
  model: LessonModel,
  all: readonly Item[],
  kept: readonly Item[],
): Item[] {
  const arrows = all.filter(({ type, isReply }) => type === 'message' && !isReply)
  const firsts = [...groupBy(arrows, ({ at }) => latest(model.sections, at + 1))]
    .filter(([section]) => section?.figure === 'activity' && !hasAllUsers(model))
    .flatMap(([, own]) => [own.find(({ name }) => name === 'READ'), own.find(isCommitRound)])
    .flatMap((item) => (item && !item.arrivals.some(({ lost }) => lost) ? item : []))
  return [...new Set([...kept, ...firsts])].sort((a, b) => a.at - b.at)
}

/** A build that cannot find its file servers sends nothing else, so its stopped multicasts tell why it fails. */
function withFailedSearches({ sections, unfolded }: LessonModel, items: readonly Item[]): Item[] {
  const sectionOf = ({ at }: Item) => latest(sections, at + 1)
  const told = new Set(items.filter(({ type }) => type === 'message').map(sectionOf))
  const searches = unfolded.all.filter(
    (item) =>
      item.tone === 'group' && item.arrivals.some(({ lost }) => lost) && !told.has(sectionOf(item)),
  )
  return [...items, ...searches].sort((a, b) => a.at - b.at)
}

/** The margin before a command has no bars of the previous one, so it must not have that one's marks and arrows. */
export function withoutMargin(model: LessonModel, { from, to }: TimeRange): LessonModel {
  const { trace, unfolded } = model
  const [first, last] = [trace.firstAt(from), trace.firstAt(to)]
  const kept = unfolded.all.filter(({ type, end }) => type === 'span' || end < first || end >= last)
  return kept.length < unfolded.all.length ? { ...model, unfolded: new Intervals(kept) } : model
}

/** A gateway also takes a frame whose receiver's address is not yet known, but the message is not for it. */
export function withoutGateway(model: LessonModel, item: Item): Item {
  if (item.arrivals.length < 2 || item.tone === 'group') return item
  const arrivals = item.arrivals.filter(({ to }) => kindOf(model, to) !== 'other')
  return arrivals.length > 0 ? { ...item, arrivals } : item
}

/** Divides a transaction's items where another attempt to commit it begins. */
function byAttempt(items: readonly Item[]): Item[][] {
  const retries = items.filter(({ node }) => isTrack(node)).slice(1)
  return [...groupBy(items, ({ at }) => retries.findLast((bar) => bar.at <= at)).values()]
}

/** A server's wait takes its transaction's outcome only if it is short, and ends with the decision or its logging. */
const isBriefDoubt = (
  { trace }: LessonModel,
  { at, end }: Item,
  x: (time: number) => number,
): boolean =>
  end !== NONE &&
  (trace.kind(end) === Kind.decided || trace.kind(end) === Kind.logForced) &&
  x(trace.time(end)) - x(trace.time(at)) < MESSAGE_WIDTH

/** In a longer range, the messages of several users would hide their commands. */
export const USERS_DETAIL_NS = 2000 * NS_PER_MS

/** The rows of the commands tell what a workstation's marks would. */
function withoutUsersDetail(model: LessonModel, items: readonly Item[]): Item[] {
  const isKept = ({ type, node }: Item): boolean =>
    type === 'span' || (type === 'mark' && kindOf(model, node) !== 'workstation')
  return items.filter(isKept)
}

/** A busy run is long, so only its items in the range are looked at. */
function itemsFor(model: LessonModel, source: Intervals<Item>, range: TimeRange): readonly Item[] {
  const [length, isBusy] = [range.to - range.from, hasAllUsers(model)]
  const all = isBusy ? spansIn(model.trace, source, range, NONE) : source.all
  if (length <= BUILD_DETAIL_NS) return all
  return poolByOwner(
    isBusy && length > USERS_DETAIL_NS
      ? withoutUsersDetail(model, all)
      : withFirstFileTraffic(model, all, withFailedSearches(model, withoutFileTraffic(model, all))),
  )
}

/** The summaries have only a request's first attempt, and the one that gets through. */
function lostResendsOf(model: LessonModel): Item[] {
  if (hasAllUsers(model)) return []
  const summarised = new Set(model.overview?.all.map(({ at }) => at))
  return model.unfolded.all.filter(
    (item) =>
      item.dashed &&
      item.arrivals.some(({ lost }) => lost) &&
      !summarised.has(item.at) &&
      !isInBuild(model, item),
  )
}

/**
 * The run in as much detail as the width of `x` has room for. In 900 px, up to 25 messages are all drawn. If they are more,
 * each round is one fan without its acknowledgements. If even those are over 50, a commit is only a mark on each server that votes for it.
 */
export function atScale(
  model: LessonModel,
  range: TimeRange,
  x: (time: number) => number,
  isElastic = false,
): LessonModel {
  const { trace, topics } = model
  // A scenario's author has chosen its messages, and none is summarised.
  if (!model.overview || model.overview === model.unfolded) return model
  const width = x(range.to) - x(range.from)
  const counted = isElastic ? newsOf(model) : firstAttemptsOf
  const isWhole = haveRoom(model, counted(model.unfolded), range, width)
  const source = isWhole ? model.unfolded : model.overview
  const haveRoundsRoom = haveRoom(model, counted(source), range, width, LEAST_MESSAGE_WIDTH)
  const resends = haveRoundsRoom && source === model.overview ? lostResendsOf(model) : []
  const items = [...itemsFor(model, source, range), ...resends]
  const isThinnedOut = (bar: Item): boolean =>
    isInBuild(model, bar)
      ? range.to - range.from > BUILD_DETAIL_NS
      : hasAllUsers(model) && range.to - range.from > USERS_DETAIL_NS
  const byTransaction = groupBy(items, ({ at }) =>
    topics.get(at)?.find((topic) => topic.startsWith('transaction ')),
  )
  const summarised = (own: Item[]): Item[] => {
    const bar = own.find(({ node }) => isTrack(node))
    const first = bar?.stages?.find(({ at }) => trace.kind(at) === Kind.changeProposed)?.at
    const outcome = bar?.stages?.at(-1)
    if (!bar || !outcome?.phase || first === undefined || bar.end === NONE) return own
    if (haveRoundsRoom && !isThinnedOut(bar)) return own
    const label = outcome.phase.transaction
    const phase = { transaction: label, subject: label, word: 'prepared' }
    return own.flatMap((item): Item[] => {
      const fails = item.tone === 'loss' || item.arrivals.some(({ lost }) => lost)
      if (item.at < first || item === bar || fails) return [item]
      if (item.type !== 'span') return isInBuild(model, item) && isCommitRound(item) ? [item] : []
      if (!isBriefDoubt(model, item, x)) return [item]
      const stages = [
        { at: item.at, text: `${label} · prepared`, phase, tone: 'timer' as const },
        { ...outcome, at: item.end },
      ]
      return [{ ...item, label, stages, isSummary: true }]
    })
  }
  const shown = [...byTransaction].flatMap(([topic, own]) =>
    topic ? byAttempt(own).flatMap(summarised) : own,
  )
  return { ...model, unfolded: new Intervals(shown.map((item) => withoutGateway(model, item))) }
}
