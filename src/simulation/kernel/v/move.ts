/** The caller's state of a MoveTo or MoveFrom in progress. */
import type { EntityId, RecordIndex } from '../../trace/record.ts'
import type { Memory } from '../process/memory.ts'
import type { Pending } from '../process/process.ts'
import type { Arrival } from './arrival.ts'
import type { Exchange } from './exchange.ts'
import type { Timeout } from './timeout.ts'
import type { Train } from './train.ts'

export interface Move {
  readonly entity: EntityId
  readonly openRecord: RecordIndex
  readonly number: number
  readonly exchange: Exchange
  /** The Send that granted the segment. */
  readonly request: Pending
  /** The caller's memory, or that of a guest that it is migrating. */
  readonly memory: Memory
  /** The start addresses in `memory` and in the other process's memory. */
  readonly here: number
  readonly there: number
  readonly count: number
  /** A remote MoveTo has a `train`; a remote MoveFrom has an `arrival`. */
  train: Train | null
  arrival: Arrival | null
  /** The result is decided, although the caller may not have resumed yet. */
  over: boolean
  timeout: Timeout | null
  retries: number
}
