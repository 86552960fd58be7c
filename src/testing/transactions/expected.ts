/** What the bar of a transaction must say. It is worked out from the trace, and shares no code with the declarations. */

import { recordsOf } from '../../analysis/lesson/records.ts'
import type { RecordIndex } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'

export interface Expected {
  /** Every form of the label matches it, however short. */
  readonly says: RegExp
  /** The full label has each of these. */
  readonly details?: readonly string[]
  readonly isCommitted?: boolean
  readonly isDashed?: boolean
}

export interface Attempt {
  readonly name: string
  readonly parent?: string
  /** The records at which its state may change, from its first one on. */
  readonly changes: readonly RecordIndex[]
  /** Its state just after a record. */
  stateAt(record: RecordIndex): Expected
}

type Indexed = { readonly index: RecordIndex }

export const upTo = <T extends Indexed>(records: readonly T[], last: RecordIndex): T[] =>
  records.filter(({ index }) => index <= last)

export const changesFrom = (first: Indexed, ...lists: (readonly Indexed[])[]): RecordIndex[] =>
  [...new Set([first, ...lists.flat()].map(({ index }) => index))]
    .filter((index) => index >= first.index)
    .sort((a, b) => a - b)

export const powerOf = (trace: Trace) => recordsOf(trace, ['crash', 'reboot'])

export const isDown = (trace: Trace, machine: string, at: RecordIndex): boolean =>
  upTo(powerOf(trace), at).findLast(({ host }) => host === machine)?.type === 'crash'

export const hasCrashed = (trace: Trace, machine: string, from: number, to: number): boolean =>
  recordsOf(trace, ['crash'], from, to).some(({ host }) => host === machine)
