/** The curve under a parameter: the quantity that it shows, the values that it tries, and what each run contributes. */
import { isNotable } from '../../analysis/metrics-view.ts'
import { brief, significant, unitFor } from '../../analysis/wording/numbers.ts'
import type {
  Effect,
  MetricSpec,
  NumberParameter,
  Parameter,
  ScenarioDocument,
} from '../../scenario/document/document.ts'
import { withHorizonOf } from '../../scenario/document/horizon.ts'
import { namedMetrics } from '../../scenario/document/story/story-parameters.ts'
import { hasOtherUsers } from '../../simulation/trace/other-users.ts'
import type { ParameterValue, RunInputs } from '../../simulation/trace/run-inputs.ts'
import type { RunSummary } from '../../simulation/trace/setup.ts'
import { failedResult, type RunResult, resultOfRun } from './run-result.ts'
import { metricsOf } from './sweep.ts'

/** A point's run keeps no trace, but its checks must run. */
export const CURVE_LEVEL = 'summaries'

const INTERVALS = 6

export interface CurvePoint extends RunResult {
  readonly value: ParameterValue
}

/** Results that agree in this many digits differ only by the rounding errors of their sums. */
export const MOST_DIGITS = 12

export const numberWords = (value: number, unit: string, digits: number): string =>
  `${significant(value, digits)} ${unitFor(value, unit)}`.trim()

export const settingWords = (parameter: Parameter, value: ParameterValue): string =>
  parameter.kind === 'number'
    ? numberWords(Number(value), parameter.unit, MOST_DIGITS)
    : (parameter.values.find((each) => each.value === value)?.label ?? String(value))

export const metricsNamedBy = ({ when }: Effect): string[] =>
  when.flatMap((each) => ('metric' in each ? each.metric : []))

/** Whether a metric differs notably among the points that have it. */
export function moves({ name }: MetricSpec, points: readonly CurvePoint[]): boolean {
  const results = points.flatMap(({ metrics }) => metrics[name] ?? [])
  if (new Set(results).size < 2) return false
  const numbers = results.filter((each) => typeof each === 'number')
  return numbers.length < results.length || isNotable(Math.min(...numbers), Math.max(...numbers))
}

/**
 * The first metric that the parameter's effects name, or else the scenario's first. A parameter acts on different metrics
 * in different steps, so one that moves among the points comes before one that does not.
 */
export function quantityOf(
  document: ScenarioDocument,
  key: string,
  points: readonly CurvePoint[] = [],
): MetricSpec {
  const measured = metricsOf(document).filter(({ kind }) => kind === 'run')
  const named = namedMetrics(document, key).flatMap((name) =>
    measured.filter((each) => each.name === name),
  )
  const candidates = named.length > 0 ? named : document.metrics
  return (candidates.find((each) => moves(each, points)) ?? named[0] ?? measured[0]) as MetricSpec
}

/** The values lie closer together at the low end, where most quantities change fastest. */
function sliderValues({ min, max, step }: NumberParameter): number[] {
  const steps = Math.floor((max - min) / step + 1e-9)
  // A slider with eight positions gets them all, and not all but one.
  const intervals = steps <= INTERVALS + 1 ? steps : INTERVALS
  return Array.from({ length: intervals + 1 }, (_, i) => {
    const position = i && Math.max(i, Math.round((steps * i * i) / (intervals * intervals)))
    const value = Number((min + position * step).toFixed(9))
    const round = Number(value.toPrecision(2))
    const isNear = i > 0 && i < intervals && Math.abs(round - value) < (max - min) / 100
    return isNear && Number.isInteger((round - min) / step) ? round : value
  })
}

/** Every value of a choice, or about seven positions of a slider, with both of its ends. */
export function curveValues(parameter: Parameter): readonly ParameterValue[] {
  return parameter.kind === 'choice'
    ? parameter.values.map(({ value }) => value)
    : sliderValues(parameter)
}

/** The present run, with its other values, its faults and its seed. Other users work briefly and alone, or each point would take many seconds. */
export function pointInputs(inputs: RunInputs, key: string, value: ParameterValue): RunInputs {
  const parameters = { ...inputs.parameters, [key]: value }
  if (!hasOtherUsers(inputs.parameters)) return { ...inputs, parameters }
  return {
    ...withHorizonOf(inputs, undefined),
    parameters: { ...parameters, otherUsers: 'brief', tour: 'off' },
    interventions: [],
  }
}

export const failedPoint = (
  value: ParameterValue,
  kind: 'refused' | 'unfinished',
  sentence: string,
): CurvePoint => ({ value, ...failedResult(kind, sentence) })

export const pointOf = (value: ParameterValue, summary: RunSummary): CurvePoint => ({
  value,
  ...resultOfRun(summary),
})

/**
 * The position halfway across the first gap in which a flat stretch ends or begins. A straight line there would
 * put a threshold at the wrong value.
 */
export function valueAtBend(
  { min, step }: NumberParameter,
  { name }: MetricSpec,
  points: readonly CurvePoint[],
): number | undefined {
  const sorted = points.toSorted((a, b) => Number(a.value) - Number(b.value))
  const results = sorted
    .map(({ metrics }) => metrics[name] ?? null)
    .map((result) => (typeof result === 'number' ? brief(result) : result))
  const isFlatAfter = (i: number): boolean => results[i] === results[i + 1]
  for (let i = 0; i + 1 < sorted.length; i++) {
    if (isFlatAfter(i) || !(isFlatAfter(i - 1) || isFlatAfter(i + 1))) continue
    const [low, high] = [Number(sorted[i]?.value), Number(sorted[i + 1]?.value)]
    const middle = Number((min + Math.round(((low + high) / 2 - min) / step) * step).toFixed(9))
    if (middle > low && middle < high) return middle
  }
  return undefined
}
