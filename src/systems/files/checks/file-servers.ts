/** Matches page reads and writes with the servers they were sent to. */

import type { EntityId, FieldsOf, FoldContext } from '../../../simulation/checks/api.ts'

const pageName = ({ file, page }: FieldsOf<'readBegun'>): string => `page ${page} of file ${file}`

export interface Begun {
  readonly process: EntityId
  /** Without its incarnation. */
  readonly server: string
  /** As given by `pageName`. */
  readonly page: string
  /** Hash of the data; null for a read. */
  readonly bytes: number | null
}

/** Returns each process’s latest request. */
export function pageRequests(
  context: FoldContext,
  sent: (begun: Begun) => void = () => {},
): ReadonlyMap<EntityId, Begun> {
  const wanted = new Map<EntityId, Pick<Begun, 'page' | 'bytes'>>()
  const last = new Map<EntityId, Begun>()
  context.on(['readBegun', 'writeBegun'], (at) =>
    wanted.set(at.entity, {
      page: pageName(at),
      bytes: at.type === 'writeBegun' ? at.digest : null,
    }),
  )
  context.on('sendOpen', ({ entity, destination }) => {
    const process = context.parentOf(entity)
    const its = wanted.get(process)
    if (!its || destination < 0) return
    wanted.delete(process)
    const begun = { process, server: context.nameOf(destination).replace(/#\d+$/, ''), ...its }
    last.set(process, begun)
    sent(begun)
  })
  return last
}
