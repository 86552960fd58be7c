/** Cost, latency and coverage of group queries. */

import { mean } from '../../../base/arithmetic.ts'
import { NS_PER_MS } from '../../../base/time-units.ts'
import { Bursts } from '../../../simulation/metrics/busy.ts'
import { counting, countOf, defineMetrics } from '../../../simulation/metrics/reducers.ts'
import { EntityType } from '../../../simulation/trace/entities.ts'
import type { FoldContext, Measure } from '../../../simulation/trace/fold.ts'
import { memberships } from '../../../simulation/trace/memberships.ts'
import { programOf } from '../../../simulation/trace/per-instance.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'
import { shownBy } from './members.ts'
import { type Query, queriesOf } from './queries.ts'

function overQueries(of: (query: Query, context: FoldContext) => number | null): Measure {
  return (context) => {
    const queries = queriesOf(context)
    return () => queries.mean((query) => of(query, context))
  }
}
const argumentsOf = ({ setup }: FoldContext, program: string) =>
  Object.values(setup.programs ?? {}).find((each) => each.program === program)?.args
const since = (time: number, { begun }: Query) => (time < 0 ? null : (time - begun) / NS_PER_MS)

const isReply = (context: FoldContext, frame: EntityId) =>
  context.localName(frame).startsWith('REPLY.')

function living(context: FoldContext): (process: EntityId) => boolean {
  const ended = new Set<EntityId>()
  context.on('processDestroyed', ({ entity, reason }) => {
    if (reason !== 'exit') ended.add(entity)
  })
  return (process) => !ended.has(process)
}

const OUTCOMES = [
  'unknown',
  'one-heard',
  'no-answer',
  'enough',
  'too-few',
  'all-heard',
  'some-missing',
]

/** The client's result for its last update. */
export const updateOutcome: Measure = (context) => {
  const outcomes = new Map<EntityId, string>()
  context.on('change:text', ({ entity, after }) => {
    if (context.localName(entity) === 'outcome') outcomes.set(entity, after)
  })
  return () => OUTCOMES.find((each) => each === [...outcomes.values()].at(-1)) ?? 'waiting'
}

const size = (value: number) => (value < 0 ? -value : value)
const falling = (x: number, y: number) => y - x

// Implosion ------------------------------------------------------------------------------------------
/** Replies that found no free buffer. */
export const repliesLost = countOf('overrun', ({ entity }, context) => isReply(context, entity))

export const GROUP_METRICS = defineMetrics({
  /** Mean frames per answered query, including replies. */
  framesPerQuery: overQueries(({ frames, repliers }) => (repliers.size > 0 ? frames : null)),

  /** Mean time from a query to its first reply. */
  firstReplyMs: overQueries((query) => since(query.firstReply, query)),

  /** Mean time from a query to the last reply collected. A `questioner` needs every reply. */
  allRepliesMs: overQueries((query, context) =>
    query.isIncomplete && argumentsOf(context, 'questioner') ? null : since(query.lastReply, query),
  ),

  /** Mean number of members whose reply was collected. The local `echo` only ends the Send. */
  repliesCollected: overQueries(
    ({ repliers }, context) =>
      [...repliers].filter((each) => each < 0 || programOf(context, each)?.program !== 'echo')
        .length,
  ),

  /** CPU time per query on each host that is neither a client nor a member. */
  bystanderCpuMs(context) {
    const queries = queriesOf(context)
    const involved = new Set<EntityId>()
    const nanos = new Map<EntityId, number>()
    context.on('sendOpen', ({ entity }) => {
      involved.add(context.parentOf(context.parentOf(entity)))
    })
    context.on('queued', ({ receiver }) => involved.add(context.parentOf(receiver)))
    const bursts = new Bursts(context, (processor, from, until) => {
      const begun = queries.all[0]?.begun
      if (begun === undefined || until <= begun) return
      nanos.set(processor, (nanos.get(processor) ?? 0) + until - Math.max(from, begun))
    })
    return (endNs) => {
      bursts.end(endNs)
      const idle = context.setup.hosts.filter(({ entity }) => !involved.has(entity))
      if (idle.length === 0 || queries.all.length === 0) return null
      const total = idle.reduce((sum, { processor }) => sum + (nanos.get(processor) ?? 0), 0)
      return total / idle.length / queries.all.length / NS_PER_MS
    }
  },

  /** Frames of queries that an interface let through to a kernel without a member; one counts at each machine. */
  softwareFiltered: counting((context, add) => {
    const queries = queriesOf(context)
    context.on('ignored', ({ entity, reason }) => {
      const filtered = reason === 'noMember' || reason === 'notMine'
      if (filtered && queries.has(context.parentOf(entity))) add()
    })
  }),

  /** Percentage of intended deliveries that never happened. A Send to an empty group misses one. */
  membersMissedPercent(context) {
    const members = memberships(context)
    /** The members when each Send began. */
    const sends = new Map<EntityId, ReadonlySet<EntityId>>()
    let meant = 0
    let reached = 0
    context.on('sendOpen', ({ entity, destination }) => {
      if (destination < 0 || context.typeOf(destination) !== EntityType.group) return
      const now = new Set(members.get(destination))
      sends.set(entity, now)
      meant += Math.max(1, now.size)
    })
    const handed = new Set<string>()
    context.on('queued', ({ entity, receiver }) => {
      const copy = `${entity} ${receiver}`
      if (!sends.get(entity)?.has(receiver) || handed.has(copy)) return
      handed.add(copy)
      reached++
    })
    return () => (meant === 0 ? null : (100 * (meant - reached)) / meant)
  },

  /** Replies that reached the sender’s kernel too late: their Send was closed by the next. */
  repliesDiscarded(context) {
    let count = 0
    context.on('repliesFlushed', ({ replies }) => {
      count += replies
    })
    context.on('ignored', ({ entity }) => {
      if (isReply(context, entity)) count++
    })
    return () => count
  },

  /** The lowest counter among live replicas. */
  memberState(context) {
    const counters = shownBy(context, 'counter')
    const lives = living(context)
    return () => {
      const values = [...counters].filter(([process]) => lives(process)).map(([, value]) => value)
      return values.length === 0 ? null : Math.min(...values)
    }
  },

  /** GetReply calls that timed out. */
  timeouts: countOf('gotReply', ({ replier }) => replier < 0),

  /** Repeated applications of an update, over all replicas. */
  duplicateUpdates(context) {
    const distinct = new Set<string>()
    let applied = 0
    context.on('updateApplied', ({ entity, update, client }) => {
      applied++
      distinct.add(`${entity} ${update} ${client}`)
    })
    return () => applied - distinct.size
  },

  /** The client's mean clock error if it asks for the time, or the worst replica's final error if it announces it. */
  clockErrorMs(context) {
    const asked: number[] = []
    context.on('change:value', ({ entity, after }) => {
      if (context.localName(entity) === 'micros-off') asked.push(size(after))
    })
    const announced = shownBy(context, 'micros-fast')
    return () => {
      const isAsking = (argumentsOf(context, 'updater')?.sureOf ?? '0') !== '0'
      if (isAsking && asked.length === 0) return null
      const [micros] =
        asked.length > 0 ? [mean(asked)] : [...announced.values()].map(size).sort(falling)
      return micros === undefined ? null : micros / 1000
    }
  },

  /** Time from the first query until the client has counted `k` replies. */
  kReachedMs(context) {
    const queries = queriesOf(context)
    const k = Number(context.parameters.k ?? 1)
    let reached: number | null = null
    context.on('change:value', ({ entity, time, after }) => {
      if (context.localName(entity) !== 'replies' || after < k) return
      const begun = queries.all[0]?.begun
      if (begun !== undefined) reached ??= (time - begun) / NS_PER_MS
    })
    return () => reached
  },

  /** Mean time from a query to its `k`-th reply. */
  kthReplyMs(context) {
    const queries = queriesOf(context)
    const k = Number(context.parameters.k ?? 1)
    return () => queries.mean((query) => since(query.taken[k - 1] ?? -1, query))
  },

  repliesLost,

  /** Of the replies that were sent, those that found no free buffer; none if no query was answered. */
  repliesLostPercent(context) {
    const lost = repliesLost(context)
    const queries = queriesOf(context)
    let sent = 0
    context.on('packetOut', ({ entity }) => {
      if (isReply(context, entity)) sent++
    })
    const isUnanswered = () => queries.mean(({ repliers }) => repliers.size) === 0
    return (endNs) => (sent === 0 || isUnanswered() ? null : (100 * Number(lost(endNs))) / sent)
  },

  /** From the first bit of the first reply on the cable to the last bit of the last. */
  wireDrainMs(context) {
    let first = -1
    let last = -1
    const ofReply = (attempt: EntityId) => isReply(context, context.parentOf(attempt))
    context.on('transmitOpen', ({ entity, time }) => {
      if (first < 0 && ofReply(entity)) first = time
    })
    context.on('transmitClose', ({ entity, time, outcome }) => {
      if (outcome === 'whole' && ofReply(entity)) last = time
    })
    return () => (last < 0 ? null : (last - first) / NS_PER_MS)
  },
})
