import type { Checker, EntityId } from '../../../simulation/checks/api.ts'

interface Server {
  /** The highest version that it ever stored, or was found with. */
  highest: number
  starts: number
  /** The latest version that was committed while it was down. */
  committed: number
  /** It has restarted with a disk that had lost its copy. */
  hasForgotten?: boolean
}

/**
 * After a restart, an old version may be served in a quorum but not alone. A replica that lost data may not serve at
 * all.
 */
export const servesOnlyWhenCurrent: Checker = {
  id: 'serves-only-when-current',
  label: 'no service before catching up',
  says: 'A restarted replica does not serve data that could be mistaken for current until it has caught up.',
  start(context, verdict) {
    let committed = 0
    const servers = new Map<EntityId, Server>()
    const serverOf = (copy: EntityId): Server => {
      const known = servers.get(copy) ?? { highest: 0, starts: 0, committed: 0 }
      servers.set(copy, known)
      return known
    }
    /** The read quorum size by reading host. */
    const needs = new Map<EntityId, number>()
    context.on('copyWriteCommitted', ({ version }) => {
      committed = Math.max(committed, version)
    })
    context.on('copyReadBegun', ({ entity, quorum }) => {
      needs.set(context.parentOf(entity), quorum)
    })
    context.on(['copyReadEnded', 'copyReadRefused'], ({ entity }) => {
      needs.delete(context.parentOf(entity))
    })
    context.on('copyStored', ({ entity, version }) => {
      const server = serverOf(entity)
      server.highest = Math.max(server.highest, version)
    })
    /** What was committed when each host last crashed. */
    const atCrash = new Map<EntityId, number>()
    context.on('crash', ({ entity }) => {
      atCrash.set(entity, committed)
    })
    context.on('copyFound', ({ entity, state }) => {
      const server = serverOf(entity)
      server.hasForgotten ||= state === 'forgotten'
      server.starts++
      if (committed !== atCrash.get(context.parentOf(entity))) server.committed = committed
    })
    context.on('copyServed', ({ entity, client, version, index }) => {
      const server = serverOf(entity)
      if (server.starts < 2) return
      verdict.exercised()
      const isAlone = needs.get(context.parentOf(client)) === 1
      const least = isAlone ? Math.max(server.committed, server.highest) : server.highest
      if (version >= least) return
      const why = version < server.highest ? 'lost' : 'missed'
      const host = context.parentOf(entity)
      const says = `${context.nameOf(host)} restarted and serves version ${version}: it ${why} version ${least}.`
      if (!server.hasForgotten || version < committed) return verdict.broken(says, index)
      verdict.assumptionFailed({
        limit: 'uncommitted-version-lost',
        says: `${says} Its disk lost that version, and recovery restores only committed ones.`,
        because: index,
      })
    })
  },
}
