/** Metrics that summarise one kind of record. */
import type { FoldContext, Metric } from '../trace/fold.ts'
import type { RecordName, RecordOf } from '../trace/named-record.ts'

type Summary = (values: number[]) => number | null

export const TOTAL: Summary = (values) => values.reduce((sum, value) => sum + value, 0)
export const MEAN: Summary = (values) =>
  values.length > 0 ? (TOTAL(values) ?? 0) / values.length : null
export const LARGEST: Summary = (values) =>
  values.length > 0 ? values.reduce((x, y) => Math.max(x, y)) : null

/** Defines metrics for runs of `program`. The default counts records; a null sample is skipped. */
export function recordMetrics(program: string) {
  return <K extends RecordName>(
    name: string,
    kind: K,
    sample: (record: RecordOf<K>, context: FoldContext) => number | null = () => 1,
    summary: Summary = TOTAL,
  ): Metric => ({
    name,
    programs: [program],
    start(context) {
      const values: number[] = []
      context.on(kind, (record) => {
        const value = sample(record, context)
        if (value !== null) values.push(value)
      })
      return () => summary(values)
    },
  })
}
