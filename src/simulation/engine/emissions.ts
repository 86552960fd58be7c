/**
 * A run's output. Each record goes to the fingerprint, then to the trace if the recording level keeps it, and then to
 * the folds.
 *
 * `cause` is implicit: an event starts with the cause that it was scheduled under, and each record becomes the cause of
 * what follows. A record that the level omits does not, so its effects link to the nearest recorded ancestor.
 */

import { countBelow } from '../../base/search.ts'
import type { EntityType } from '../trace/entities.ts'
import { CHANGE, fieldInfo } from '../trace/fields.ts'
import type { Fold } from '../trace/fold.ts'
import { kindInfo } from '../trace/kinds.ts'
import {
  type Encoder,
  EVERY_KIND,
  encodeColumn,
  kindNumber,
  type RecordName,
  RecordView,
  type ValuesOf,
} from '../trace/named-record.ts'
import { type EntityId, NONE, type RecordIndex, type RecordingLevel } from '../trace/record.ts'
import type { Decision, Operation } from '../trace/work.ts'
import type { TraceWriter } from '../trace/writer.ts'
import { contentHash } from './content-hash.ts'
import { EntityTable } from './entity-table.ts'
import { Fingerprint } from './fingerprint.ts'
import { type HostSymbols, NO_SYMBOLS } from './host-symbols.ts'

/** Kinds and fields are small integers, so their properties are looked up in tables on the hot path. */
const FIELDS = 256
const KINDS = CHANGE + FIELDS
/** State changes are hashed with the offset that released fingerprints use. */
const HASHED_CHANGE = 0x1000

/** Summaries keep the transaction and message layers, and omit the lower ones. */
const IN_SUMMARY = Uint8Array.from({ length: KINDS }, (_, kind) => {
  const layer = kind >= CHANGE ? fieldInfo(kind - CHANGE)?.layer : kindInfo(kind)?.layer
  return layer === 'transaction' || layer === 'message' ? 1 : 0
})

/** Shared between runs, because Check makes thousands of them a second. */
const ALL_KINDS = new Uint8Array(KINDS).fill(1)
const NO_KINDS = new Uint8Array(KINDS)
const NO_FOLDS: (Fold[] | undefined)[] = new Array(KINDS).fill(undefined)

const VALUE = { number: 0, entity: 1, text: 2 } as const
const VALUE_TYPE = Uint8Array.from({ length: FIELDS }, (_, field) => {
  const type = fieldInfo(field)?.type
  return type === 'entity' || type === 'text' ? VALUE[type] : VALUE.number
})

const ENCODER: Encoder<Emissions, EntityId> = {
  entity: (_, entity) => entity,
  string: (emissions, value) => emissions.string(value),
  hash: (_, bytes) => contentHash(bytes),
}

export class Emissions {
  /** ns */
  now = 0
  cause: RecordIndex = NONE
  /** Set before the machines are built, if the user has named any. */
  hosts: HostSymbols = NO_SYMBOLS
  readonly entities: EntityTable
  readonly fingerprint = new Fingerprint()
  readonly level: RecordingLevel
  /** Whether the bytes of packets and messages are recorded for the inspector. */
  readonly keepsBytes: boolean
  /** Null unless someone will read the trace, so that a search computes no reasons. */
  readonly work: { readonly operations: Operation[]; readonly decisions: Decision[] } | null
  private readonly writer: TraceWriter | null
  /** For each kind, 1 where the level keeps it. */
  private readonly kept: Uint8Array
  private readonly strings = new Map<string, number>()
  /** The interned strings, by id. */
  private readonly texts: string[] = []
  private folds = NO_FOLDS
  /** The first fold over every kind. It has a call of its own, before the others, so that V8 can inline it. */
  private foldOfAll: Fold | null = null
  /** The number of entities that belong to the run and its checkers. They are left out of the fingerprint. */
  private watchers = 0
  /** The entities of checkers that were created during the run. Nearly every run has none. */
  private lateWatchers: readonly EntityId[] | null = null
  private readonly emission = new RecordView(this)

  constructor(level: RecordingLevel, writer: TraceWriter | null, keepNames: boolean) {
    this.level = level
    this.writer = level === 'nothing' ? null : writer
    this.keepsBytes = level === 'everything' && writer !== null && writer.isRead
    this.work = this.writer?.isRead ? { operations: [], decisions: [] } : null
    this.kept = !this.writer ? NO_KINDS : level === 'summaries' ? IN_SUMMARY : ALL_KINDS
    this.entities = new EntityTable(keepNames || level !== 'nothing')
  }

  /** Call this once the checkers exist, so that adding a check does not change the fingerprint. */
  fingerprintFromHere(): void {
    this.watchers = this.entities.count
  }

  entity(type: EntityType, parent: EntityId, base: string, number = 0): EntityId {
    const id = this.entities.add(type, parent, base, number)
    this.writer?.entity(type, parent, number > 0 ? base + number : base)
    return id
  }

  /** Creates a checker's entity during the run, without changing the fingerprint. */
  lateWatcher(type: EntityType, parent: EntityId, name: string): EntityId {
    const id = this.entity(type, parent, name)
    this.lateWatchers = [...(this.lateWatchers ?? []), id]
    return id
  }

  /** Interns a string. Ids are the same at every recording level, so folds can compare stages by number. */
  string(text: string): number {
    const value = this.hosts.spell(text)
    if (this.writer) return this.writer.string(value)
    let id = this.strings.get(value)
    if (id === undefined) {
      id = this.texts.push(value) - 1
      this.strings.set(value, id)
    }
    return id
  }

  stringOf(id: number): string {
    return this.writer ? this.writer.stringOf(id) : (this.texts[id] ?? '')
  }

  bytes(format: number, data: Uint8Array): number {
    return this.writer ? this.writer.bytes(format, data) : 0
  }

  /** Emits a record and makes it the cause of what follows. */
  emit(
    kind: number,
    entity: EntityId,
    a = 0,
    b = 0,
    because: RecordIndex = NONE,
    span: RecordIndex = NONE,
  ): RecordIndex {
    const { fingerprint } = this
    fingerprint.mixTime(this.now)
    fingerprint.mix(kind < CHANGE ? kind : kind - CHANGE + HASHED_CHANGE)
    fingerprint.mix(this.unwatched(entity))
    const index = this.write(kind, entity, a, b, because, span)
    if (index !== NONE) this.cause = index
    return index
  }

  /** Like `emit`, with named fields. Kernel extensions use it; the kernel's hot path stays positional. */
  record<K extends RecordName>(
    name: K,
    entity: EntityId,
    values: ValuesOf<NoInfer<K>, EntityId>,
    because: RecordIndex = NONE,
    span: RecordIndex = NONE,
  ): RecordIndex {
    const kind = kindNumber(name)
    const a = encodeColumn(kind, 'a', values, this, ENCODER)
    return this.emit(kind, entity, a, encodeColumn(kind, 'b', values, this, ENCODER), because, span)
  }

  /** Makes an earlier record the cause of what follows, if the level kept it. */
  follow(record: RecordIndex): void {
    if (record !== NONE) this.cause = record
  }

  /** Records a state change, leaving the current cause unchanged. */
  change(
    entity: EntityId,
    field: number,
    from: number,
    to: number,
    because: RecordIndex = NONE,
  ): RecordIndex {
    if (from === to) return NONE
    this.fingerprint.mix(field)
    this.fingerprint.mix(this.significant(field, to))
    return this.write(CHANGE + field, entity, from, to, because, NONE)
  }

  /** Records a field's initial value. */
  begin(entity: EntityId, field: number, value: number): RecordIndex {
    this.fingerprint.mix(field)
    this.fingerprint.mix(this.significant(field, value))
    return this.write(CHANGE + field, entity, value, value, NONE, NONE)
  }

  /** An entity's number as if there were no checkers, or 0 for the run and its checkers. */
  private unwatched(entity: EntityId): number {
    const number = entity < this.watchers ? 0 : entity - this.watchers + 1
    return this.lateWatchers === null ? number : number - countBelow(this.lateWatchers, entity)
  }

  /** The value to hash. Entity and string ids depend on the checkers, so that influence is removed. */
  private significant(field: number, value: number): number {
    const type = VALUE_TYPE[field]
    if (type === VALUE.text) return 0
    return type === VALUE.entity && value >= 0 ? this.unwatched(value) : value
  }

  private write(
    kind: number,
    entity: EntityId,
    a: number,
    b: number,
    because: RecordIndex,
    span: RecordIndex,
  ): RecordIndex {
    const index = this.kept[kind]
      ? (this.writer as TraceWriter).record(this.now, kind, entity, this.cause, because, span, a, b)
      : NONE
    if (this.foldOfAll || this.folds[kind]) this.fold(kind, entity, a, b, because, span, index)
    return index
  }

  private fold(
    kind: number,
    entity: EntityId,
    a: number,
    b: number,
    because: RecordIndex,
    span: RecordIndex,
    index: RecordIndex,
  ): void {
    const emission = this.emission
    emission.time = this.now
    emission.kind = kind
    emission.entity = entity
    emission.a = a
    emission.b = b
    emission.cause = this.cause
    emission.because = because
    emission.span = span
    emission.index = index
    this.foldOfAll?.(emission)
    const folds = this.folds[kind]
    if (folds) for (let i = 0; i < folds.length; i++) (folds[i] as Fold)(emission)
  }

  /** Registers a fold over the emissions of some kinds; folds run at every level and change nothing. */
  observe(kinds: readonly number[], fold: Fold): void {
    if (kinds === EVERY_KIND && !this.foldOfAll) {
      this.foldOfAll = fold
      return
    }
    if (this.folds === NO_FOLDS) this.folds = NO_FOLDS.slice()
    for (const kind of kinds) {
      const list = this.folds[kind]
      if (list) list.push(fold)
      else this.folds[kind] = [fold]
    }
  }

  /** Records a checker's finding. It is not part of the run, so neither the fingerprint nor the folds see it. */
  report(kind: number, entity: EntityId, b: number, because: RecordIndex, a = 0): void {
    this.writer?.record(this.now, kind, entity, this.cause, because, NONE, a, b)
  }

  get records(): number {
    return this.writer?.length ?? 0
  }
}
