/** Reconstructs each list's sequence and each site's history from the records. */
import type { EntityId, FoldContext } from '../../../simulation/checks/api.ts'

/** Messages by timestamp. */
type Messages = Map<number, string>

export interface HeldHistories {
  /** What has been acknowledged in a token list, and in those whose history it began with. */
  readonly messagesOf: (list: number) => ReadonlyMap<number, string>
  /** Whether a site holds this message under this timestamp. */
  readonly holds: (site: EntityId, stamp: number, text: string) => boolean
}

export function heldHistories(context: FoldContext): HeldHistories {
  const texts = new Map<EntityId, string>()
  const lists = new Map<number, Messages>([[0, new Map()]])
  const listOf = new Map<EntityId, number>()
  const held = new Map<EntityId, Messages>()
  const messagesOf = (list: number): Messages => lists.get(list) ?? new Map()
  context.on('broadcast', ({ entity, message }) => void texts.set(entity, message))
  context.on('numbered', ({ entity, sequencer, sequence }) => {
    // A partitioned site may still assign timestamps in an old list.
    lists.get(listOf.get(sequencer) ?? 0)?.set(sequence, texts.get(entity) ?? '')
  })
  context.on('held', ({ entity, sequence, message }) => {
    const own = held.get(entity) ?? new Map<number, string>()
    held.set(entity, own.set(sequence, message))
  })
  context.on('listBegins', ({ entity, list }) => void listOf.set(entity, list))
  // A list begins with the history of its first token site, which need not come from the list before it.
  context.on('tokenAccepted', ({ entity, list }) => {
    if (!lists.has(list)) lists.set(list, new Map(held.get(entity)))
  })
  context.on('historyCut', ({ entity, timestamp }) => {
    const own = held.get(entity)
    for (const stamp of own?.keys() ?? []) if (stamp > timestamp) own?.delete(stamp)
  })
  return { messagesOf, holds: (site, stamp, text) => held.get(site)?.get(stamp) === text }
}
