/** What QuickSilver's transaction managers clean up, and with how many messages. */

import { sum } from '../../../base/arithmetic.ts'
import { defineMetrics } from '../../../simulation/metrics/reducers.ts'
import type { FoldContext, Measure } from '../../../simulation/trace/fold.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'

/** Returns the number of resources that running servers hold. */
function heldResources(context: FoldContext): () => number {
  const held = new Map<EntityId, number>()
  context.on(['resourceHeld', 'resourceReleased'], ({ type, entity }) =>
    held.set(entity, (held.get(entity) ?? 0) + (type === 'resourceHeld' ? 1 : -1)),
  )
  context.on('processDestroyed', ({ entity }) => held.delete(entity))
  return () => sum([...held.values()])
}

/** Commit protocol packets of one transaction between two managers. Probes are not counted. */
function linkMessages(pick: (...counts: number[]) => number): Measure {
  return (context) => {
    const announced = new Map<EntityId, string>()
    const links = new Map<EntityId, string>()
    const counts = new Map<string, number>()
    context.on('managerCalled', ({ entity, subordinate, transaction }) =>
      announced.set(entity, `${subordinate} ${transaction}`),
    )
    context.on('sendOpen', ({ entity }) => {
      const link = announced.get(context.parentOf(entity))
      announced.delete(context.parentOf(entity))
      if (link) links.set(entity, link)
    })
    context.on('packetOut', ({ entity }) => {
      const link = links.get(context.parentOf(entity))
      if (link) counts.set(link, (counts.get(link) ?? 0) + 1)
    })
    return () => (counts.size === 0 ? 0 : pick(...counts.values()))
  }
}

export const RECOVERY_METRICS = defineMetrics({
  /** Resources that running servers still hold at the end. */
  resourcesLeaked: heldResources,

  /** From the first failure while resources are held until none is. */
  cleanupMs(context) {
    const held = heldResources(context)
    let failedNs: number | undefined
    let result: number | null = null
    context.on(['crash', 'cableCut', 'isolated', 'processDestroyed'], (record) => {
      const isFailure = record.type !== 'processDestroyed' || record.reason === 'destroyed'
      if (isFailure && held() > 0) failedNs ??= record.time
    })
    context.on('resourceReleased', ({ time }) => {
      if (failedNs !== undefined && held() === 0) result ??= (time - failedNs) / 1e6
    })
    return () => result
  },

  /** The most commit messages of one transaction between two managers. */
  messagesPerLink: linkMessages(Math.max),
  /** The fewest commit messages on a link that carried any. */
  fewestLinkMessages: linkMessages(Math.min),
  /** The commit messages on all links together. */
  treeMessages: linkMessages((...counts) => sum(counts)),
})
