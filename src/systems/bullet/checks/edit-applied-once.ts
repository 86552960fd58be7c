import type { Checker, EntityId } from '../../../simulation/checks/api.ts'
import { holdsName, watchDiskDamage, watchSplitBrain } from './storage-limits.ts'

/** An editor makes one edit, and saves again only after a conflict. So its versions must not descend from each other. */
export const editAppliedOnce: Checker = {
  id: 'edit-applied-once',
  added: true,
  label: 'no edit is applied twice',
  says: 'An editor repeats its edit only if its earlier swap has not taken effect.',
  start(context, verdict) {
    const splitBrain = watchSplitBrain(context)
    const diskDamage = watchDiskDamage(context)
    /** By version, until it is named: the editor whose edit it has twice. */
    const repeated = new Map<number, EntityId>()
    const editorsOf = new Map<number, readonly EntityId[]>()
    context.on('basedOn', ({ entity, version, base }) => {
      const editors = editorsOf.get(base) ?? []
      if (editors.includes(entity)) repeated.set(version, entity)
      // The first version creates the file, which is no edit.
      editorsOf.set(version, base === 0 ? [] : [...editors, entity])
    })
    context.on('nameLinked', ({ entity, entry, version, index }) => {
      if (editorsOf.get(version)?.length) verdict.exercised()
      const editor = repeated.get(version)
      if (editor === undefined) return
      repeated.delete(version)
      const says = `${context.nameOf(editor)} has applied its edit to a version that already had it.`
      const limit = splitBrain() ?? diskDamage(entity, holdsName(entry))
      if (limit) verdict.assumptionFailed({ ...limit, says: `${says} ${limit.says}` })
      else verdict.broken(says, index)
    })
  },
}
