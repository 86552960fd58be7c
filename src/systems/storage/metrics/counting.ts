import type { FoldContext, Metric } from '../../../trace/fold.ts'
import type { RecordName, RecordOf } from '../../../trace/named-record.ts'

/** The number of records of a kind that pass a test. */
export function counting<K extends RecordName>(
  name: string,
  kind: K,
  counts: (record: RecordOf<K>, context: FoldContext) => boolean = () => true,
): Metric {
  return {
    name,
    start(context) {
      let count = 0
      context.on(kind, (record) => {
        if (counts(record, context)) count++
      })
      return () => count
    },
  }
}
