/** Metrics that reduce the records of one kind. */
import type { Emission, FoldContext, Metric } from '../trace/fold.ts'
import { kindNumber, type RecordName, type RecordOf } from '../trace/named-record.ts'

type Reader<K extends RecordName, Value> = (
  record: RecordOf<K> & Emission,
  context: FoldContext,
) => Value

export function countOf<K extends RecordName>(
  kind: K | number,
  where: Reader<K, boolean> = () => true,
): Metric['start'] {
  return (context) => {
    let count = 0
    context.observe([typeof kind === 'number' ? kind : kindNumber(kind)], (raw) => {
      const record = raw as RecordOf<K> & Emission
      if (where(record, context)) count++
    })
    return () => count
  }
}

function reducer(combine: (soFar: number, next: number, count: number) => number) {
  return <K extends RecordName>(kind: K | number, value: Reader<K, number>): Metric['start'] =>
    (context) => {
      let result: number | null = null
      let count = 0
      context.observe([typeof kind === 'number' ? kind : kindNumber(kind)], (raw) => {
        const record = raw as RecordOf<K> & Emission
        const next = value(record, context)
        result = combine(result ?? next, next, ++count)
      })
      return () => result
    }
}

export const lastOf = reducer((_, next) => next)
export const maxOf = reducer((max, next) => Math.max(max, next))
export const meanOf = reducer((mean, next, count) => mean + (next - mean) / count)
