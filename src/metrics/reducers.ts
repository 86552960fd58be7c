/** Metrics that reduce the records of one kind. */
import type { FoldContext, Metric } from '../trace/fold.ts'
import type { RecordName, RecordOf } from '../trace/named-record.ts'

type Reader<K extends RecordName, Value> = (record: RecordOf<K>, context: FoldContext) => Value

export function countOf<K extends RecordName>(
  kind: K,
  where: Reader<K, boolean> = () => true,
): Metric['start'] {
  return (context) => {
    let count = 0
    context.on(kind, (record) => {
      if (where(record, context)) count++
    })
    return () => count
  }
}

function reducer(combine: (soFar: number, next: number, count: number) => number) {
  return <K extends RecordName>(kind: K, value: Reader<K, number>): Metric['start'] =>
    (context) => {
      let result: number | null = null
      let count = 0
      context.on(kind, (record) => {
        const next = value(record, context)
        result = combine(result ?? next, next, ++count)
      })
      return () => result
    }
}

export const lastOf = reducer((_, next) => next)
export const maxOf = reducer((max, next) => Math.max(max, next))
export const meanOf = reducer((mean, next, count) => mean + (next - mean) / count)
