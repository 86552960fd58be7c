/**
 * Folds over a run as it happens: metrics and checks. They see every emission, at every recording level, before
 * any level leaves it out; they change nothing, and what they find is not in the fingerprint.
 */
import type { LeftOut } from './check-notes.ts'
import type { EntityType } from './entities.ts'
import { kindNumber, type RecordName, type RecordOf } from './named-record.ts'
import type { EntityId, RecordIndex, TraceRecord } from './record.ts'
import type { ParameterValue } from './run-inputs.ts'
import type { CheckKind, RunSetup } from './setup.ts'

export type Fold = (record: TraceRecord) => void

export interface FoldContext {
  readonly setup: RunSetup
  readonly parameters: Readonly<Record<string, ParameterValue>>
  /** Metrics ignore everything before this time. */
  readonly warmUpNs: number
  typeOf(entity: EntityId): EntityType
  parentOf(entity: EntityId): EntityId
  localName(entity: EntityId): string
  /** Full identity, as links and stories write it. */
  nameOf(entity: EntityId): string
  /** The id of a string, to compare stages by number. */
  stringId(value: string): number
  /** What an id in a record stands for. */
  stringOf(id: number): string
  /** Calls back with each record of these kinds. The object is reused, so keep its fields and not the object. */
  on<K extends RecordName>(
    this: FoldContext,
    kinds: K | readonly K[],
    fold: (record: RecordOf<K>) => void,
  ): void
  /** The same by kind numbers, for code that treats all kinds alike. */
  observe(kinds: readonly number[], fold: Fold): void
}

/** Goes through `observe`, so that a context which filters records overrides only that. */
export const on: FoldContext['on'] = function (kinds, fold) {
  const names: readonly RecordName[] = typeof kinds === 'string' ? [kinds] : kinds
  this.observe(
    names.map((name) => kindNumber(name)),
    fold as unknown as Fold,
  )
}

/** Starts before a run, and returns the function that reads its value at the end. */
export type Measure = (context: FoldContext) => (endNs: number) => number | string | null

/** A metric of one run. */
export interface Metric {
  readonly name: string
  /** Where systems share a name: this definition is for runs with one of these programs. */
  readonly programs?: readonly string[]
  /** A run to which the metric does not apply leaves it out of its results. */
  readonly appliesTo?: (setup: RunSetup) => boolean
  readonly start: Measure
}

/** An invariant. `says` states it in one sentence; a violation names the entity and values involved. */
export interface Checker {
  readonly id: string
  /** The invariant in a few words, for lists. */
  readonly label: string
  readonly says: string
  /** Defaults to safety. */
  readonly kind?: CheckKind
  /**
   * Set this if the check joins a released scenario. It then adds no record or entity unless it finds something,
   * because links and stored files count both.
   */
  readonly added?: true
  start(context: FoldContext, verdict: Verdict): AtEnd | undefined
}

/** A checker returns this function if it also judges the end of the run. */
export type AtEnd = (endNs: number, reason: number) => void

/** A case in which a protocol gives no guarantee, and the evidence that this run is such a case. */
export interface KnownLimit {
  /** Stable and kebab-case, such as `both-copies-lost`: sweeps count by it. */
  readonly limit: string
  /** What happened in this run, and what the protocol assumes instead. */
  readonly says: string
  readonly because?: RecordIndex
}

/** How a checker reports its outcome. */
export interface Verdict {
  /** The situation that the invariant covers has occurred. */
  exercised(): void
  /** A check that finds a violation only later, as an audit does, names the record `since` which it has been true. */
  broken(sentence: string, because?: RecordIndex, since?: RecordIndex): void
  /** The next violation's sentence is a stock one, because a protocol's invariant has returned only this value. */
  returned(bareResult: 'False' | 'None'): void
  /** Whether a liveness goal is met for now, because nothing is outstanding. A safety check says so only after a violation, if that can end. */
  met(isMet: boolean): void
  /** What a protocol's goal has had to leave out at the end of the run, if anything. This changes no verdict. */
  leavesOut(leftOut: LeftOut | undefined): void
  /** Not a violation, but the check is no longer shown as holding. */
  assumptionFailed(limit: KnownLimit): void
  /** The end of the run allows no verdict. That is neither a success nor a failure. */
  notJudged(reason: Omit<KnownLimit, 'because'>): void
}

/** For a check that is judged only when no events remain. */
export const NOT_AT_REST: KnownLimit = {
  limit: 'not-at-rest',
  says: 'The run reached its time limit before it came to rest.',
}

export const MESSAGE_HELD: KnownLimit = {
  limit: 'message-held',
  says: 'A message is still held when the run ends. Release it to get a verdict.',
}
