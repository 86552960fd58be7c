/** Tracks outstanding Sends for checkers. */
import type { FoldContext } from '../trace/fold.ts'
import type { EntityId, RecordHead } from '../trace/record.ts'

/** Only the name distinguishes a Send's transaction from a GetPid's. */
export function isSend(context: FoldContext, exchange: EntityId): boolean {
  return context.localName(exchange).startsWith('send')
}

/** Maps each open transaction, GetPid included, to its waiting process. */
export function openExchanges(
  context: FoldContext,
  opened?: (record: RecordHead, process: EntityId) => void,
): ReadonlyMap<EntityId, EntityId> {
  const open = new Map<EntityId, EntityId>()
  context.on('sendOpen', (record) => {
    const process = context.parentOf(record.entity)
    opened?.(record, process)
    open.set(record.entity, process)
  })
  context.on('sendClose', ({ entity }) => open.delete(entity))
  // A process that dies in the middle of the call leaves a Send that nobody closes.
  context.on('processDestroyed', ({ entity }) => {
    for (const [exchange, process] of open) if (process === entity) open.delete(exchange)
  })
  return open
}
