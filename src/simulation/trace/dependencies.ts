/** What the handlers and invariants of a Python protocol read. It lies beside the records, and is no part of the run. */
import type { EntityId, RecordIndex } from './record.ts'

/** A change of one variable, of one element of a collection, or of a history. */
export interface Write {
  /** The record of the change, or the nearest record of its handler. */
  readonly record: RecordIndex
  /** The record that triggered the handler: a delivery, a timer or a boot. */
  readonly handler: RecordIndex
  readonly host: EntityId
  /** The name of the variable or history. */
  readonly variable: string
  /** The variable with the keys that lead to what has changed, as in `next[S3]`. */
  readonly place: string
  /** What is set, added, removed or recorded, as the code would print it. */
  readonly value: string
  /** The type of a single value that is set. A word is a text such as `'leader'`, or a member of an enum. */
  readonly valueType: 'word' | 'true' | 'number' | 'other'
  readonly line: number
  /** In the words of the node's card. */
  readonly sentence: string
  /** Without a subject, and with names and values as the code has them, such as `sets its role to 'leader'`. */
  readonly predicate: string
  /** A few characters for the diagram, such as `log − (1, 9)`. */
  readonly label: string
  /** A restart `loses` a variable, and `records` adds to a history. */
  readonly verb: 'sets' | 'adds' | 'removes' | 'loses' | 'records'
}

/** A client's operation in a history that is not linearizable. */
export interface Operation {
  readonly label: string
  readonly call: Write
  readonly returned: Write | null
  /** The witness cannot be placed, because of those that exclude it. */
  readonly role: 'witness' | 'excludes' | 'other'
}

/** What an invariant looked at when it failed. */
export interface Evidence {
  /** The variables that it reads, on the nodes that decided it. It may have stopped before it read some of them. */
  readonly variables: readonly {
    readonly host: EntityId
    readonly name: string
    readonly isRead: boolean
  }[]
  /** The lines that it executed. */
  readonly lines: readonly number[]
  readonly operations: readonly Operation[]
  /** The comparison that decided it, with its operands. */
  readonly comparison: string | undefined
}

/** A test or an empty collection that has kept a handler from sending a message, or from setting a timer that might send one. */
export interface SendGuard {
  readonly prevents: 'send' | 'set_timer'
  readonly line: number
  readonly code: string
  readonly result: 'true' | 'false' | 'empty'
  readonly reads: readonly Write[]
}

/** A message that a crash between sends has stopped. */
export interface Unsent {
  readonly name: string
  readonly fields: string
  readonly line: number
}

export interface Dependencies {
  /** For each record, the writes that it depends on, most telling first. A write that shares its record has an entry of its own. */
  readonly reads: ReadonlyMap<RecordIndex | Write, readonly Write[]>
  /** For a write, a message or a handler: the lines of the tests that led to it, some of which may not have run. */
  readonly conditions: ReadonlyMap<RecordIndex | Write, readonly number[]>
  /** By the record of the handler. */
  readonly guards: ReadonlyMap<RecordIndex, readonly SendGuard[]>
  /** By the record that reports it. */
  readonly unsent: ReadonlyMap<RecordIndex, Unsent>
  /** By the record of a restart's `start`: the durable variables, with the lines of `init` whose values they replace. */
  readonly kept: ReadonlyMap<RecordIndex, ReadonlyMap<string, number>>
  /** In the order in which they happen. */
  readonly writes: readonly Write[]
  /** By the record of a violation. */
  readonly evidence: ReadonlyMap<RecordIndex, Evidence>
}
