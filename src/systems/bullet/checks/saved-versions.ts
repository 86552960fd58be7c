/** Identifies the save that wrote a part by its hash. */
import type { EntityId, FoldContext } from '../../../simulation/checks/api.ts'

/** The saves of all writers. */
export class Saves {
  /** The saves that a part belongs to, by part and hash. */
  private readonly saves = new Map<string, Set<string>>()

  constructor(context: FoldContext) {
    context.on('savePart', ({ entity, save, part, digest }) => {
      const key = `${part} ${digest}`
      const its = this.saves.get(key) ?? new Set()
      this.saves.set(key, its)
      its.add(`${entity} ${save}`)
    })
  }

  /** Whether a single save wrote all these parts. Unknown parts are ignored. */
  areOfOne(parts: readonly number[]): boolean {
    const known = parts.flatMap((hash, part) => this.saves.get(`${part} ${hash}`) ?? [])
    const [first, ...rest] = known
    return first === undefined || [...first].some((save) => rest.every((its) => its.has(save)))
  }
}

/** Reports each finished read with the hashes of its parts, in order. */
export function watchReads(
  context: FoldContext,
  ended: (read: {
    readonly process: EntityId
    readonly version: number
    readonly hasFailed: boolean
    readonly parts: readonly number[]
    readonly index: number
  }) => void,
): void {
  const open = new Map<EntityId, number[]>()
  context.on('versionReading', ({ entity }) => open.set(entity, []))
  context.on('versionPart', ({ entity, digest }) => open.get(entity)?.push(digest))
  context.on('versionRead', ({ entity, version, outcome, index }) => {
    const parts = open.get(entity) ?? []
    open.delete(entity)
    ended({ process: entity, version, hasFailed: outcome === 'failed', parts, index })
  })
}
