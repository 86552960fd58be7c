/**
 * The disk views' index: the blocks that programs have named on each disk, and the labels of their contents. Each
 * record is read once, as the trace grows.
 */

import { cached } from '../../base/cached.ts'
import { countBelow, countWhile } from '../../base/search.ts'
import { CHANGE, Field } from '../../simulation/trace/fields.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import type { EntityId, RecordIndex } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { BlockHistory } from './block-history.ts'

interface Label {
  readonly record: RecordIndex
  readonly words: string
}
export interface NamedBlock {
  readonly entity: EntityId
  readonly block: number
  /** Its labels in order, since a program may reuse a block for another purpose. */
  readonly labels: Label[]
}

class DiskIndex {
  private readonly trace: Trace
  private done = 0
  private readonly blocks = new Map<EntityId, NamedBlock[]>()
  private readonly known = new Map<EntityId, NamedBlock>()
  private readonly places = new Map<EntityId, Map<number, NamedBlock>>()
  /** The labels of contents, by block and then by hash. */
  private readonly meanings = new Map<EntityId, Map<number, Label>>()
  /** For each disk, the number of bad blocks from each record onwards. */
  private readonly bad = new Map<
    EntityId,
    { readonly record: RecordIndex; readonly count: number }[]
  >()
  private readonly badNow = new Set<EntityId>()
  /** The accesses of each disk, in order. */
  private readonly accesses = new Map<EntityId, RecordIndex[]>()
  private readonly histories = new Map<EntityId, BlockHistory>()

  constructor(trace: Trace) {
    this.trace = trace
  }

  update(prefix: number): this {
    const stop = Math.min(prefix, this.trace.length)
    for (; this.done < stop; this.done++) this.take(this.done)
    return this
  }

  private take(record: RecordIndex): void {
    const { trace } = this
    const kind = trace.kind(record)
    if (kind === Kind.blockNamed) this.name(record)
    else if (kind === CHANGE + Field.blockState) this.judge(record)
    else if (kind === Kind.diskOpen) pushTo(this.accesses, trace.entity(record), record)
    else if (kind === Kind.diskClose) this.accessed(record)
    else if (kind === Kind.blockTorn || kind === Kind.blockDecayed) {
      const mark = kind === Kind.blockTorn ? 'torn' : 'decayed'
      const { entity, block } = trace.read(record, ['blockTorn', 'blockDecayed'])
      this.historyOf(entity).add(record, block, mark)
    } else if (kind === Kind.diskReplaced) this.historyOf(trace.entity(record)).replaced(record)
    else if (kind === Kind.contentNamed) {
      const block = trace.entity(record)
      const words = this.meanings.get(block) ?? new Map<number, Label>()
      this.meanings.set(block, words)
      const { hash, label } = trace.read(record, 'contentNamed')
      if (!words.has(hash)) words.set(hash, { record, words: label })
    }
  }

  /**
   * A disk performs one access at a time, so a close belongs to the latest open. A write interrupted by a power loss
   * counts as done if the block's contents changed and it is not torn.
   */
  private accessed(record: RecordIndex): void {
    const { trace } = this
    const disk = trace.entity(record)
    const open = this.accesses.get(disk)?.at(-1)
    if (open === undefined) return
    const end = trace.field(record, 'diskClose', 'outcome')
    const block = trace.field(open, 'diskOpen', 'block')
    const history = this.historyOf(disk)
    const differs = history.holds(block, trace.field(record, 'diskClose', 'hash'))
    const isWrite = trace.field(open, 'diskOpen', 'access') === 'write'
    const isDone =
      end === 'done' || (isWrite ? end === 'powerLost' && differs : end === 'badChecksum')
    if (isDone) history.add(record, block, isWrite ? 'written' : 'read')
  }

  historyOf(disk: EntityId): BlockHistory {
    const history = this.histories.get(disk) ?? new BlockHistory()
    this.histories.set(disk, history)
    return history
  }

  private name(record: RecordIndex): void {
    const { trace } = this
    const entity = trace.entity(record)
    const label = { record, words: trace.field(record, 'blockNamed', 'label') }
    const known = this.known.get(entity)
    if (known) return void known.labels.push(label)
    const named: NamedBlock = {
      entity,
      block: trace.field(record, 'blockNamed', 'block'),
      labels: [label],
    }
    this.known.set(entity, named)
    const disk = trace.parentOf(entity)
    pushTo(this.blocks, disk, named)
    const places = this.places.get(disk) ?? new Map<number, NamedBlock>()
    this.places.set(disk, places.set(named.block, named))
  }

  private judge(record: RecordIndex): void {
    const { trace } = this
    const block = trace.entity(record)
    const isBad = trace.field(record, 'change:blockState', 'after') !== 'good'
    if (isBad === this.badNow.has(block)) return
    if (isBad) this.badNow.add(block)
    else this.badNow.delete(block)
    const disk = trace.parentOf(block)
    const before = this.bad.get(disk)?.at(-1)?.count ?? 0
    pushTo(this.bad, disk, { record, count: before + (isBad ? 1 : -1) })
  }

  /** Returns how many of a disk's named blocks are not good. */
  badOf(disk: EntityId, prefix: number): number {
    const list = this.bad.get(disk) ?? []
    return list[countWhile(list, ({ record }) => record < prefix) - 1]?.count ?? 0
  }

  /** Returns how many of a disk's blocks are named at `prefix`. They are the first entries of `blocksOf`. */
  namedOf(disk: EntityId, prefix: number): number {
    return countWhile(this.blocksOf(disk), ({ labels }) => (labels[0]?.record ?? prefix) < prefix)
  }

  /** Returns the blocks in the order in which they were named. */
  blocksOf(disk: EntityId): readonly NamedBlock[] {
    return this.blocks.get(disk) ?? []
  }

  blockAt(disk: EntityId, block: number): NamedBlock | undefined {
    return this.places.get(disk)?.get(block)
  }

  /** Returns the label that a program gave these contents of a block before `prefix`, if any. */
  meaning(block: EntityId, hash: number, prefix: number): string | null {
    const label = this.meanings.get(block)?.get(hash)
    return label && label.record < prefix ? label.words : null
  }

  /** Returns the last access that a disk began before `prefix`. */
  lastAccess(disk: EntityId, prefix: number): RecordIndex | undefined {
    const list = this.accesses.get(disk) ?? []
    return list[countBelow(list, prefix) - 1]
  }
}

export type { DiskIndex }

function pushTo<T>(map: Map<EntityId, T[]>, key: EntityId, value: T): void {
  const list = map.get(key)
  if (list) list.push(value)
  else map.set(key, [value])
}

const known = cached((trace: Trace) => new DiskIndex(trace))

/** Returns a trace's index, which covers at least its first `prefix` records. */
export function diskIndexOf(trace: Trace, prefix: number): DiskIndex {
  return known(trace).update(prefix)
}

/** Returns a block's label at `prefix`, or null if it has none yet. */
export function labelAt({ labels }: NamedBlock, prefix: number): string | null {
  let label: string | null = null
  for (const { record, words } of labels) if (record < prefix) label = words
  return label
}
