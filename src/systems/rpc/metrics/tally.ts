import type { FoldContext, Metric } from '../../../trace/fold.ts'
import type { RecordName, RecordOf } from '../../../trace/named-record.ts'

/** Adds up `amount` over the records of one kind. */
export function tally<K extends RecordName>(
  name: string,
  kind: K,
  amount: (record: RecordOf<K>, context: FoldContext) => number | boolean = () => 1,
): Metric {
  return {
    name,
    start(context) {
      let sum = 0
      context.on(kind, (record) => {
        sum += Number(amount(record, context))
      })
      return () => sum
    },
  }
}
