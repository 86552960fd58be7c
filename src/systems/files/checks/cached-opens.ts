/** Pairs each open with the newest version that was acknowledged before it began. */

import type { EntityId, FoldContext, KnownLimit } from '../../../simulation/checks/api.ts'
import { diskDamage, serverOf } from './limits.ts'

export interface Opened {
  readonly process: EntityId
  readonly file: number
  readonly version: number
  readonly newest: number
  /** When `version` became stale, and when the open began, ns. */
  readonly newestSince: number
  readonly time: number
  readonly index: number
  readonly limit: KnownLimit | null
}

export function cachedOpens(context: FoldContext, opened: (open: Opened) => void): void {
  /** For each file and version, when a later version was first acknowledged. */
  const superseded = new Map<number, number[]>()
  const begun = new Map<EntityId, { time: number; newest: number }>()
  const damage = diskDamage(context, ['decayed', 'torn', 'interrupted'])
  const replaced = diskDamage(context, ['replaced'])
  const receivedAt = new Map<EntityId, number>()
  const accessedAt = new Map<string, number>()
  context.on('received', ({ receiver, time }) => receivedAt.set(receiver, time))
  context.on('diskOpen', ({ entity, block, time }) => accessedAt.set(`${entity} ${block}`, time))
  // A store that runs into a damaged block of its file restarts the version numbers.
  const restarted = new Map<number, KnownLimit>()
  context.on('fileCommitted', ({ entity, file, version }) => {
    if (version !== 1 || !superseded.has(file)) return
    const limit = damage(
      context.nameOf(entity),
      ({ disk, block }) =>
        (accessedAt.get(`${disk} ${block}`) ?? -1) > (receivedAt.get(entity) ?? -1),
    )
    if (limit) restarted.set(file, limit)
  })
  context.on('fileSaved', ({ file, version, time }) => {
    const times = superseded.get(file) ?? []
    while (times.length < version) times.push(time)
    superseded.set(file, times)
  })
  context.on('fileOpening', ({ entity, file, time }) =>
    begun.set(entity, { time, newest: superseded.get(file)?.length ?? 0 }),
  )
  context.on('fileOpened', ({ entity, file, version, index }) => {
    const start = begun.get(entity)
    if (!start) return
    const server = serverOf(context, entity)
    const newestSince = superseded.get(file)?.[version] ?? Number.POSITIVE_INFINITY
    opened({
      ...start,
      process: entity,
      file,
      version,
      newestSince,
      index,
      limit: replaced(server) ?? restarted.get(file) ?? null,
    })
  })
}
