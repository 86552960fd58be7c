import type { Checker, EntityId, FoldContext, KnownLimit } from '../../../simulation/checks/api.ts'
import { NS_PER_SECOND, pauses } from '../../../simulation/checks/api.ts'
import { diskDamage, report } from './limits.ts'

/** Why a server could not flush a block by its deadline. */
function flushLimits(
  context: FoldContext,
): (server: EntityId, sinceNs: number, deadlineNs: number) => KnownLimit | null {
  const ended = new Map<EntityId | undefined, number>()
  context.on('processDestroyed', ({ entity, time }) => ended.set(entity, time))
  const wasPaused = pauses(context)
  const damage = diskDamage(context, ['failed', 'replaced'], 'present')
  const flushes = new Map<EntityId, { daemon: EntityId; from: number; to: number }>()
  const daemons = new Map<EntityId, EntityId>()
  context.on('processCreated', ({ entity, program }) => {
    if (program === 'update') daemons.set(context.parentOf(entity), entity)
  })
  context.on(['sendOpen', 'sendClose'], ({ entity, time }) => {
    const [flush, daemon] = [flushes.get(entity), context.parentOf(entity)]
    if (flush) flush.to = time
    else if (daemons.get(context.parentOf(daemon)) === daemon)
      flushes.set(entity, { daemon, from: time, to: Number.POSITIVE_INFINITY })
  })
  return (server, sinceNs, deadlineNs) => {
    const host = context.parentOf(server)
    const daemon = daemons.get(host)
    const isQueued = [...flushes.values()].some(
      (flush) => flush.daemon === daemon && flush.from <= deadlineNs && flush.to >= deadlineNs,
    )
    const isPaused = wasPaused(host, sinceNs, deadlineNs)
    if (isQueued || isPaused)
      return {
        limit: 'flush-held-up',
        says: `${context.nameOf(host)} was ${isPaused ? 'paused before' : 'still busy with a flush when'} the block was due.`,
      }
    if (daemon !== undefined && (ended.get(daemon) ?? deadlineNs) < deadlineNs)
      return {
        limit: 'process-gone',
        says: `The flush daemon ${context.nameOf(daemon)} was terminated.`,
      }
    return damage(context.nameOf(server))
  }
}

export const dirtyWithinDelay: Checker = {
  id: 'dirty-within-delay',
  label: 'dirty blocks are flushed in time',
  says: 'No block stays dirty for longer than the delay.',
  start(context, verdict) {
    const { delaySeconds } = context.parameters
    if (delaySeconds === undefined) return undefined
    const delay = Number(delaySeconds) * NS_PER_SECOND
    const limitOf = flushLimits(context)
    /** When each server's blocks became dirty. */
    const dirty = new Map<EntityId, Map<number, number>>()
    const late = (server: EntityId, block: number, since: number, now: number, index?: number) => {
      verdict.exercised()
      if (now - since <= delay) return
      const seconds = Math.round((now - since) / NS_PER_SECOND)
      report(
        verdict,
        limitOf(server, since, since + delay),
        `Block ${block} was dirty at ${context.nameOf(server)} for ${seconds} s.`,
        index,
      )
    }
    context.on('blockDirty', ({ entity, time, block }) => {
      const its = dirty.get(entity) ?? new Map<number, number>()
      dirty.set(entity, its)
      if (!its.has(block)) its.set(block, time)
    })
    context.on('blockClean', ({ entity, time, block, index }) => {
      const since = dirty.get(entity)?.get(block)
      dirty.get(entity)?.delete(block)
      if (since !== undefined) late(entity, block, since, time, index)
    })
    context.on('processDestroyed', ({ entity, time, index }) => {
      for (const [block, since] of dirty.get(entity) ?? []) late(entity, block, since, time, index)
      dirty.delete(entity)
    })
    return (endNs) => {
      for (const [server, its] of dirty)
        for (const [block, since] of its) late(server, block, since, endNs)
    }
  },
}
