import { type EntityId, type FoldContext, hostStalls } from '../../../simulation/checks/api.ts'
import { type FilterEntries, watchFilterEntries } from './filter-entries.ts'

interface Expiry {
  readonly time: number
  readonly host: EntityId
}

/** When and where each client's filter entry last expired. An entry erased by a crash, or freed on Reply, has not expired. */
function watchExpiry(context: FoldContext): ReadonlyMap<EntityId, Expiry> {
  const expiredAt = new Map<EntityId, Expiry>()
  let erasedAt = -1
  context.on(['crash', 'replied'], ({ time }) => {
    erasedAt = time
  })
  // A client that migrates keeps its entry, but is another entity afterwards.
  const clientsOf = new Map<EntityId, Set<EntityId>>()
  context.on('change:alienFor', ({ entity, time, before, after }) => {
    if (before < 0) return
    const clients = (clientsOf.get(entity) ?? new Set<EntityId>()).add(context.parentOf(before))
    if (after >= 0) return void clientsOf.set(entity, clients)
    clientsOf.delete(entity)
    const host = context.parentOf(context.parentOf(entity))
    if (time !== erasedAt) for (const client of clients) expiredAt.set(client, { time, host })
  })
  return expiredAt
}

/** Exchanges with a copy that a timing fault held up, in transit or at its sender, until the entry had expired. Each has a sentence that says so. */
export function watchLateDuplicates(
  context: FoldContext,
  { dropped }: FilterEntries = watchFilterEntries(context),
): ReadonlyMap<EntityId, string> {
  const expiredAt = watchExpiry(context)
  const stallOf = hostStalls(context, (process) => context.parentOf(process))
  const late = new Map<EntityId, string>()
  /** Of each Send, and of each copy of its request. */
  const sentAt = new Map<EntityId, number>()
  let hasTimingFault = false
  context.on('intervention', ({ action }) => {
    hasTimingFault ||= ['delay', 'hold', 'pause', 'slow'].includes(action)
  })
  context.on('sendOpen', ({ entity, time }) => sentAt.set(entity, time))
  context.on('packetOut', ({ entity, time, packetType }) => {
    if (packetType === 'SEND') sentAt.set(entity, time)
  })
  context.on('packetIn', ({ entity }) => {
    if (!hasTimingFault) return
    const exchange = context.parentOf(entity)
    const client = context.parentOf(exchange)
    const [opened, sent, expired] = [
      sentAt.get(exchange) ?? 0,
      sentAt.get(entity),
      expiredAt.get(client),
    ]
    if (sent === undefined || expired === undefined || expired.time < opened) return
    if (dropped.has(exchange)) return
    const cause =
      sent < expired.time
        ? `${context.nameOf(entity)} was held up`
        : stallOf([client], opened, sent)
    if (cause)
      late.set(
        exchange,
        `${cause}, and the copy came after ${context.nameOf(expired.host)}’s duplicate-filter entry had expired.`,
      )
  })
  return late
}
