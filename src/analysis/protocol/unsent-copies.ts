/** What had left, and what had not, when a machine crashed between the sends of one handler. */

import { groupBy } from '../../base/group-by.ts'
import { joinWithAnd } from '../../base/words.ts'
import type { RecordIndex } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { indexesOf } from '../lesson/records.ts'

export interface Copies {
  readonly label: string
  readonly receivers: readonly string[]
}

/** `injection` is the record of the fault. */
export const unsentBy = (trace: Trace, injection: RecordIndex): (Copies & { at: RecordIndex })[] =>
  indexesOf(trace, 'messageUnsent')
    .filter((at) => trace.because(at) === injection)
    .map((at) => {
      const { label, receivers } = trace.read(at, 'messageUnsent')
      return { at, label, receivers: receivers.split(',') }
    })

/** One phrase for each label, such as `DATA to R1 and R2`. */
export const copyPhrases = (all: readonly Copies[], nameOf: (copies: Copies) => string): string[] =>
  [...groupBy(all, nameOf)].map(
    ([name, its]) => `${name} to ${joinWithAnd(its.flatMap(({ receivers }) => receivers))}`,
  )
