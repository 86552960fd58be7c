/** Tracks the data that disks have lost. A damaged block explains nothing that a program does until it has been read. */

import type { FoldContext } from '../trace/fold.ts'
import type { EntityId, RecordHead } from '../trace/record.ts'
import { Faults } from './faults.ts'

/** A disk that tears a write reports success. One that a crash interrupts reports nothing. */
export type DamageKind = 'failed' | 'replaced' | 'decayed' | 'torn' | 'interrupted'

/** Recovery must cope with an interrupted write, so that is no excuse unless a check asks for it. */
const MEDIA_FAILURES: readonly DamageKind[] = ['failed', 'replaced', 'decayed', 'torn']

export interface Damage {
  readonly disk: EntityId
  /** Null for the whole disk. */
  readonly block: number | null
  /** A clause, such as “F/disk failed”. */
  readonly says: string
  /** The blocks that have been written since. */
  readonly rewritten: Set<number>
  /** When the lost block was last written, or when the whole disk was lost. */
  readonly writtenNs: number
  /** When a program last ran into it, or null if none has. */
  foundNs: number | null
}

const WORDS: Readonly<Record<DamageKind, (disk: string, block: number | null) => string>> = {
  failed: (disk) => `${disk} failed`,
  replaced: (disk) => `${disk} was replaced by an empty disk`,
  decayed: (disk, block) => `${disk} lost block ${block} through decay`,
  torn: (disk, block) => `${disk} tore a write of block ${block}`,
  interrupted: (disk, block) => `${disk} lost power while it wrote block ${block}`,
}

export class DiskDamage {
  private readonly all: Damage[] = []
  private readonly faults: Faults

  constructor(context: FoldContext, kinds: readonly DamageKind[] = MEDIA_FAILURES) {
    this.faults = new Faults(context)
    const writes = new Map<string, number>()
    const add = (kind: DamageKind, at: RecordHead, block: number | null = null): void => {
      if (!kinds.includes(kind)) return
      const { entity: disk, time } = at
      const says = WORDS[kind](context.nameOf(disk), block)
      const writtenNs = block === null ? time : (writes.get(`${disk} ${block}`) ?? 0)
      const foundNs = kind === 'failed' ? time : null
      this.all.push({ disk, block, says, rewritten: new Set(), writtenNs, foundNs })
    }
    context.on('diskLost', (at) => add('failed', at))
    context.on('diskReplaced', (at) => add('replaced', at))
    context.on('blockDecayed', (at) => add('decayed', at, at.block))
    context.on('blockTorn', (at) =>
      add(this.faults.isDown(at.entity) ? 'interrupted' : 'torn', at, at.block),
    )
    const requests = new Map<EntityId, { readonly block: number; readonly isRead: boolean }>()
    context.on('diskOpen', ({ entity, block, access, time }) => {
      requests.set(entity, { block, isRead: access === 'read' })
      if (access !== 'read') writes.set(`${entity} ${block}`, time)
    })
    context.on('diskClose', ({ entity, outcome, time }) => {
      const { block = -1, isRead } = requests.get(entity) ?? {}
      for (const damage of this.all) {
        if (damage.disk !== entity || (damage.block ?? block) !== block) continue
        if (isRead && !damage.rewritten.has(block)) damage.foundNs = time
        else if (!isRead && outcome === 'done') damage.rewritten.add(block)
      }
    })
  }

  /** The damage on an entity's host that a program has run into, oldest first. */
  found(entity: EntityId): Damage[] {
    return this.onHostOf(entity).filter(({ foundNs }) => foundNs !== null)
  }

  /** Also what is still on the platter, for a check that looks at the disk itself. */
  present(entity: EntityId): Damage[] {
    return this.onHostOf(entity).filter(
      ({ foundNs, block, rewritten }) =>
        foundNs !== null || block === null || !rewritten.has(block),
    )
  }

  private onHostOf(entity: EntityId): Damage[] {
    return this.all.filter(({ disk }) => this.faults.hostOf(disk) === this.faults.hostOf(entity))
  }
}
