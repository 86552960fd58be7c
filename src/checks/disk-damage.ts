/** Tracks the data that disks have lost. A damaged block explains nothing that a program does until it has been read. */

import type { FoldContext } from '../trace/fold.ts'
import type { EntityId } from '../trace/record.ts'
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
  isFound: boolean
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
    const add = (kind: DamageKind, disk: EntityId, block: number | null = null): void => {
      if (!kinds.includes(kind)) return
      const says = WORDS[kind](context.nameOf(disk), block)
      this.all.push({ disk, block, says, rewritten: new Set(), isFound: kind === 'failed' })
    }
    context.on('diskLost', ({ entity }) => add('failed', entity))
    context.on('diskReplaced', ({ entity }) => add('replaced', entity))
    context.on('blockDecayed', ({ entity, block }) => add('decayed', entity, block))
    context.on('blockTorn', ({ entity, block }) =>
      add(this.faults.isDown(entity) ? 'interrupted' : 'torn', entity, block),
    )
    const requests = new Map<EntityId, { readonly block: number; readonly isRead: boolean }>()
    context.on('diskOpen', ({ entity, block, access }) =>
      requests.set(entity, { block, isRead: access === 'read' }),
    )
    context.on('diskClose', ({ entity, outcome }) => {
      const { block = -1, isRead } = requests.get(entity) ?? {}
      for (const damage of this.all) {
        if (damage.disk !== entity || (damage.block ?? block) !== block) continue
        if (isRead) damage.isFound ||= !damage.rewritten.has(block)
        else if (outcome === 'done') damage.rewritten.add(block)
      }
    })
  }

  /** The damage on an entity's host that a program has run into, oldest first. */
  found(entity: EntityId): Damage[] {
    return this.onHostOf(entity).filter(({ isFound }) => isFound)
  }

  /** Also what is still on the platter, for a check that looks at the disk itself. */
  present(entity: EntityId): Damage[] {
    return this.onHostOf(entity).filter(
      ({ isFound, block, rewritten }) => isFound || block === null || !rewritten.has(block),
    )
  }

  private onHostOf(entity: EntityId): Damage[] {
    return this.all.filter(({ disk }) => this.faults.hostOf(disk) === this.faults.hostOf(entity))
  }
}
