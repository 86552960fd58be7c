/** What a chart says about its runs: their values, faults and seeds, and which of them failed. */
import { actWords } from '../../analysis/wording/describe-intervention.ts'
import { withoutMarks } from '../../analysis/wording/marks.ts'
import { moment, valueWords } from '../../analysis/wording/numbers.ts'
import { count, joinWithAnd } from '../../base/words.ts'
import { ownInterventions } from '../../scenario/document/binding/placed-faults.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { changedParameters, type Values } from '../../scenario/document/parameters.ts'
import {
  type Intervention,
  isTyped,
  type ParameterValue,
} from '../../simulation/trace/run-inputs.ts'
import {
  type Chart,
  type ChartAxis,
  type ChartLine,
  documentOf,
  fixedValues,
  type Series,
} from './chart.ts'
import { settingWords } from './parameter-curve.ts'
import { nameFailure, type Sign, signOf } from './run-result.ts'
import { detailsOf, type SweepPoint } from './sweep.ts'

/** A note counts its values if there are more than this. */
const MOST_LISTED_VALUES = 8

export const withUnit = (label: string, unit: string): string =>
  unit === '' ? label : `${label}, ${unit}`

export const xWords = ({ parameter, unit }: ChartAxis, x: ParameterValue): string =>
  parameter ? settingWords(parameter, x) : valueWords(Number(x), unit)

/** `Frame loss: 6 %; Design: NFS` */
export const valuesWords = ({ switches }: ScenarioDocument, values: Values): string =>
  switches
    .filter(({ key }) => Object.hasOwn(values, key))
    .map((each) => `${each.label}: ${settingWords(each, values[each.key] as ParameterValue)}`)
    .join('; ')

/** `at 139 ms, crash S2` */
export function faultWords(fault: Intervention): string {
  const act = isTyped(fault)
    ? `type “${fault.text}” on ${fault.target}`
    : withoutMarks(actWords(null, fault)).replace(/^you /, '')
  return `at ${moment(fault.time)}, ${act}`
}

export const lineFaults = ({ runs }: ChartLine): string =>
  (runs[0]?.interventions ?? []).map(faultWords).join('; ')

export const seedWords = (seeds: readonly number[]): string =>
  seeds.length > 2 ? `${seeds[0]} to ${seeds.at(-1)}` : seeds.join(' and ')

function faultSentences(chart: Chart): string[] {
  const { lines } = chart
  const hasOwn = lines.some(({ runs }) =>
    runs.some((run) => ownInterventions(documentOf(chart, run), run.parameters).length > 0),
  )
  const besides = hasOwn ? ' to the scenario’s own' : ''
  const faults = lines.map(lineFaults)
  if (new Set(faults).size > 1)
    return lines.map(
      ({ name }, i) =>
        `Faults and operations added${besides}, for “${name}”: ${faults[i] || 'none'}.`,
    )
  if (faults[0]) return [`Faults and operations added${besides}: ${faults[0]}.`]
  // A parameter such as frame loss causes faults too, so the caption never says that there are none.
  return hasOwn ? ['The scenario’s own faults and operations are kept.'] : []
}

function scenarioWords(chart: Chart, document: ScenarioDocument): string {
  const runs = chart.lines
    .flatMap((line) => line.runs)
    .filter((run) => run.scenario === document.id)
  const changed = valuesWords(document, changedParameters(document, fixedValues(chart, runs)))
  return `the scenario “${document.title}”${changed && ` (${changed})`}`
}

/** A metric such as “committed” or “aborted” has no mean. */
export function hasOnlyTexts(series: readonly Series[]): boolean {
  const values = series.flatMap(({ points }) => points.flatMap((point) => point.values))
  const types = new Set(values.map((value) => typeof value))
  return types.has('string') && !types.has('number')
}

/** All that is needed to make the chart again. */
function conditionWords(chart: Chart, series: readonly Series[]): string {
  const { documents, seeds } = chart
  return [
    `Simulated in ${joinWithAnd(documents.map((document) => scenarioWords(chart, document)))}.`,
    'Other fixed values are the defaults.',
    ...faultSentences(chart),
    seeds.length === 1
      ? `Each result is one run, with seed ${seedWords(seeds)}.`
      : hasOnlyTexts(series)
        ? `Each result counts the runs with seeds ${seedWords(seeds)}.`
        : `Each result is the mean over seeds ${seedWords(seeds)}, and an error bar shows their range.`,
  ].join(' ')
}

export interface Shortfall {
  /** Such as `Violated`. */
  readonly name: string
  /** The check's name or the reason. Absent if the runs only lack the metric. */
  readonly subject?: string
  readonly sign: Sign | undefined
  readonly runs: number
}

/** Why some runs of a point failed or gave no result. As on a parameter's card, a run is told by its first failure. A run can do both. */
export function shortfallsOf({ results, values }: SweepPoint): Shortfall[] {
  const found = new Map<string, Shortfall>()
  const add = (sign: Sign | undefined, name: string, subject?: string): void => {
    const key = `${name} ${subject}`
    const runs = (found.get(key)?.runs ?? 0) + 1
    found.set(key, { name, ...(subject && { subject }), sign, runs })
  }
  for (const { failures, checks } of results)
    if (failures[0]) add(signOf(failures[0]), ...nameFailure(failures[0], checks))
  for (const value of values) if (value === null) add(undefined, 'Not measured')
  return [...found.values()]
}

/** `Violated in 3 of 10 runs: “Logs match”`, or nothing if all runs gave a result and none failed. */
export function shortfallWords(point: SweepPoint): string {
  const all = point.results.length
  return shortfallsOf(point)
    .map(({ name, subject, runs }) => {
      const share = all === 1 ? '' : ` in ${runs} of ${all} runs`
      return `${name}${share}${subject ? `: ${subject}` : ''}`
    })
    .join('; ')
}

/** The key to a line's signs and gaps: one sentence for each reason, with the values that have it. */
function lineNotes({ x, seeds }: Chart, { line, points }: Series): string[] {
  const isChoice = x.parameter?.kind === 'choice'
  const notes = new Map<string, Shortfall & { readonly places: string[] }>()
  for (const point of points)
    for (const shortfall of shortfallsOf(point)) {
      const key = `${shortfall.name} ${shortfall.subject}`
      const note = notes.get(key) ?? { ...shortfall, places: [] }
      const value = isChoice ? `“${xWords(x, point.x)}”` : xWords(x, point.x)
      note.places.push(seeds.length === 1 ? value : `${value} (${count(shortfall.runs, 'run')})`)
      notes.set(key, note)
    }
  return [...notes.values()].map(({ name, subject, sign, places }) => {
    const where =
      places.length > MOST_LISTED_VALUES
        ? `${places.length} values from ${places[0]} to ${places.at(-1)}`
        : joinWithAnd(places)
    const whose = line.name ? `, for “${line.name}”` : ''
    const note = `${name} ${isChoice ? 'with' : 'at'} ${where}${whose}`
    return subject ? `${sign} ${note}: ${subject.replace(/\.$/, '')}.` : `${note}.`
  })
}

/** The paragraphs below a chart. Those that tell of failures come first. */
export function captionOf(chart: Chart, series: readonly Series[]): string[] {
  const points = series.flatMap((each) => each.points)
  const all = chart.seeds.length
  const partial = points.find(({ spread }) => spread && spread.count < all)?.spread
  const key = [
    partial &&
      `A hollow mark is the mean of only the runs that gave a result, such as ${partial.count} of ${all}.`,
    all > 1 &&
      points.some((point) => detailsOf(point).failed) &&
      'The number after ✕ counts the runs that failed.',
  ].filter(Boolean)
  const isUnfinished = series.some((each) => each.points.length < new Set(each.line.values).size)
  const sources = [...new Set(chart.references.flatMap(({ source }) => source ?? []))]
  return [
    ...(key.length > 0 ? [key.join(' ')] : []),
    ...series.flatMap((each) => lineNotes(chart, each)),
    ...(isUnfinished ? ['Some values have not been simulated yet.'] : []),
    conditionWords(chart, series),
    ...(sources.length > 0 ? [`Source: ${sources.join('; ')}.`] : []),
  ]
}
