/** The lab's table as CSV. */
import { csv } from './csv.ts'
import { parameterWords, type TableRow } from './table.ts'

const HEAD = [
  'id',
  'paper',
  'figure',
  'published',
  'published to',
  'tolerance',
  'unit',
  'source',
  'tag',
  'certainty',
  'use',
  'gated',
  'network',
  'clock',
  'scenario',
  'switches',
  'seeds',
  'metric',
  'mean',
  'sd',
  'min',
  'max',
  'deviation %',
  'within tolerance',
  'verdict',
  'note',
  'category',
  'recalled',
] as const

export function tableCsv(rows: readonly TableRow[]): string {
  return csv(
    HEAD,
    rows.map((row) => {
      const { published, simulated } = row
      const isBand = typeof published !== 'number'
      return [
        row.id,
        row.paper,
        row.figure,
        isBand ? published.from : published,
        isBand ? published.to : null,
        row.tolerance,
        row.unit,
        row.source,
        row.tag,
        row.certainty,
        row.use,
        row.gated,
        row.network,
        row.clock,
        row.runs.map(({ scenario }) => scenario).join(' and '),
        row.runs.map(({ switches: parameters }) => parameterWords(parameters)).join(' and '),
        row.seeds.length,
        row.metric,
        simulated?.mean ?? null,
        simulated?.sd ?? null,
        simulated?.min ?? null,
        simulated?.max ?? null,
        row.deviationPercent,
        row.withinTolerance,
        row.verdict,
        row.note,
        row.category,
        row.recalled,
      ]
    }),
  )
}
