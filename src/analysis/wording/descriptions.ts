import type { KindName } from '../../simulation/trace/kinds.ts'
import type { RecordName, RecordOf } from '../../simulation/trace/named-record.ts'
import type { RecordHead } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'

interface Setting {
  readonly trace: Trace
  /** The names of the process and of the machine that contain the record's entity. */
  readonly who: string
  readonly host: string
}

/** A record and its trace, from which a sentence is made; without a kind, only what all records have. */
export type Described<K extends RecordName = never> = Setting &
  ([K] extends [never] ? RecordHead : RecordOf<K>)

/** One sentence for each record kind, by name. */
export type Descriptions = { readonly [K in KindName]?: (record: Described<K>) => string }

/** The phrases for some or all values of an enumeration. */
export type Wording<Enumeration> = { readonly [Value in keyof Enumeration]?: string }
