/** What a parameter's card says about its runs. */
import { authoredWords, isNotable } from '../../../analysis/metrics-view.ts'
import { fillKnownSentences } from '../../../analysis/story/placeholders.ts'
import { joinWithAnd } from '../../../base/words.ts'
import { effectOf } from '../../../explanation/effects.ts'
import { inWords } from '../../../explanation/table.ts'
import {
  type CurvePoint,
  curveValues,
  MOST_DIGITS,
  metricsNamedBy,
  numberWords,
  quantityOf,
  settingWords,
} from '../../../many-runs/lab/parameter-curve.ts'
import { unitOfMetric } from '../../../many-runs/lab/plot-plan.ts'
import { type Failure, nameFailure, type Sign, signOf } from '../../../many-runs/lab/run-result.ts'
import { metricsOf } from '../../../many-runs/lab/sweep.ts'
import type { Effect, MetricSpec } from '../../../scenario/document/document.ts'
import { figuresOfRun } from '../../store/story/page-text.ts'
import type { Curve } from './curve-runs.ts'

const USUAL_DIGITS = 3

export { settingWords }

export const isMeasured = ({ metrics }: CurvePoint, { name }: MetricSpec): boolean =>
  (metrics[name] ?? null) !== null

export function resultWords(
  { metrics, failures: [failure] }: CurvePoint,
  metric: MetricSpec,
  digits = USUAL_DIGITS,
): string {
  const value = metrics[metric.name] ?? null
  if (value === null) return failure && !failure.check ? failure.kind : 'not measured'
  return typeof value === 'string'
    ? (authoredWords(metric, value) ?? inWords(value))
    : numberWords(value, unitOfMetric(metric), digits)
}

export const pointsInOrder = ({ points }: Curve): CurvePoint[] =>
  [...points.values()].sort((a, b) => Number(a.value) - Number(b.value))

/** Undefined while the parameter has its starting value, or that run is being simulated. */
export const pointBefore = ({ now, startingValue, points }: Curve): CurvePoint | undefined =>
  now.value === startingValue ? undefined : points.get(startingValue)

/** The lab gets the card's own values, so that it draws the same curve. It takes every value of a choice by itself. */
export function sweptValues({ parameter, points }: Curve): string {
  if (parameter.kind === 'choice') return ''
  return [...new Set([...curveValues(parameter), ...points.keys()])]
    .map(Number)
    .sort((a, b) => a - b)
    .join()
}

export const allMetrics = ({ document, run }: Curve): MetricSpec[] =>
  metricsOf(document).filter(
    ({ kind, name }) => kind === 'run' && name in (run.summary?.metrics ?? {}),
  )

/** The scenario's own metrics, or else those of every run. */
function listedMetrics(curve: Curve): MetricSpec[] {
  const all = allMetrics(curve)
  const own = all.filter((each) => curve.document.metrics.includes(each))
  return own.length > 0 ? own : all
}

/** A Sandbox may lack the workload that the lesson's quantity measures. */
export function usualQuantity(curve: Curve): MetricSpec {
  // Only a run with other users has this metric, and the real user does nothing in its curve.
  const build = allMetrics(curve).find(({ name }) => name === 'otherBuildMs')
  if (build) return build
  const quantity = quantityOf(curve.document, curve.parameter.key, pointsInOrder(curve))
  if (curve.progress === 'simulating') return quantity
  const hasValues = (metric: MetricSpec): boolean =>
    pointsInOrder(curve).some((point) => isMeasured(point, metric))
  return [quantity, ...listedMetrics(curve)].find(hasValues) ?? quantity
}

/** The fewest digits that tell the result before from the present one. Undefined if they are equal. */
function distinguishingDigits(curve: Curve, metric: MetricSpec): number | undefined {
  const before = pointBefore(curve)
  if (!before) return undefined
  const differsIn = (digits: number): boolean =>
    resultWords(before, metric, digits) !== resultWords(curve.now, metric, digits)
  if (!differsIn(MOST_DIGITS)) return undefined
  let digits = USUAL_DIGITS
  while (!differsIn(digits)) digits++
  return digits
}

export const hasChanged = (curve: Curve, metric: MetricSpec): boolean =>
  distinguishingDigits(curve, metric) !== undefined

/** `31.6 s → 23.6 s`, or `stays at 31.6 s`. */
export function changeWords(curve: Curve, metric: MetricSpec): string {
  const before = pointBefore(curve)
  const digits = distinguishingDigits(curve, metric)
  const now = resultWords(curve.now, metric, digits)
  if (before && digits) return `${resultWords(before, metric, digits)} → ${now}`
  if (!before || !isMeasured(before, metric)) return now
  return typeof before.metrics[metric.name] === 'number' ? `stays at ${now}` : `${now}, as before`
}

/** The author's effect that is true of the two runs, with this run's values in its text. */
export function effectHere({ document, measured: run, before }: Curve): Effect | undefined {
  if (!run.summary || !before?.summary) return undefined
  const effect = effectOf(
    document,
    { ...before, summary: before.summary },
    { ...run, summary: run.summary },
  )
  const figures = figuresOfRun({ document, run, prepared: new Map() })
  return effect && { ...effect, text: fillKnownSentences(effect.text, figures) }
}

/** Whether a slider's curve turns notably more than once. */
export function zigzags(curve: Curve, { name }: MetricSpec): boolean {
  const results = pointsInOrder(curve)
    .map(({ metrics }) => metrics[name])
    .filter((each) => typeof each === 'number')
  const slopes = results.flatMap((each, i) => {
    const previous = results[i - 1] ?? each
    return isNotable(previous, each) ? Math.sign(each - previous) : []
  })
  const turns = slopes.filter((each, i) => each !== (slopes[i - 1] ?? each))
  return curve.parameter.kind === 'number' && turns.length > 1
}

const MOST_FURTHER_METRICS = 2

/** The metrics that the sentence is about. Without one, a quantity that stays must not suggest that nothing has changed. */
export function furtherMetrics(
  curve: Curve,
  plotted: MetricSpec,
  effect: Effect | undefined,
): MetricSpec[] {
  const others = listedMetrics(curve).filter((each) => each !== plotted)
  if (effect) return others.filter(({ name }) => metricsNamedBy(effect).includes(name))
  const isEvident = (metric: MetricSpec): boolean =>
    distinguishingDigits(curve, metric) === USUAL_DIGITS
  if (isEvident(plotted)) return []
  return others.filter(isEvident).slice(0, MOST_FURTHER_METRICS)
}

export const failureWords = (
  { run, before }: Curve,
  failure: Failure,
): [name: string, subject: string] =>
  nameFailure(failure, [...run.setup.checks, ...(before?.setup.checks ?? [])])

export interface Verdict {
  /** Absent if only the run before has the failure. */
  readonly sign?: Sign
  /** Only the present run has the failure. */
  readonly isNew?: boolean
  readonly text: string
}

/** The runs whose failures the verdicts tell. A run that was stopped has repaired nothing, so it stands alone. */
export function judgedPoints(curve: Curve): CurvePoint[] {
  const before = pointBefore(curve)
  const isFinished = curve.now.failures.every(({ check }) => check)
  return before && isFinished ? [curve.now, before] : [curve.now]
}

/** The present run's failures, and then those that only the run before has. */
export function verdictsOf(curve: Curve): Verdict[] {
  const [earlier, present] = [pointBefore(curve)?.failures ?? [], curve.now.failures]
  const isIn = (failures: readonly Failure[], { kind, check }: Failure): boolean =>
    failures.some((each) => each.kind === kind && each.check === check)
  const { parameter, startingValue } = curve
  const setting = settingWords(parameter, startingValue)
  const start = parameter.kind === 'choice' ? `“${setting}”` : `${parameter.label} = ${setting}`
  const verdict = (failure: Failure): Verdict => {
    const [name, subject] = failureWords(curve, failure)
    if (!isIn(present, failure)) return { text: `${name} with ${start}, unlike now: ${subject}` }
    const isNew = !isIn(earlier, failure)
    const when = isNew ? '' : ', as before'
    return { sign: signOf(failure), isNew, text: `${name}${when}: ${subject}` }
  }
  const all = judgedPoints(curve).flatMap(({ failures }) => failures.map(verdict))
  return [...new Map(all.map((each) => [each.text, each])).values()]
}

/** Whether the card has all that it compares, or will get no more. */
export const isCompared = (curve: Curve): boolean =>
  curve.now.value === curve.startingValue || !!pointBefore(curve) || curve.progress !== 'simulating'

/** A screen reader would name the arrow, or pass over it. */
export function spokenChange(curve: Curve, metric: MetricSpec): string {
  const words = changeWords(curve, metric).replace(/(.*) → /, 'from $1 to ')
  return `${metric.label}: ${words}.`
}

/** The card's verdicts and quantities, as one announcement. */
export function spokenResult(
  curve: Curve,
  metric: MetricSpec,
  further = furtherMetrics(curve, metric, effectHere(curve)),
  verdicts = verdictsOf(curve),
): string {
  const metrics = [metric, ...further]
  return [
    ...verdicts.map(({ text }) => text.replace(/\.?$/, '.')),
    ...metrics.map((each) => spokenChange(curve, each)),
  ].join(' ')
}

/** The key to a curve's signs and gaps: one line for each reason, with the values that have it. A line about `told` points alone is left out. */
export function curveNotes(
  curve: Curve,
  metric: MetricSpec,
  told: readonly CurvePoint[] = [],
): string[] {
  const isChoice = curve.parameter.kind === 'choice'
  const notes = new Map<string, { start: string; end: string; values: string[]; isNew: boolean }>()
  for (const point of pointsInOrder(curve)) {
    const [failure] = point.failures
    if (!failure && isMeasured(point, metric)) continue
    const [name, subject] = failure ? failureWords(curve, failure) : []
    const [start, end] = failure
      ? [`${signOf(failure)} ${name}`, `: ${subject}`]
      : ['Not measured', '']
    const note = notes.get(start + end) ?? { start, end, values: [], isNew: false }
    const setting = settingWords(curve.parameter, point.value)
    note.values.push(isChoice ? `“${setting}”` : setting)
    note.isNew ||= !failure || !told.includes(point)
    notes.set(start + end, note)
  }
  return [...notes.values()]
    .filter(({ isNew }) => isNew)
    .map(({ start, end, values }) => {
      const isEverywhere = values.length > 1 && values.length === curve.points.size
      return `${start} ${isChoice ? 'with' : 'at'} ${isEverywhere ? 'every value tried' : joinWithAnd(values)}${end}`
    })
}
