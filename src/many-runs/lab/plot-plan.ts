/** A sweep defined by a scenario: metrics against one parameter, with a line per combination of others. */
import { unitOf } from '../../analysis/wording/numbers.ts'
import type {
  MetricSpec,
  Parameter,
  ScenarioDocument,
  SweepAxis,
  SweepBound,
  SweepSpec,
} from '../../scenario/document/document.ts'
import { valuesOf } from '../../scenario/document/parameters.ts'
import { either, Refusal } from '../../scenario/document/refusal.ts'
import type { ParameterValue } from '../../simulation/trace/run-inputs.ts'
import {
  distinct,
  keyOf,
  plainRun,
  type RunConfig,
  type RunRequest,
  type RunResults,
  withSeeds,
} from './run-request.ts'
import { planSweep, type SweepPlan, type SweepPoint, seriesOf, sweepRequests } from './sweep.ts'

/** A theoretical curve: `metric` at each swept value, or y = x without a metric. */
export interface PlotBound {
  readonly name: string
  readonly metric?: string
  /** A bound that sets the swept parameter has the same run everywhere, and so is flat. */
  readonly runs: readonly { readonly x: ParameterValue; readonly run: RunConfig }[]
}

export interface PlotLinePlan {
  /** For example `8 buffers, with jitter`; the plot's title if there is one line. */
  readonly name: string
  /** This line's value on each of the plan's axes. */
  readonly at: readonly ParameterValue[]
  /** One per metric; they share their runs. */
  readonly sweeps: readonly SweepPlan[]
}

export interface PlotPlan {
  readonly scenario: string
  readonly revision: number
  readonly id: string
  readonly title: string
  readonly note: string
  readonly parameter: Parameter
  /** The parameters that vary between lines. */
  readonly axes: readonly Parameter[]
  readonly metrics: readonly MetricSpec[]
  readonly seeds: readonly number[]
  readonly set: SweepPlan['set']
  readonly lines: readonly PlotLinePlan[]
  /** Bounds apply to the first metric. */
  readonly bounds: readonly PlotBound[]
}

/** Throws a `Refusal` on bad input. `seeds` overrides the document's count. */
export function planPlot(
  document: ScenarioDocument,
  id: string,
  seeds?: number,
  checks = false,
): PlotPlan {
  const sweeps = document.sweeps ?? []
  const part = sweeps.find((each) => each.id === id)
  if (!part) {
    const names = sweeps.map((each) => each.id)
    throw new Refusal(
      '',
      names.length === 0
        ? `${document.id} has no plot of its own.`
        : `${document.id} has no plot “${id}”: ${either(names)}.`,
    )
  }
  const axes = (part.lines ?? []).map((axis) => ({ axis, its: parameterOf(document, axis.switch) }))
  const lines = combinations(part.lines ?? []).map((places): PlotLinePlan => {
    const at = axes.map(({ axis }, i) => axis.values[places[i] as number] as ParameterValue)
    const set = Object.fromEntries(axes.map(({ its }, i) => [its.key, at[i] as ParameterValue]))
    const sweepsOf = part.metrics.map((metric) =>
      planSweep(document, {
        key: part.x.switch,
        values: part.x.values.join(),
        metric,
        seeds: seeds ?? part.seeds,
        set: { ...part.set, ...set },
        checks,
      }),
    )
    const name = axes
      .map(({ axis, its }, i) => valueName(axis, its, places[i] as number))
      .join(', ')
    return { name: name === '' ? part.title : name, at, sweeps: sweepsOf }
  })
  const first = (lines[0] as PlotLinePlan).sweeps
  const one = first[0] as SweepPlan
  return {
    scenario: document.id,
    revision: document.revision,
    id,
    title: part.title,
    note: part.note ?? '',
    parameter: one.parameter,
    axes: axes.map(({ its }) => its),
    metrics: first.map(({ metric }) => metric),
    seeds: one.seeds,
    set: part.set ?? {},
    lines,
    bounds: (part.bounds ?? []).map((bound) => boundOf(document, part, bound)),
  }
}

function boundOf(
  document: ScenarioDocument,
  part: SweepSpec,
  { name, metric, set }: SweepBound,
): PlotBound {
  if (metric === undefined) return { name, runs: [] }
  const runs = part.x.values.map((x) => ({
    x,
    run: plainRun(document, valuesOf(document, { ...part.set, [part.x.switch]: x, ...set })),
  }))
  return { name, metric, runs }
}

/** A point is missing while its run is pending. */
export function boundPoints(
  { metric, runs }: PlotBound,
  xs: readonly number[],
  seed: number,
  results: RunResults,
): readonly { readonly x: number; readonly y: number }[] {
  if (metric === undefined) return xs.map((x) => ({ x, y: x }))
  return xs.flatMap((x) => {
    const at = runs.find((each) => each.x === x)
    const result = at && results.get(keyOf({ ...at.run, seed }))
    const y = result?.metrics[metric]
    return typeof y === 'number' ? [{ x, y }] : []
  })
}

function parameterOf(document: ScenarioDocument, key: string): Parameter {
  const found = document.switches.find((each) => each.key === key)
  if (!found) throw new Refusal('', `${document.id} has no parameter “${key}”.`)
  return found
}

/** The last axis varies fastest. */
function combinations(axes: NonNullable<SweepSpec['lines']>): readonly (readonly number[])[] {
  return axes.reduce<readonly (readonly number[])[]>(
    (all, { values }) => all.flatMap((places) => values.map((_, i) => [...places, i])),
    [[]],
  )
}

function valueName(axis: SweepAxis, its: Parameter, place: number): string {
  const named = axis.names?.[place]
  if (named !== undefined) return named
  const value = axis.values[place] as ParameterValue
  if (its.kind === 'number') return `${its.label} ${value}${its.unit === '' ? '' : ` ${its.unit}`}`
  const word = its.values.find((each) => each.value === String(value))
  return `${its.label} ${word?.label ?? value}`
}

export function plotRequests({ lines, bounds, seeds }: PlotPlan): readonly RunRequest[] {
  const ofBounds = bounds.flatMap(({ runs }) =>
    runs.flatMap(({ run }) => withSeeds(run, seeds.slice(0, 1))),
  )
  return distinct([...ofBounds, ...lines.flatMap(({ sweeps }) => sweeps.flatMap(sweepRequests))])
}

/** The completed points of one line for one metric. */
export function plotSeries(
  line: PlotLinePlan,
  metric: number,
  results: RunResults,
): readonly SweepPoint[] {
  return seriesOf(line.sweeps[metric] as SweepPlan, results)
}

export function unitOfMetric({ unit, name }: MetricSpec): string {
  return unit ?? unitOf(name)
}
