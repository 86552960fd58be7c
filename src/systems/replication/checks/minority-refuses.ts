import type { Checker, EntityId } from '../../../simulation/checks/api.ts'

/** Counts the servers that actually answered, and the disks that actually hold the version or a newer one. */
export const minorityRefuses: Checker = {
  id: 'minority-refuses',
  label: 'no result without a quorum',
  says: 'If fewer copies can be reached than a read or a write needs, nothing is read and nothing is committed.',
  start(context, verdict) {
    /** By reading host: the quorum size and the replicas that answered. */
    const reads = new Map<EntityId, { needed: number; by: Set<EntityId> }>()
    const writes = new Map<EntityId, number>()
    const stored = new Map<number, Set<EntityId>>()
    context.on('copyReadBegun', ({ entity, quorum }) => {
      reads.set(context.parentOf(entity), { needed: quorum, by: new Set() })
    })
    context.on('copyServed', ({ entity, client }) => {
      reads.get(context.parentOf(client))?.by.add(entity)
    })
    context.on('copyWriteBegun', ({ entity, quorum }) => void writes.set(entity, quorum))
    // A version that recovery finds was stored, even if the server crashed before reporting it.
    context.on(['copyStored', 'copyFound'], ({ entity, version }) => {
      const copies = stored.get(version) ?? new Set<EntityId>()
      stored.set(version, copies.add(entity))
    })
    const judge = (entity: EntityId, what: string, got: number, needed: number, index: number) => {
      if (needed > 1) verdict.exercised()
      if (got >= needed) return
      const who = context.nameOf(context.parentOf(entity))
      verdict.broken(`${who} ${what} with ${got} of the ${needed} copies that it needs.`, index)
    }
    context.on('copyReadEnded', ({ entity, index }) => {
      const read = reads.get(context.parentOf(entity))
      if (read) judge(entity, 'reads', read.by.size, read.needed, index)
    })
    context.on('copyWriteCommitted', ({ entity, version, index }) => {
      // A replica acknowledges a write without storing it if another writer's newer version came first.
      const holders = [...stored].flatMap(([held, copies]) => (held >= version ? [...copies] : []))
      judge(entity, 'commits', new Set(holders).size, writes.get(entity) ?? 1, index)
    })
  },
}
