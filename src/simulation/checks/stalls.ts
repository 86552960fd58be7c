/** Finds the timing fault that has held up particular processes, through their hosts or the frames of their exchanges, so that a limit can name it. */

import type { FoldContext } from '../trace/fold.ts'
import { type EntityId, NONE } from '../trace/record.ts'
import type { Faults } from './faults.ts'
import { pauses } from './pauses.ts'

/** A clause such as “A was paused”, or null if nothing held up these processes between the two instants. */
export type StallOf = (entities: readonly EntityId[], fromNs: number, toNs: number) => string | null

/** Longer than any signal takes on a local network. */
const PROPAGATION_NS = 1e6

export function hostStalls(context: FoldContext, hostOf: (entity: EntityId) => EntityId): StallOf {
  const wasPaused = pauses(context)
  const slowUntilNs = new Map<EntityId, number>()
  context.on('slow', ({ entity, percent, time }) => {
    if (percent < 100) slowUntilNs.set(entity, Number.POSITIVE_INFINITY)
    else if (slowUntilNs.has(entity)) slowUntilNs.set(entity, time)
  })
  return (entities, fromNs, toNs) => {
    for (const host of entities.map(hostOf)) {
      if (wasPaused(host, fromNs, toNs)) return `${context.nameOf(host)} was paused`
      if ((slowUntilNs.get(host) ?? Number.NEGATIVE_INFINITY) >= fromNs)
        return `${context.nameOf(host)} was slowed`
    }
    return null
  }
}

interface Transit {
  readonly frame: EntityId
  sentNs: number
  arrivedNs: number
}

/** A delay leaves no record of its own on the frame, which only reaches its last tap late, or has not yet. */
export function frameStalls(
  context: FoldContext,
): (...asked: [...Parameters<StallOf>, longerThanNs?: number]) => string | null {
  /** By attempt. One that has arrived on time is forgotten. */
  const transits = new Map<EntityId, Transit>()
  let hasDelay = false
  const isLate = ({ sentNs, arrivedNs }: Transit, nowNs: number, byNs = 0): boolean =>
    hasDelay && Math.min(arrivedNs, nowNs) - sentNs > Math.max(byNs, PROPAGATION_NS)
  const belongsTo = (part: EntityId, owners: readonly EntityId[]): boolean =>
    part !== NONE && (owners.includes(part) || belongsTo(context.parentOf(part), owners))
  context.on('intervention', ({ action }) => {
    hasDelay ||= action === 'delay' || action === 'hold'
  })
  context.on('transmitOpen', ({ entity }) =>
    transits.set(entity, {
      frame: context.parentOf(entity),
      sentNs: Number.POSITIVE_INFINITY,
      arrivedNs: Number.POSITIVE_INFINITY,
    }),
  )
  context.on(['transmitClose', 'tally'], ({ type, entity, time }) => {
    const transit = transits.get(entity)
    if (!transit) return
    if (type === 'transmitClose') transit.sentNs = time
    else if (isLate(transit, time)) transit.arrivedNs = time
    else transits.delete(entity)
  })
  return (entities, fromNs, toNs, longerThanNs) => {
    const late = [...transits.values()].findLast(
      (transit) =>
        transit.arrivedNs >= fromNs &&
        isLate(transit, toNs, longerThanNs) &&
        belongsTo(transit.frame, entities),
    )
    return late ? `${context.nameOf(late.frame)} was delayed` : null
  }
}

export function stalls(context: FoldContext, faults: Faults): StallOf {
  const ofHosts = hostStalls(context, (entity) => faults.hostOf(entity))
  const ofFrames = frameStalls(context)
  return (...asked) => ofHosts(...asked) ?? ofFrames(...asked)
}
