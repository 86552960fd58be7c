/** Metrics of process migration. */

import { NS_PER_MS, NS_PER_SECOND } from '../../../base/time-units.ts'
import { countOf, defineMetrics } from '../../../simulation/metrics/reducers.ts'
import type { FoldContext } from '../../../simulation/trace/fold.ts'
import { Migrants } from '../../../simulation/trace/migrants.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'

/** Rounds are numbered from 1; this one is the copying while the program is frozen. */
const LAST = 0

/** The duration of one round, summed over migrations. */
function round(number: number, unitNs: number) {
  return (context: FoldContext) => {
    const since = new Map<EntityId, number>()
    let nanos: number | null = null
    context.on('roundBegun', ({ entity, round, time }) => {
      if (round === number) since.set(entity, time)
    })
    context.on('roundEnded', ({ entity, round, time }) => {
      const begun = since.get(entity)
      if (round === number && begun !== undefined) nanos = (nanos ?? 0) + time - begun
      since.delete(entity)
    })
    return () => (nanos === null ? null : nanos / unitNs)
  }
}

const STILL = ['none', 'frozen', 'dead']

export const MIGRATION_METRICS = defineMetrics({
  /** From freeze to resumption on either host, summed over migrations, ms. */
  freezeMs(context) {
    const migrants = new Migrants(context)
    const frozen = new Set<unknown>()
    let nanos: number | null = null
    context.on('guestFrozen', ({ entity }) => frozen.add(migrants.of(entity)))
    context.on('guestThawed', ({ entity, time }) => {
      const program = migrants.of(entity)
      if (program && frozen.delete(program)) nanos = (nanos ?? 0) + time - program.frozenNs
    })
    return () => (nanos === null ? null : nanos / NS_PER_MS)
  },

  /** Copying while the program is frozen, ms. */
  finalCopyMs: round(LAST, NS_PER_MS),

  /** Copying all of the program once, s: the first round, or the last where there is no other. */
  copySeconds(context) {
    const first = round(1, NS_PER_SECOND)(context)
    const last = round(LAST, NS_PER_SECOND)(context)
    return () => first() ?? last()
  },

  /** Rounds before the freeze. */
  precopyRounds: countOf('roundEnded', ({ round }) => round !== LAST),

  /** Acknowledged pages, including recopies. */
  copiedKB(context) {
    let bytes = 0
    // Excludes the kernel state.
    const inRound = new Set<EntityId | undefined>()
    const receivers = new Map<EntityId, EntityId>()
    context.on('roundBegun', ({ entity }) => inRound.add(entity))
    context.on(['roundEnded', 'migrationEnded'], ({ entity }) => inRound.delete(entity))
    context.on('received', ({ entity, receiver }) =>
      receivers.set(context.parentOf(entity), receiver),
    )
    context.on('moveClose', ({ entity, bytes: moved }) => {
      if (inRound.has(receivers.get(context.parentOf(context.parentOf(entity))))) bytes += moved
    })
    return () => bytes / 1024
  },

  /** The client's longest response time; no value if a request got no answer. */
  sendDelayMs(context) {
    const unanswered = new Map<EntityId, number>()
    const clients = new Set<EntityId>()
    let longest = 0
    context.on('sendOpen', ({ entity, time }) => unanswered.set(context.parentOf(entity), time))
    context.on('countHeard', ({ entity, time, count }) => {
      clients.add(entity)
      if (count < 0) return
      longest = Math.max(longest, time - (unanswered.get(entity) ?? time))
      unanswered.delete(entity)
    })
    return () =>
      clients.size === 0 || [...clients].some((client) => unanswered.has(client))
        ? null
        : longest / NS_PER_MS
  },

  /** Location announcements and fallback broadcasts. */
  rebindFrames(context) {
    let frames = 0
    const announced = new Set<number>()
    context.on('rebound', ({ logicalHost, binding }) => {
      if (binding === 'stale') frames++
      else announced.add(logicalHost)
    })
    return () => frames + announced.size
  },

  /** Hosts with a running copy at the end. */
  runningCopyState(context) {
    const states = new Map<EntityId, string>()
    const guests = new Set<EntityId>()
    let lost = false
    let doubtful = false
    context.on('environmentMade', ({ entity }) => void guests.add(entity))
    context.on('guestThawed', ({ entity }) => void guests.add(entity))
    context.on('change:state', ({ entity, after }) => {
      states.set(entity, after)
    })
    context.on('migrationEnded', ({ outcome }) => {
      lost ||= outcome === 'lost'
      doubtful = false
    })
    context.on('moveInDoubt', () => {
      doubtful = true
    })
    return () => {
      const running = [...guests].filter((guest) => !STILL.includes(states.get(guest) ?? 'none'))
      if (running.length === 0) return doubtful ? 'in doubt' : lost ? 'given up' : 'nowhere'
      return running.map((guest) => context.nameOf(context.parentOf(guest))).join(' and ')
    }
  },
})
