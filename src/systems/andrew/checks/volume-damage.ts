/** Finds the disk damage that can explain a wrong read from a volume. */

import type { EntityId, FoldContext, KnownLimit } from '../../../simulation/checks/api.ts'
import { diskDamage, hostNamed } from '../../files/checks/limits.ts'

/**
 * The loss of a server's disk, or of a log record of the file or of a directory above it. A damaged block of data
 * explains nothing, because the server compares its hash and reports an error.
 */
export function volumeDamage(
  context: FoldContext,
): (server: string, path: string) => KnownLimit | null {
  const damage = diskDamage(context, ['decayed', 'torn', 'replaced'])
  const lastWritten = new Map<EntityId, number>()
  /** By host and block: the path whose record it holds. */
  const paths = new Map<string, string>()
  context.on('diskOpen', ({ entity, block, access }) => {
    if (access !== 'read') lastWritten.set(context.parentOf(entity), block)
  })
  context.on('vnodeStored', ({ entity, path }) => {
    const host = context.parentOf(entity)
    paths.set(`${host} ${lastWritten.get(host)}`, path)
  })
  return (server, path) =>
    damage(server, ({ block }) => {
      const held = paths.get(`${hostNamed(context, server)} ${block}`)
      return block === null || (held !== undefined && `${path}/`.startsWith(`${held}/`))
    })
}
