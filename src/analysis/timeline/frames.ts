/** Divides a run without steps into the ranges that the Timeline shows, and keeps a range from cutting a round. */

import { cached } from '../../base/cached.ts'
import { groupBy } from '../../base/group-by.ts'
import { countBelow, countWhile } from '../../base/search.ts'
import { NS_PER_MS } from '../../base/time-units.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { NONE } from '../../simulation/trace/record.ts'
import type { FigurePlan } from '../lesson/figure-plan.ts'
import type { Item, LessonModel, LessonNode } from '../lesson/model.ts'
import { namedGroupsIn } from '../lesson/process-groups.ts'
import { recordsOf } from '../lesson/records.ts'
import { latest } from '../lesson/sorted.ts'
import { endNsOf, LAST_REPLIES_NS, typedCommandsOf } from '../sandbox/typed-commands.ts'
import { messagesOf } from './lane-tracks.ts'
import { haveRoom, LEAST_MESSAGE_WIDTH, newsOf } from './room.ts'
import { isTrack } from './run-tracks.ts'
import { spansIn, type TimeRange } from './track.ts'

/** It is shown from `since` until the next one begins. */
interface Frame extends TimeRange {
  readonly since: number
  /** Its command sends nothing and is soon over. It only extends an elastic axis, and so displaces no earlier frame. */
  readonly isBrief?: boolean
}

/** In events. */
const PAGE = 80
/** What happens this soon after the prompt returns still belongs to the command. */
const AFTERMATH_NS = 200 * NS_PER_MS
const EMPTY_NS = 1000 * NS_PER_MS

/** When anything that is drawn begins or ends. */
const timesOf = cached(({ trace, unfolded }: LessonModel): number[] =>
  unfolded.all
    .flatMap(({ at, end }) => (end === NONE ? [at] : [at, end]))
    .map((record) => trace.time(record))
    .sort((a, b) => a - b),
)

/** When a member joins or leaves a named group. */
const memberChangesOf = cached((model: LessonModel): number[] =>
  namedGroupsIn(model)
    .flatMap(({ members }) => members.flatMap(({ at, end }) => (end === NONE ? [at] : [at, end])))
    .map((record) => model.trace.time(record)),
)

const faultTimesOf = cached(({ trace }: LessonModel): number[] =>
  recordsOf(trace, ['intervention']).flatMap(({ action, time }) => (action === 'type' ? [] : time)),
)

/** Commands that overlap count as one. */
function commandsOf({ trace }: LessonModel): TimeRange[] {
  const ends = new Map(recordsOf(trace, ['commandEnded']).map((each) => [each.command, each.time]))
  const crashes = recordsOf(trace, ['crash'])
  const all: { from: number; to: number }[] = []
  for (const { command, host, time: from } of recordsOf(trace, ['commandBegun'])) {
    const crash = crashes.find((each) => each.host === host && each.time >= from)
    const to = ends.get(command) ?? crash?.time ?? trace.time(trace.length - 1)
    const last = all.at(-1)
    if (last && from < last.to) last.to = Math.max(last.to, to)
    else all.push({ from, to })
  }
  return all
}

/** A command has a frame, and a second if its job goes on in the background. */
const commandFramesOf = cached((model: LessonModel): Frame[] => {
  const { trace, unfolded } = model
  const times = timesOf(model)
  const startOfOpen = (time: number): number => {
    const open = spansIn(trace, unfolded, { from: time, to: time }, NONE).filter(
      ({ node }) => isTrack(node) && node.name === 'Transaction',
    )
    return Math.min(time, ...open.map(({ at }) => trace.time(at)))
  }
  return commandsOf(model).flatMap(({ from: since, to: ended }, i, all) => {
    const next = all[i + 1]?.from ?? Number.POSITIVE_INFINITY
    const settled = countBelow(times, Math.min(next, ended + AFTERMATH_NS))
    // A conflict is seen whole: the open transactions, and those that were open when they began.
    const from = startOfOpen(startOfOpen(since))
    const to = times[settled - 1] ?? 0
    const isLocal = spansIn(trace, messagesOf(model), { from: since, to }, 1).length === 0
    const changesGroup = memberChangesOf(model).some((time) => since <= time && time <= to)
    const isBrief = i > 0 && isLocal && !changesGroup && from === since && to - since < AFTERMATH_NS
    return [
      { since, from, to: isBrief ? Math.max(to, ended) : to, isBrief },
      { since: ended + AFTERMATH_NS, from, to: times[countBelow(times, next) - 1] ?? 0 },
    ].filter((frame) => frame.isBrief || frame.to > frame.since)
  })
})

function pages({ trace, events }: LessonModel): Frame[] {
  const times = events.filter((at) => trace.kind(at) !== Kind.runEnd).map((at) => trace.time(at))
  const length = Math.ceil(times.length / PAGE)
  const edge = (i: number): number => times[Math.round((i * (times.length - 1)) / length)] ?? 0
  return Array.from({ length }, (_, i) => ({ since: edge(i) + 1, from: edge(i), to: edge(i + 1) }))
}

const framesOf = cached((model: LessonModel): Frame[] => {
  const commands = commandFramesOf(model).filter(({ isBrief }) => !isBrief)
  if (commands.length > 0) return commands
  // A session in which nothing has been sent yet has an empty axis, and not the start of its machines.
  const from = commandsOf(model).length > 0 ? model.trace.simulatedNs : undefined
  return from === undefined ? pages(model) : [{ since: 0, from, to: from + EMPTY_NS }]
})

export function frameAt(model: LessonModel, time: number): TimeRange {
  if (model.setup.otherUsers) return busyFrameAt(model, time)
  const frames = framesOf(model)
  const frame = frames[Math.max(0, countWhile(frames, ({ since }) => since <= time) - 1)]
  return { from: frame?.from ?? 0, to: frame?.to ?? 0 }
}

/**
 * The frame at `time`, and as many earlier ones as have room for their messages in `width` px. A small scenario is then seen whole.
 * It is undefined for a build, among other users, and if the messages are none or too many to label.
 */
export function framesWithRoom(
  model: LessonModel,
  time: number,
  width: number,
): TimeRange | undefined {
  const { overview, trace } = model
  if (!overview || model.setup.otherUsers) return undefined
  const { from: start, to: end } = frameAt(model, time)
  const last = commandFramesOf(model).findLast(({ since }) => since <= time)
  // A fault that has no effect draws nothing, but the cursor rests at it.
  const fault = faultTimesOf(model).findLast((each) => each <= time)
  const to = Math.max(end, last?.to ?? 0, fault ?? 0)
  const fits = (from: number, each?: number): boolean =>
    !hasBuild(model, { from, to }) &&
    haveRoom(model, newsOf(model)(overview), { from, to }, width, each)
  if (!fits(start, LEAST_MESSAGE_WIDTH)) return undefined
  let from = start
  for (const frame of framesOf(model).toReversed()) {
    if (frame.from >= from) continue
    if (!fits(frame.from)) break
    from = frame.from
  }
  return spansIn(trace, messagesOf(model), { from, to }, 1).length > 0 ? { from, to } : undefined
}

/** A scenario from its first drawn line to its end, or to the frame at `time` if the user has gone on. */
export const wholeStory = (
  model: LessonModel,
  { fromNs, endNs }: FigurePlan,
  time: number,
): TimeRange => ({
  from: fromNs,
  to: Math.max(endNs, fromNs + 1, time > endNs ? frameAt(model, time).to : 0),
})

export const hasBuild = ({ sections, trace }: LessonModel, { from, to }: TimeRange): boolean =>
  sections.some(({ at, figure }, i) => {
    const next = sections[i + 1]
    return figure === 'activity' && trace.time(at) <= to && (!next || trace.time(next.at) > from)
  })

/** The axis of a running command has these lengths in turn, and then doubles whenever it is full. The first holds a saved file. */
const GROWING_NS = [150, 500, 2000].map((ms) => ms * NS_PER_MS)

/** A frame that does not tell when its command will end. It is undefined once the command has ended. */
export function growingFrame({ from, to }: TimeRange, time: number): TimeRange | undefined {
  if (time >= to) return undefined
  let length = GROWING_NS.find((each) => from + each >= time) ?? Math.max(...GROWING_NS)
  while (from + length < time) length *= 2
  return { from, to: from + length }
}

/** The axis of every build. The usual one takes 3.5 s, and 4.2 s if a file server crashes. */
const BUILD_NS = 4500 * NS_PER_MS

/** An axis of a constant length, which moves on by `step` whenever it is full. */
function slidingFrame(start: number, length: number, step: number, time: number): TimeRange {
  const from = start + step * Math.max(0, Math.ceil((time - start - length) / step))
  return { from, to: from + length }
}

export const isBuildAt = ({ sections, trace }: LessonModel, time: number): boolean =>
  latest(sections, trace.firstAt(time + 1))?.figure === 'activity'

/** A build keeps one scale from its start. It is undefined once one has ended that is too long for that, or fills less than half. */
export function buildFrame({ from, to }: TimeRange, time: number): TimeRange | undefined {
  if (time >= to && (to - from > BUILD_NS || to - from < BUILD_NS / 2)) return undefined
  return slidingFrame(from, BUILD_NS, BUILD_NS / 2, Math.min(time, to))
}

/** How much of the past the Timeline shows while other users work, and the step in which it moves on. */
export const RECENT_NS = 20_000 * NS_PER_MS
const RECENT_STEP_NS = 4000 * NS_PER_MS
/** Among other users, a command's own axis lasts this long at most. Their messages would crowd a longer one. */
const LONGEST_OWN_NS = 500 * NS_PER_MS

/** The recent past, except while a brief command of the real user has messages to show, as a saved file has. */
function busyFrameAt({ trace, traffic, topics }: LessonModel, time: number): TimeRange {
  const recent = slidingFrame(0, RECENT_NS + RECENT_STEP_NS, RECENT_STEP_NS, time)
  const { own } = typedCommandsOf(trace)
  const command = own[countWhile(own, ({ at }) => trace.time(at) <= time) - 1]
  // A program that runs elsewhere or in the background usually takes seconds.
  if (!command || /\bmake\b|[@&]/.test(command.line)) return recent
  const [from, to] = [trace.time(command.at), endNsOf(trace, command)]
  if (time > Math.min(to + LAST_REPLIES_NS, from + LONGEST_OWN_NS)) return recent
  const hasMessages = traffic
    .overlapping(command.at, trace.firstAt(Math.min(to, from + LONGEST_OWN_NS)), Infinity)
    .some(({ at }) => topics.get(at)?.includes(`command ${command.command}`))
  return (hasMessages && growingFrame({ from, to: Infinity }, Math.min(time, to))) || recent
}

/** From the first event of a topic to its last. */
export function rangeOfTopic({ trace, unfolded, topics }: LessonModel, topic: string): TimeRange {
  const own = unfolded.all.filter(({ at }) => topics.get(at)?.includes(topic))
  const first = own.find(({ node }) => isTrack(node)) ?? own[0]
  const last = own.reduce((most, { at, end }) => Math.max(most, end === NONE ? at : end), 0)
  return { from: trace.time(first?.at ?? 0), to: trace.time(last) }
}

/** The round of each message: a sender's equal requests to different receivers, with their replies. */
export const roundsOf = cached((model: LessonModel): ((item: Item) => readonly Item[]) => {
  const open = new Map<LessonNode, { first: Item; receivers: Set<LessonNode> }>()
  const firsts = new Map<number, number>()
  const rounds = groupBy(messagesOf(model).all, (item) => {
    const { at, node, label, arrivals, request } = item
    if (request === undefined) {
      const last = open.get(node)
      const goesOn =
        last?.first.label === label && !arrivals.some(({ to }) => last.receivers.has(to))
      const round = goesOn ? last : { first: item, receivers: new Set<LessonNode>() }
      for (const { to } of arrivals) round.receivers.add(to)
      open.set(node, round)
      firsts.set(at, round.first.at)
    } else firsts.set(at, firsts.get(request) ?? request)
    return firsts.get(at)
  })
  return (item) => rounds.get(firsts.get(item.at)) ?? [item]
})
