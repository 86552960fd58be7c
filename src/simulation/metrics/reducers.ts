/** Tables of metrics, and measures that reduce the records of one kind. */
import { sum } from '../../base/arithmetic.ts'
import { NS_PER_MS } from '../../base/time-units.ts'
import type { FoldContext, Measure, Metric } from '../trace/fold.ts'
import type { RecordName, RecordOf } from '../trace/named-record.ts'

type Table = Readonly<Record<string, Measure>>

/** Each key is a metric's name, and its doc comment describes the metric in the reference. */
export const defineMetrics = (table: Table): Metric[] =>
  Object.entries(table).map(([name, start]) => ({ name, start }))

/** Where systems share a name: these definitions are for runs with one of `programs`. */
export const metricsFor = (programs: readonly string[], table: Table): Metric[] =>
  defineMetrics(table).map((metric) => ({ ...metric, programs }))

type Reader<K extends RecordName, Value> = (record: RecordOf<K>, context: FoldContext) => Value

/** A test counts as 1 or 0. */
export function totalOf<K extends RecordName>(
  kinds: K | readonly K[],
  amount: Reader<K, number | boolean>,
): Measure {
  return (context) => {
    let total = 0
    context.on(kinds, (record) => {
      total += Number(amount(record, context))
    })
    return () => total
  }
}

export const countOf = <K extends RecordName>(
  kind: K,
  where: Reader<K, boolean> = () => true,
): Measure => totalOf(kind, where)

/** Counts the calls of `add`. */
export function counting(watch: (context: FoldContext, add: () => void) => void): Measure {
  return (context) => {
    let count = 0
    watch(context, () => count++)
    return () => count
  }
}

/** The mean of the durations that are added, in ms; null if there is none. */
export function meanDuration(
  watch: (context: FoldContext, add: (nanos: number) => void) => void,
): Measure {
  return (context) => {
    let count = 0
    let total = 0
    watch(context, (nanos) => {
      count++
      total += nanos
    })
    return () => (count === 0 ? null : total / count / NS_PER_MS)
  }
}

function reducer(combine: (soFar: number, next: number, count: number) => number) {
  return <K extends RecordName>(kind: K, value: Reader<K, number>): Measure =>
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
export const minOf = reducer((min, next) => Math.min(min, next))
export const maxOf = reducer((max, next) => Math.max(max, next))
export const meanOf = reducer((mean, next, count) => mean + (next - mean) / count)

type Summary = (values: number[]) => number | null

export const TOTAL: Summary = sum
export const MEAN: Summary = (values) =>
  values.length > 0 ? (TOTAL(values) ?? 0) / values.length : null
export const LARGEST: Summary = (values) =>
  values.length > 0 ? values.reduce((x, y) => Math.max(x, y)) : null

/** A null sample is skipped. */
export function summaryOf<K extends RecordName>(
  kind: K,
  sample: Reader<K, number | null>,
  summary: Summary = TOTAL,
): Measure {
  return (context) => {
    const values: number[] = []
    context.on(kind, (record) => {
      const value = sample(record, context)
      if (value !== null) values.push(value)
    })
    return () => summary(values)
  }
}
