import type { EntityId, FoldContext } from '../../../simulation/checks/api.ts'

const WORDS = {
  lost: 'was lost',
  damaged: 'was corrupted',
  overrun: 'found no free buffer',
  duplicate: 'was a duplicate',
  ignored: 'was discarded',
  frameDone: 'was not sent',
} as const

/** The first thing that went wrong with a packet of each exchange, as a clause. A check may add its own. */
export function packetMishaps(context: FoldContext): {
  note(exchange: EntityId, clause: string): void
  of(exchange: EntityId): string | undefined
} {
  const clauses = new Map<EntityId, string>()
  const note = (exchange: EntityId, clause: string): void => {
    if (!clauses.has(exchange)) clauses.set(exchange, clause)
  }
  context.on(Object.keys(WORDS) as (keyof typeof WORDS)[], (record) => {
    const { type, entity } = record
    if (record.type === 'frameDone' && record.outcome === 'sent') return
    note(context.parentOf(entity), `${context.localName(entity)} ${WORDS[type]}`)
  })
  return { note, of: (exchange) => clauses.get(exchange) }
}
