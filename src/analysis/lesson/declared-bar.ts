/** How a system declares its transactions and groups for the Timeline. */

import type { EntityId, RecordIndex } from '../../trace/record.ts'
import type { Tone } from './figure.ts'

export interface BarState {
  /** From the longest form to the shortest, without the bar's name. Each must be true by itself. */
  readonly words: readonly string[]
  readonly tone: Tone
  /** It can still be undone, and is drawn dashed. */
  readonly isProvisional?: boolean | undefined
  /** What is drawn instead while a question is open, if the words would answer one. */
  readonly duringQuestion?: BarState | undefined
}

/** A state that holds from its record until the next stretch. */
export interface Stretch extends BarState {
  readonly at: RecordIndex
  /** Former labels, by which stored steps still find it. */
  readonly aliases?: readonly string[] | undefined
}

/** One attempt of a transaction, or a group for as long as it has members. */
export interface DeclaredBar {
  readonly kind: 'transaction' | 'group'
  readonly name: string
  /** By default its name. In a row that is called otherwise, its labels begin with its name. */
  readonly row?: string | undefined
  /** The name of the bar under which it lies. */
  readonly parent?: string | undefined
  /** In the order of their records. The last of a transaction is its outcome, and may begin at `end`. */
  readonly stretches: readonly Stretch[]
  /** NONE if it never ends. */
  readonly end: RecordIndex
  readonly commitPoint?: RecordIndex | undefined
  /** What a click selects; by default the entity of the stretch's record. */
  readonly entity?: EntityId | undefined
  /** Former labels of the whole bar, by which stored steps still find it. */
  readonly aliases?: readonly string[] | undefined
}
