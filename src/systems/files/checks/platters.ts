/** Tracks the hash of each disk block. */
import type { EntityId, FoldContext } from '../../../simulation/checks/api.ts'

/** Whether any block on a host has this hash. */
export function platters(context: FoldContext): (host: EntityId, hash: number) => boolean {
  const opened = new Map<EntityId, number>()
  const blocks = new Map<EntityId, Map<string, number>>()
  context.on('diskOpen', ({ entity, block }) => void opened.set(entity, block))
  context.on('diskClose', ({ entity, hash }) => {
    const host = context.parentOf(entity)
    const its = blocks.get(host) ?? new Map<string, number>()
    blocks.set(host, its)
    its.set(`${entity} ${opened.get(entity)}`, hash)
  })
  return (host, hash) => [...(blocks.get(host)?.values() ?? [])].includes(hash)
}
