/** The curve under a parameter: the quantity that it shows, the values that it tries, and what each run contributes. */
import type {
  Effect,
  MetricSpec,
  NumberParameter,
  Parameter,
  ScenarioDocument,
} from '../document/document.ts'
import type { ParameterValue, RunInputs } from '../trace/run-inputs.ts'
import type { RunSummary } from '../trace/setup.ts'
import type { Metrics } from './run-request.ts'
import { metricsOf } from './sweep.ts'

/** A point's run keeps no trace, but its checks must run. */
export const CURVE_LEVEL = 'summaries'

const INTERVALS = 6

export interface Failure {
  readonly kind: 'refused' | 'unfinished' | 'violation' | 'assumption failed'
  readonly sentence: string
  readonly check?: string
}

export interface CurvePoint {
  readonly value: ParameterValue
  /** Empty if the run was refused or did not finish. */
  readonly metrics: Metrics
  readonly failures: readonly Failure[]
}

export const metricsNamedBy = ({ when }: Effect): string[] =>
  when.flatMap((each) => ('metric' in each ? each.metric : []))

/** The first metric that the parameter's effects name, or else the scenario's first. */
export function quantityOf(document: ScenarioDocument, key: string): MetricSpec {
  const measured = metricsOf(document).filter(({ kind }) => kind === 'run')
  const named = (document.effects ?? [])
    .filter((effect) => effect.switch === key)
    .flatMap(metricsNamedBy)
    .flatMap((name) => measured.filter((each) => each.name === name))
  return (named[0] ?? measured[0]) as MetricSpec
}

/** The values lie closer together at the low end, where most quantities change fastest. */
function sliderValues({ min, max, step }: NumberParameter): number[] {
  const steps = Math.floor((max - min) / step + 1e-9)
  // A slider with eight positions gets them all, and not all but one.
  const intervals = steps <= INTERVALS + 1 ? steps : INTERVALS
  return Array.from({ length: intervals + 1 }, (_, i) => {
    const position = i && Math.max(i, Math.round((steps * i * i) / (intervals * intervals)))
    return Number((min + position * step).toFixed(9))
  })
}

/** Every value of a choice, or about seven positions of a slider, with both of its ends. */
export function curveValues(parameter: Parameter): readonly ParameterValue[] {
  return parameter.kind === 'choice'
    ? parameter.values.map(({ value }) => value)
    : sliderValues(parameter)
}

/** The present run, with its other values, its faults and its seed. */
export const pointInputs = (inputs: RunInputs, key: string, value: ParameterValue): RunInputs => ({
  ...inputs,
  parameters: { ...inputs.parameters, [key]: value },
})

export const failedPoint = (
  value: ParameterValue,
  kind: 'refused' | 'unfinished',
  sentence: string,
): CurvePoint => ({ value, metrics: {}, failures: [{ kind, sentence }] })

export function pointOf(value: ParameterValue, summary: RunSummary): CurvePoint {
  const { error, endReason, metrics, violations, limits = [] } = summary
  if (error) return failedPoint(value, 'unfinished', `Line ${error.line}: ${error.message}`)
  if (endReason !== 'quiescent' && endReason !== 'time')
    return failedPoint(value, 'unfinished', 'The simulator stopped this run before its end.')
  const failuresOf = (kind: Failure['kind'], reports: typeof violations): Failure[] =>
    reports.map(({ check, says }) => ({ kind, check, sentence: says }))
  const failures = [
    ...failuresOf('violation', violations),
    ...failuresOf('assumption failed', limits),
  ]
  return { value, metrics, failures }
}
