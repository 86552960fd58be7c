/** Builds table rows that show a run's metrics beside published figures. */

import type { Metrics } from './story/predictions.ts'
import { count, figure, labelOf, rangeWords, unitOf, valueWords } from './wording/numbers.ts'
import {
  CATEGORIES,
  type Category,
  categoryOf,
  type Provenance,
  provenanceLabel,
} from './wording/provenance.ts'

export interface NamedMetric {
  readonly name: string
  readonly label: string
  readonly unit?: string
  readonly words?: Readonly<Record<string, string>>
}
export interface MetricRow {
  readonly name: string
  readonly label: string
  readonly value: string
  /** The value in the compared run, if there is one. */
  readonly other: string | null
  readonly differs: boolean
}

/** A shift of a few percent is mostly chance, and would pass for the value's effect. */
export const isNotable = (before: number, after: number): boolean =>
  Math.abs(after - before) > 0.05 * Math.abs(before)

/** The author's words for a value that is a name. */
export const authoredWords = (
  metric: NamedMetric | undefined,
  value: unknown,
): string | undefined => Object.entries(metric?.words ?? {}).find(([name]) => name === value)?.[1]

export function metricRows(
  metrics: Metrics,
  named: readonly NamedMetric[],
  other: Metrics | null = null,
): readonly MetricRow[] {
  const own = named.map(({ name }) => name).filter((name) => Object.hasOwn(metrics, name))
  const rest = Object.keys(metrics).filter((name) => !own.includes(name))
  return [...own, ...rest].map((name) => {
    const known = named.find((each) => each.name === name)
    const unit = known?.unit ?? unitOf(name)
    const words = (from: Metrics): string =>
      authoredWords(known, from[name]) ?? valueWords(from[name], unit)
    return {
      name,
      label: known?.label ?? labelOf(name),
      value: words(metrics),
      other: other ? words(other) : null,
      differs: other !== null && metrics[name] !== other[name],
    }
  })
}

/** As in a scenario document. */
export interface PublishedFigure extends Provenance {
  readonly metric: string
  readonly value: number
  readonly to?: number
  readonly unit: string
  readonly source: string
  readonly when?: Readonly<Record<string, string | number | boolean>>
  readonly note?: string
}
export interface FigureRow {
  readonly label: string
  readonly published: string
  readonly simulated: string
  readonly difference: string
  readonly source: string
  readonly provenance: string
  readonly category: Category
  /** The parameter values that the figure requires. Empty if the current run has them. */
  readonly when: string
  readonly note: string
}

export function figureRows(
  figures: readonly PublishedFigure[],
  metrics: Metrics | null,
  parameters: Readonly<Record<string, string | number | boolean>>,
  named: readonly NamedMetric[],
  known: readonly NamedParameter[] = [],
): readonly FigureRow[] {
  const defaults = Object.fromEntries(known.map((each) => [each.key, each.default]))
  return figures.map((each) => {
    const wanted = Object.entries({ ...defaults, ...each.when }).filter(
      ([key, value]) => parameters[key] !== value,
    )
    const value = wanted.length === 0 ? metrics?.[each.metric] : undefined
    return {
      label: named.find(({ name }) => name === each.metric)?.label ?? labelOf(each.metric),
      published: rangeWords(each.value, each.to ?? each.value, each.unit),
      simulated: typeof value === 'number' ? valueWords(value, each.unit) : '',
      difference: typeof value === 'number' ? difference(value, each) : '',
      source: each.source,
      provenance: provenanceLabel(each.tag),
      category: categoryOf(each),
      when: wanted.map(([key, wantedValue]) => parameterWords(known, key, wantedValue)).join(', '),
      note: each.note ?? '',
    }
  })
}

const isMeasurement = ({ category }: FigureRow): boolean =>
  category === 'prediction' || category === 'calibration'

/** Each source of the measurements once, with how its values were obtained and used. */
export function measurementSources(figures: readonly FigureRow[]): readonly string[] {
  const lines = figures
    .filter(isMeasurement)
    .map(
      ({ source, provenance, category }) =>
        `${source} (${provenance}; ${CATEGORIES[category].label})`,
    )
  return [...new Set(lines)]
}

/** Counts only measurements of real systems, and says how many of them are recalled. */
export function countWords(figures: readonly FigureRow[]): string {
  const measured = figures.filter(isMeasurement)
  if (measured.length === 0) return ''
  const recalled = measured.filter(({ provenance }) => provenance === 'recalled').length
  return `${count(measured.length, 'measurement')}${recalled > 0 ? `, ${recalled} recalled` : ''}`
}

/** As in a scenario document. */
export interface NamedParameter {
  readonly key: string
  readonly default: string | number | boolean
  readonly label: string
  readonly values?: readonly { readonly value: string; readonly label: string }[]
  readonly unit?: string
}

function parameterWords(
  known: readonly NamedParameter[],
  key: string,
  value: string | number | boolean,
): string {
  const its = known.find((each) => each.key === key)
  const label = its?.label ?? labelOf(key)
  const word = its?.values?.find((each) => each.value === String(value))?.label ?? String(value)
  return `${label.toLowerCase()} ${its?.unit ? `${word} ${its.unit}` : word}`
}

function difference(value: number, { value: from, to = from }: PublishedFigure): string {
  if (from < to && value >= from && value <= to) return 'in the range'
  const published = value > to ? to : from
  if (value === published || published === 0) return value === published ? 'equal' : ''
  const percent = ((value - published) / published) * 100
  const size = percent < 0 ? -percent : percent
  if (size < 0.05) return 'equal'
  return `${percent > 0 ? '+' : '−'}${figure(Number(size.toFixed(1)))} %`
}
