import {
  type Checker,
  type EntityId,
  firstNonLinearizable,
} from '../../../simulation/checks/api.ts'

interface Operation {
  readonly kind: 'read' | 'write'
  readonly value: number
  readonly start: number
  end: number | null
}

/** A value is identified by its version. A write that never commits has an unknown outcome. */
export const linearizable: Checker = {
  id: 'linearizable',
  label: 'linearizability',
  says: 'Every read and write appears to take effect at one instant while it runs. A failed write may take effect later, or never.',
  start(context, verdict) {
    const writes = new Map<number, Operation>()
    const reads: Operation[] = []
    const reading = new Map<EntityId, { start: number; newest: number }>()
    const stored = new Map<EntityId, number>()
    /** The host that has lost each version. */
    const forgotten = new Map<number | undefined, string>()
    let clock = 0
    /** By writer: when its latest write began. */
    const writeStarts = new Map<EntityId, number>()
    let newest = 0
    let isInOrder = true
    let isReported = false
    context.on('copyWriteBegun', ({ entity }) => void writeStarts.set(entity, ++clock))
    context.on(['copyStored', 'copyFound'], (record) => {
      const { entity, version } = record
      if (record.type === 'copyFound' && record.state === 'forgotten')
        forgotten.set(stored.get(entity), context.nameOf(context.parentOf(entity)))
      stored.set(entity, version)
      if (version === 0 || writes.has(version)) return
      // Only the commit tells whose version this is. Until then, the earliest start allows the most orders.
      const start = Math.min(clock, ...writeStarts.values())
      writes.set(version, { kind: 'write', value: version, start, end: null })
    })
    context.on('copyWriteCommitted', ({ entity, version }) => {
      const start = writeStarts.get(entity) ?? 0
      writes.set(version, { kind: 'write', value: version, start, end: ++clock })
      newest = Math.max(newest, version)
    })
    context.on('copyReadBegun', ({ entity }) => reading.set(entity, { start: ++clock, newest }))
    context.on('copyReadEnded', ({ entity, version, index }) => {
      const begun = reading.get(entity)
      if (!begun || isReported) return
      verdict.exercised()
      reads.push({ kind: 'read', value: version, start: begun.start, end: ++clock })
      newest = Math.max(newest, version)
      // While reads follow version order, that order is a linearization and no search is needed.
      isInOrder &&= version >= begun.newest && (version === 0 || writes.has(version))
      if (isInOrder || !firstNonLinearizable([...writes.values(), ...reads], 0)) return
      isReported = true
      const says = `${context.nameOf(context.parentOf(entity))} reads version ${version}, which no order of the operations explains: version ${begun.newest} had already been read or committed.`
      if (!forgotten.has(begun.newest) || writes.get(begun.newest)?.end !== null)
        return verdict.broken(says, index)
      verdict.assumptionFailed({
        limit: 'uncommitted-version-lost',
        says: `${says} ${forgotten.get(begun.newest)}’s disk lost that version, and recovery restores only committed ones.`,
        because: index,
      })
    })
  },
}
