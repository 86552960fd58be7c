import type { EntityId, FoldContext } from '../../../simulation/checks/api.ts'

/** Hashes by the block's name, of a server’s machine. */
export type NameBlocks = (host: EntityId) => ReadonlyMap<string, number>

export function watchNameBlocks(context: FoldContext): NameBlocks {
  const names = new Map<EntityId, string>()
  const contents = new Map<EntityId, Map<string, number>>()
  context.on('blockNamed', ({ entity, label }) => void names.set(entity, label))
  context.on('change:blockContent', ({ entity, after }) => {
    const name = names.get(entity) ?? ''
    if (!name.startsWith('name ')) return
    const host = context.parentOf(context.parentOf(entity))
    const its = contents.get(host) ?? new Map<string, number>()
    contents.set(host, its)
    its.set(name, after)
  })
  return (host) => contents.get(host) ?? new Map()
}
