/**
 * The records about each entity. Most of a long run's have few, or nobody ever asks about them: of those only the last
 * record is kept, and for each record the one before it about the same entity.
 */

import { Growing } from '../../base/growing.ts'
import { CHANGE } from './fields.ts'
import { type EntityId, NONE, type RecordIndex } from './record.ts'

/** The records about one entity, and of them the changes of each field: a few fields, so no map is worth its rehashing. */
interface Known {
  readonly all: Growing
  readonly fields: { readonly field: number; readonly at: Growing }[]
}

function take(known: Known, kind: number, position: RecordIndex): void {
  known.all.push(position)
  if (kind >= CHANGE) changesIn(known, kind - CHANGE).push(position)
}

function changesIn({ fields }: Known, field: number): Growing {
  const its = fields.find((each) => each.field === field)
  if (its) return its.at
  const at = new Growing()
  fields.push({ field, at })
  return at
}

/** So many records are gone through whenever somebody asks: a frame, a timer, an exchange has no more. */
const FEW = 12

export class KnownRecords {
  private readonly known = new Map<EntityId, Known>()
  private readonly last = new Growing()
  private readonly before = new Growing()
  private readonly kindOf: (position: RecordIndex) => number

  constructor(kindOf: (position: RecordIndex) => number) {
    this.kindOf = kindOf
  }

  /** Takes in the next chunk’s; there are `entities` by now. */
  append(
    first: RecordIndex,
    count: number,
    entities: number,
    kinds: Uint16Array,
    about: Uint32Array,
  ): void {
    this.last.extend(entities, NONE)
    this.before.extend(first + count, NONE)
    this.chain(first, count, about)
    if (this.known.size > 0) this.list(first, count, kinds, about)
  }

  /** Begins with what `earlier` knows of its first records and entities. `later` has the entities of its other chunks. */
  beginWith(
    earlier: KnownRecords,
    records: number,
    entities: number,
    later: readonly Uint32Array[],
  ): void {
    this.before.appendFrom(earlier.before, records)
    this.last.appendFrom(earlier.last, entities)
    let at = earlier.before.length
    for (const about of later.toReversed())
      for (let i = about.length - 1; i >= 0; i--)
        this.last.set(about[i] as number, earlier.before.at(--at) as number)
  }

  private chain(first: RecordIndex, count: number, about: Uint32Array): void {
    for (let i = 0; i < count; i++) {
      const entity = about[i] as number
      this.before.set(first + i, this.last.at(entity) as number)
      this.last.set(entity, first + i)
    }
  }

  private list(first: RecordIndex, count: number, kinds: Uint16Array, about: Uint32Array): void {
    for (let i = 0; i < count; i++) {
      const its = this.known.get(about[i] as number)
      if (its) take(its, kinds[i] as number, first + i)
    }
  }

  /** Those in [from, to), in order. */
  of(entity: EntityId, from: RecordIndex, to: RecordIndex): RecordIndex[] {
    const known = this.known.get(entity)
    if (known) return listed(known.all, from, to)
    const found: RecordIndex[] = []
    let seen = 0
    for (let at = this.last.at(entity) ?? NONE; at !== NONE; at = this.before.at(at) ?? NONE) {
      if (++seen > FEW) return listed(this.learn(entity).all, from, to)
      if (at >= from && at < to) found.push(at)
    }
    return found.reverse()
  }

  /** The last below `prefix`, or NONE. */
  lastChange(entity: EntityId, field: number, prefix: number): RecordIndex {
    const known = this.known.get(entity)
    if (known) return lastIn(known, field, prefix)
    let seen = 0
    for (let at = this.last.at(entity) ?? NONE; at !== NONE; at = this.before.at(at) ?? NONE) {
      if (++seen > FEW) return lastIn(this.learn(entity), field, prefix)
      if (at < prefix && this.kindOf(at) === CHANGE + field) return at
    }
    return NONE
  }

  /** From now on they are listed as they come. */
  private learn(entity: EntityId): Known {
    const positions = new Growing()
    for (let at = this.last.at(entity) ?? NONE; at !== NONE; at = this.before.at(at) ?? NONE)
      positions.push(at)
    positions.reverse()
    const found: Known = { all: positions, fields: [] }
    for (let i = 0; i < positions.length; i++) {
      const at = positions.at(i) as number
      const kind = this.kindOf(at)
      if (kind >= CHANGE) changesIn(found, kind - CHANGE).push(at)
    }
    this.known.set(entity, found)
    return found
  }
}

function listed(all: Growing, from: RecordIndex, to: RecordIndex): RecordIndex[] {
  return all.listed(all.countBelow(from), all.countBelow(to))
}

function lastIn({ fields }: Known, field: number, prefix: number): RecordIndex {
  const changes = fields.find((each) => each.field === field)?.at
  const below = changes?.countBelow(prefix) ?? 0
  return below === 0 ? NONE : (changes?.at(below - 1) ?? NONE)
}
