/** The entities of a trace: what they are, what they hang on, what they are called. Columns, as the records are. */

import { Growing } from '../../base/growing.ts'
import { EntityType, joinName } from './entities.ts'
import { type EntityId, type EntityRows, NONE } from './record.ts'
import { rowsWith } from './rows.ts'

export class NamedEntities {
  private readonly types = new Growing()
  private readonly parents = new Growing()
  /** A chain through the children of each: its first, its last, and after each child the next. */
  private readonly first = new Growing()
  private readonly last = new Growing()
  private readonly next = new Growing()
  /** The same as lists, of those that somebody has asked about. */
  private readonly listed = new Map<EntityId, EntityId[]>()
  private readonly rows: EntityRows[] = []
  /** Those with which a name begins: the run, and what hangs on it. */
  private readonly roots: EntityId[] = []
  private readonly full: (string | undefined)[] = []
  /** Names that somebody has looked for, and among how many entities: one that was not there may have come since. */
  private readonly sought = new Map<string, { entity: EntityId; among: number }>()

  get count(): number {
    return this.types.length
  }

  append(rows: EntityRows): void {
    const { types, parents } = rows
    if (types.length === 0) return
    this.rows.push(rows)
    this.types.append(types)
    this.parents.append(parents)
    for (const chain of [this.first, this.last, this.next]) chain.extend(this.count, NONE)
    this.hangAll(rows)
  }

  private hangAll({ first, parents }: EntityRows): void {
    for (let i = 0; i < parents.length; i++) this.hang(first + i, parents[i] as number)
  }

  private hang(id: EntityId, parent: EntityId): void {
    if (this.typeOf(parent) === EntityType.run) this.roots.push(id)
    if (parent === NONE) return
    const before = this.last.at(parent) as number
    if (before === NONE) this.first.set(parent, id)
    else this.next.set(before, id)
    this.last.set(parent, id)
    if (this.listed.size > 0) this.listed.get(parent)?.push(id)
  }

  typeOf(entity: EntityId): EntityType {
    return (this.types.at(entity) ?? EntityType.run) as EntityType
  }

  parentOf(entity: EntityId): EntityId {
    return this.parents.at(entity) ?? NONE
  }

  childrenOf(entity: EntityId): readonly EntityId[] {
    const known = this.listed.get(entity)
    if (known) return known
    const children: EntityId[] = []
    for (let at = this.first.at(entity) ?? NONE; at !== NONE; at = this.next.at(at) as number)
      children.push(at)
    if (children.length > 0) this.listed.set(entity, children)
    return children
  }

  localName(entity: EntityId): string {
    const its = rowsWith(this.rows, entity)
    return its ? nameIn(its, entity - its.first) : ''
  }

  /** Full identity, `A.client/send3`; the run itself is the empty root and is left out. */
  nameOf(entity: EntityId): string {
    const known = this.full[entity]
    if (known !== undefined) return known
    if (entity >= this.count) return ''
    const parent = this.parentOf(entity)
    const above =
      parent === NONE || this.typeOf(parent) === EntityType.run ? '' : this.nameOf(parent)
    const name = joinName(above, this.typeOf(entity), this.localName(entity))
    this.full[entity] = name
    return name
  }

  /** By its full name, or NONE. It goes down the name part by part: most of a long run is never looked at. */
  find(name: string): EntityId {
    const known = this.sought.get(name)
    if (known && (known.entity !== NONE || known.among === this.count)) return known.entity
    const entity = this.findAmong(this.roots, name, 0)
    this.sought.set(name, { entity, among: this.count })
    return entity
  }

  /** Among siblings and below them; their local names stand at `from` in a full one. */
  private findAmong(siblings: readonly EntityId[], name: string, from: number): EntityId {
    for (const entity of siblings) {
      if (!name.startsWith(this.localName(entity), from)) continue
      const its = this.nameOf(entity)
      if (its === name) return entity
      if (!name.startsWith(its)) continue
      const below = this.findAmong(this.childrenOf(entity), name, its.length + 1)
      if (below !== NONE) return below
    }
    return NONE
  }
}

/** The local name of the entity at a place of its rows; empty where there is none. */
export function nameIn({ names, ends }: EntityRows, place: number): string {
  return names.slice(ends[place - 1] ?? 0, ends[place] ?? 0)
}
