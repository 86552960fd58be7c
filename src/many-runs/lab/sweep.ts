/** Parameter sweeps: one metric at each value of one parameter, over several seeds. */
import type { PointDetails } from '../../analysis/lesson/figure.ts'
import { COMMON_METRICS } from '../../scenario/document/common-metrics.ts'
import type { MetricSpec, Parameter, ScenarioDocument } from '../../scenario/document/document.ts'
import { type Values, valuesOf } from '../../scenario/document/parameters.ts'
import { either, Refusal } from '../../scenario/document/refusal.ts'
import { SWEEP_RUNS_MAX } from '../../scenario/document/validate/validate-sweeps.ts'
import type { Intervention, ParameterValue } from '../../simulation/trace/run-inputs.ts'
import {
  keyOf,
  plainRun,
  type RunConfig,
  type RunRequest,
  type RunResults,
  seedsUpTo,
  withSeeds,
} from './run-request.ts'
import { errorOf, type RunResult, signOfRun } from './run-result.ts'
import { type Spread, spreadOf } from './spread.ts'

export const SWEEP_LIMITS = { points: 200, seeds: 100, runs: SWEEP_RUNS_MAX } as const
/** Number of points when no values are given. */
const DEFAULT_POINTS = 10

export interface SweepOptions {
  readonly key: string
  /** `2..64/2`, `1,2,5`, `8,10`; empty: the whole range, or every choice. */
  readonly values: string
  readonly metric: string
  readonly seeds: number
  /** The seeds count up from this one, or from 1. */
  readonly firstSeed?: number
  readonly interventions?: readonly Intervention[]
  /** The fixed parameters. */
  readonly set: Values
  /** Whether the runs are checked even if the metric does not need it. */
  readonly checks?: boolean
}

/** The runs of one line: for each value a run, which is made with each seed. */
export interface SeriesPlan {
  readonly values: readonly ParameterValue[]
  readonly runs: readonly RunConfig[]
  readonly metric: MetricSpec
  readonly seeds: readonly number[]
  readonly checks: boolean
}

export interface SweepPlan extends SeriesPlan {
  readonly scenario: string
  readonly revision: number
  readonly parameter: Parameter
  readonly set: Values
}

export interface SweepPoint {
  readonly x: ParameterValue
  readonly run: RunConfig
  /** One per seed. */
  readonly results: readonly RunResult[]
  /** One value per seed; a metric may be text. */
  readonly values: readonly (number | string | null)[]
  readonly spread: Spread | null
  /** The error message of a failed run. */
  readonly sentence: string | null
}

/** The document's own first, then those of every run. */
export function metricsOf(document: ScenarioDocument): readonly MetricSpec[] {
  // Paired metrics run their second run automatically; metrics that need a sweep cannot be swept.
  const own = document.metrics.filter(({ kind, pair }) => kind === 'run' || pair)
  return [...own, ...COMMON_METRICS.filter(({ name }) => !own.some((each) => each.name === name))]
}

/** Throws a `Refusal` on bad input. */
export function planSweep(document: ScenarioDocument, asked: SweepOptions): SweepPlan {
  const parameter = document.switches.find(({ key }) => key === asked.key)
  if (!parameter) {
    const keys = document.switches.map(({ key }) => key)
    throw new Refusal('', `${document.id} has no parameter “${asked.key}”: ${either(keys)}.`)
  }
  const values = sweepValues(parameter, asked.values)
  const { seeds, firstSeed = 1, interventions = [] } = asked
  if (!Number.isSafeInteger(firstSeed) || firstSeed < 0)
    throw new Refusal('', 'The first seed must be a whole number, and at least 0.')
  if (!Number.isInteger(seeds) || seeds < 1 || seeds > SWEEP_LIMITS.seeds)
    throw new Refusal('', `Seeds must be a whole number from 1 to ${SWEEP_LIMITS.seeds}.`)
  if (values.length * seeds > SWEEP_LIMITS.runs)
    throw new Refusal(
      '',
      `This sweep has ${values.length * seeds} runs; at most ${SWEEP_LIMITS.runs} are run at once.`,
    )
  const set: Record<string, ParameterValue> = { ...valuesOf(document, asked.set) }
  return {
    scenario: document.id,
    revision: document.revision,
    parameter,
    values,
    metric: metricNamed(document, asked.metric),
    seeds: seedsUpTo(seeds).map((seed) => seed - 1 + firstSeed),
    checks: asked.checks === true || asked.metric === 'invariantViolations',
    set: plainRun(document, set).parameters,
    runs: values.map((value) => ({
      ...plainRun(document, { ...set, [asked.key]: value }),
      ...(interventions.length > 0 && { interventions }),
    })),
  }
}

function metricNamed(document: ScenarioDocument, name: string): MetricSpec {
  const metric = metricsOf(document).find((each) => each.name === name)
  if (metric) return metric
  const other = document.metrics.find((each) => each.name === name)
  const names = metricsOf(document).map((each) => each.name)
  throw new Refusal(
    '',
    other
      ? `${name} is not a metric of a single run, so it cannot be swept.`
      : `${document.id} has no metric “${name}”: ${either(names)}.`,
  )
}

/** Parses and validates a range or list of values. */
export function sweepValues(parameter: Parameter, written: string): readonly ParameterValue[] {
  const text = written.trim()
  if (parameter.kind === 'choice') {
    const all = parameter.values.map(({ value }) => value)
    if (text === '') return all
    return text.split(',').map((word) => {
      if (all.includes(word.trim())) return word.trim()
      throw new Refusal('', `${parameter.key} takes ${either(all)}, not “${short(word)}”.`)
    })
  }
  const values = text === '' ? wholeRange(parameter) : numbers(parameter, text)
  if (values.length > SWEEP_LIMITS.points)
    throw new Refusal(
      '',
      `A sweep has at most ${SWEEP_LIMITS.points} points; “${short(text)}” has more. Use a larger step.`,
    )
  for (const value of values) {
    const whole = Number.isInteger(parameter.step) && Number.isInteger(parameter.min)
    if (value < parameter.min || value > parameter.max || (whole && !Number.isInteger(value)))
      throw new Refusal(
        '',
        `${parameter.key} takes ${parameter.min} to ${parameter.max}${whole ? ' in whole numbers' : ''}, not ${value}.`,
      )
  }
  return values
}

const NUMBER = String.raw`-?\d{1,12}(?:\.\d{1,9})?`
const RANGE = new RegExp(`^(${NUMBER})\\.\\.(${NUMBER})(?:/(\\d{1,12}(?:\\.\\d{1,9})?))?$`)
const LIST = new RegExp(`^${NUMBER}(?:\\s*,\\s*${NUMBER})*$`)

function numbers(parameter: Parameter & { kind: 'number' }, text: string): readonly number[] {
  const range = RANGE.exec(text)
  if (range) {
    const [from, to] = [Number(range[1]), Number(range[2])]
    const step = range[3] === undefined ? parameter.step : Number(range[3])
    if (from > to || step <= 0)
      throw new Refusal('', `“${short(text)}” is not a range: from..to/step, from the lower end.`)
    return steps(from, to, step)
  }
  if (LIST.test(text)) return text.split(',').map(Number)
  throw new Refusal(
    '',
    `“${short(text)}” is not a range: write from..to/step, or values with commas.`,
  )
}

function steps(from: number, to: number, step: number): readonly number[] {
  // One more than the limit is enough to be refused.
  const count = Math.min(Math.floor((to - from) / step + 1e-9), SWEEP_LIMITS.points) + 1
  return Array.from({ length: count }, (_, i) => Number((from + i * step).toFixed(9)))
}

/** About ten values aligned to the parameter's step, including both ends. */
function wholeRange({ min, max, step }: Parameter & { kind: 'number' }): readonly number[] {
  const all = Math.floor((max - min) / step + 1e-9)
  const each = Math.max(1, Math.ceil(all / DEFAULT_POINTS))
  const values = steps(min, max, each * step)
  return values[values.length - 1] === max ? values : [...values, max]
}

const short = (text: string) => (text.length > 40 ? `${text.slice(0, 40)}…` : text)

export function sweepRequests(plan: SeriesPlan): readonly RunRequest[] {
  return plan.runs.flatMap((run) => pointRequests(plan, run))
}

/** One for each seed. */
function pointRequests({ checks, seeds }: SeriesPlan, run: RunConfig): readonly RunRequest[] {
  const requests = withSeeds(run, seeds)
  return checks ? requests.map((request) => ({ ...request, checks })) : requests
}

/** Omits points with pending runs. */
export function seriesOf(plan: SeriesPlan, results: RunResults): readonly SweepPoint[] {
  return plan.runs.flatMap((run, i) => {
    const all = pointRequests(plan, run).flatMap((request) => results.get(keyOf(request)) ?? [])
    if (all.length < plan.seeds.length) return []
    const values = all.map(({ metrics }) => metrics[plan.metric.name] ?? null)
    const numbersOnly = values.filter((value) => typeof value === 'number')
    return [
      {
        x: plan.values[i] as ParameterValue,
        run,
        results: all,
        values,
        spread: spreadOf(numbersOnly),
        sentence: all.map(errorOf).find((sentence) => sentence !== null) ?? null,
      },
    ]
  })
}

/**
 * How a point is marked, so that a mean of the few runs that succeeded does not look like a good result. The note
 * `8 of 10, ✕ 7` says that eight runs gave a result, and that seven failed.
 */
export function detailsOf({ spread, results, values }: SweepPoint): PointDetails {
  const all = results.length
  const measured = values.filter((value) => value !== null).length
  const signs = results.map(signOfRun)
  const failed = signs.filter((sign) => sign === '✕').length
  const counts = [measured < all && `${measured} of ${all}`, failed > 0 && `✕ ${failed}`]
  return {
    range: [spread?.min ?? 0, spread?.max ?? 0],
    hollow: spread !== null && spread.count < all,
    failed: failed > 0,
    warned: signs.includes('!'),
    missing: spread === null,
    note: all > 1 ? counts.filter(Boolean).join(', ') : '',
  }
}

/** A point opens a run that bears its mark, or else one that is part of its mean. */
export function linkedIndex({ results, values }: SweepPoint): number {
  const signs = results.map(signOfRun)
  const measured = values.findIndex((value) => value !== null)
  return [signs.indexOf('✕'), signs.indexOf('!'), measured].find((index) => index >= 0) ?? 0
}
