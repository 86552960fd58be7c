/** Tracks injected pauses, during which a host meets no deadline. */

import type { FoldContext } from '../trace/fold.ts'
import type { EntityId } from '../trace/record.ts'

interface Pause {
  readonly entity: EntityId
  readonly from: number
  to: number
}
type Between<Answer> = (host: EntityId, fromNs: number, toNs: number) => Answer

function overlappingPauses(context: FoldContext): Between<Pause[]> {
  const all: Pause[] = []
  const current = new Map<EntityId, { to: number }>()
  context.on('burstOpen', ({ entity, time, stage }) => {
    if (stage !== 'paused') return
    const pause = { entity: context.parentOf(entity), from: time, to: Number.POSITIVE_INFINITY }
    all.push(pause)
    current.set(entity, pause)
  })
  context.on('burstClose', ({ entity, time }) => {
    const pause = current.get(entity)
    if (pause) pause.to = Math.min(pause.to, time)
  })
  return (host, fromNs, toNs) =>
    all.filter(({ entity, from, to }) => entity === host && from <= toNs && to >= fromNs)
}

/** Returns whether a host was paused at any time between two instants. */
export function pauses(context: FoldContext): Between<boolean> {
  const pausesOf = overlappingPauses(context)
  return (host, fromNs, toNs) => pausesOf(host, fromNs, toNs).length > 0
}

/** Returns for how many of the nanoseconds between two instants a host was paused. */
export function pausedTime(context: FoldContext): Between<number> {
  const pausesOf = overlappingPauses(context)
  return (host, fromNs, toNs) =>
    pausesOf(host, fromNs, toNs).reduce(
      (sum, { from, to }) => sum + Math.min(to, toNs) - Math.max(from, fromNs),
      0,
    )
}
