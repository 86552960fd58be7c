import type { EntityId, FoldContext } from '../../../checks/api.ts'
import { type FilterEntries, watchFilterEntries } from './filter-entries.ts'

/** When each client's filter entry last expired. An entry erased by a crash, or freed on Reply, has not expired. */
function watchExpiry(context: FoldContext): ReadonlyMap<EntityId, number> {
  const expiredAt = new Map<EntityId, number>()
  let erasedAt = -1
  context.on(['crash', 'replied'], ({ time }) => {
    erasedAt = time
  })
  context.on('change:alienFor', ({ time, before, after }) => {
    if (before >= 0 && after < 0 && time !== erasedAt) expiredAt.set(context.parentOf(before), time)
  })
  return expiredAt
}

/** Exchanges with a copy that a timing fault held up, in transit or at its sender, until the entry had expired. */
export function watchLateDuplicates(
  context: FoldContext,
  { dropped }: FilterEntries = watchFilterEntries(context),
): ReadonlySet<EntityId> {
  const expiredAt = watchExpiry(context)
  const late = new Set<EntityId>()
  const sentAt = new Map<EntityId, number>()
  const stalledHosts = new Set<EntityId>()
  let hasTimingFault = false
  context.on('intervention', ({ action }) => {
    hasTimingFault ||= ['delay', 'hold', 'pause', 'slow'].includes(action)
  })
  context.on('slow', ({ entity }) => stalledHosts.add(entity))
  context.on('burstOpen', ({ entity, stage }) => {
    if (hasTimingFault && stage === 'paused') stalledHosts.add(context.parentOf(entity))
  })
  context.on('packetOut', ({ entity, time, packetType }) => {
    if (packetType === 'SEND') sentAt.set(entity, time)
  })
  context.on('packetIn', ({ entity }) => {
    if (!hasTimingFault) return
    const exchange = context.parentOf(entity)
    const client = context.parentOf(exchange)
    const [sent, expired] = [sentAt.get(entity), expiredAt.get(client)]
    if (sent === undefined || expired === undefined || dropped.has(exchange)) return
    if (sent < expired || stalledHosts.has(context.parentOf(client))) late.add(exchange)
  })
  return late
}
