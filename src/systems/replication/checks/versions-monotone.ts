import type { Checker, EntityId } from '../../../simulation/checks/api.ts'

/** After a disk replacement or a bad block, a copy starts again from the version that recovery finds. */
export const versionsMonotone: Checker = {
  id: 'versions-monotone',
  label: 'versions increase monotonically',
  says: 'Every version that is committed is newer than all that were committed before its write began, and no server’s copy becomes older.',
  start(context, verdict) {
    let committed = 0
    const versions = new Map<EntityId, number>()
    const forgot = new Set<EntityId>()
    /** By writer. The writes of two writers may overlap, and then commit in either order. */
    const atBegin = new Map<EntityId, number>()
    context.on('copyWriteBegun', ({ entity }) => void atBegin.set(entity, committed))
    context.on('copyWriteCommitted', ({ entity, version, index }) => {
      const earlier = atBegin.get(entity) ?? committed
      if (earlier > 0) verdict.exercised()
      if (version <= earlier)
        verdict.broken(`Version ${version} is committed after version ${earlier}.`, index)
      committed = Math.max(committed, version)
    })
    context.on('copyFound', ({ entity, state }) => {
      if (state === 'forgotten') forgot.add(entity)
    })
    context.on('change:copyVersion', ({ entity, after, index }) => {
      const before = versions.get(entity) ?? 0
      versions.set(entity, after)
      const mayBeOlder = forgot.delete(entity)
      if (before > 0) verdict.exercised()
      if (after >= before || mayBeOlder) return
      verdict.broken(
        `${context.nameOf(entity)} was version ${before} and is version ${after} again.`,
        index,
      )
    })
  },
}
