import type { Checker, EntityId } from '../../../simulation/checks/api.ts'

/** A version that is committed while the read is on may be in it or not. */
export const readsLatest: Checker = {
  id: 'reads-latest',
  label: 'no stale reads',
  says: 'No read returns a version older than the last one that was committed before the read began.',
  start(context, verdict) {
    let committed = 0
    /** By reader: the version committed when its read began. */
    const atLeast = new Map<EntityId, number>()
    context.on('copyWriteCommitted', ({ version }) => {
      committed = Math.max(committed, version)
    })
    context.on('copyReadBegun', ({ entity }) => void atLeast.set(entity, committed))
    context.on('copyReadEnded', ({ entity, version, index }) => {
      const least = atLeast.get(entity) ?? 0
      if (least > 0) verdict.exercised()
      if (version >= least) return
      verdict.broken(
        `${context.nameOf(context.parentOf(entity))} reads version ${version} after version ${least} was committed.`,
        index,
      )
    })
  },
}
