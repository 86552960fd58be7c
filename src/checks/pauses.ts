/** Tracks injected pauses, during which a host meets no deadline. */

import type { FoldContext } from '../trace/fold.ts'
import type { EntityId } from '../trace/record.ts'

/** Returns whether a host was paused at any time between two instants. */
export function pauses(
  context: FoldContext,
): (host: EntityId, fromNs: number, toNs: number) => boolean {
  const all: { entity: EntityId; from: number; to: number }[] = []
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
    all.some(({ entity, from, to }) => entity === host && from <= toNs && to >= fromNs)
}
