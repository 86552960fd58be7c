/** The figures under a headline: the metrics that a value moves, a delay, or the results of the user's calls. */
import { isNotable, metricRows } from '../analysis/metrics-view.ts'
import { brief, length, moment } from '../analysis/wording/numbers.ts'
import type { Parameter } from '../scenario/document/document.ts'
import { valuesOf } from '../scenario/document/parameters.ts'
import { namedMetrics } from '../scenario/document/story/story-parameters.ts'
import type { RunSummary } from '../simulation/trace/setup.ts'
import type { ComparisonRow, Experiment } from './explanation.ts'
import {
  delayOf,
  durationOf,
  eitherOf,
  operationName,
  type Pair,
  type TimedOperation,
} from './operations.ts'

const MOST_ROWS = 3
/** A longer value is a list or a sentence, and does not fit in a cell. */
const LONGEST_VALUE = 20

const rounded = (metrics: RunSummary['metrics']): RunSummary['metrics'] =>
  Object.fromEntries(
    Object.entries(metrics).map(([name, value]) => [
      name,
      typeof value === 'number' && !Number.isInteger(value) ? brief(value) : value,
    ]),
  )

/** Turns a metric's value such as `maybe-executed` into words. */
export const inWords = (value: string): string =>
  /^[a-z-]+$/.test(value) ? value.replaceAll('-', ' ') : value

/** The scenario's own metrics in both runs. */
function comparedMetrics({ document, run, baseline }: Experiment): ComparisonRow[] {
  if (!baseline) return []
  const named = document.metrics
  return metricRows(rounded(baseline.summary.metrics), named, rounded(run.summary.metrics))
    .filter(({ name }) => named.length === 0 || named.some((each) => each.name === name))
    .filter(({ value, other }) => Math.max(value.length, other?.length ?? 0) <= LONGEST_VALUE)
    .map(({ name, label, value, other }) => ({
      metric: name,
      label,
      before: inWords(value),
      after: inWords(other ?? ''),
    }))
}

export function changedParameters({ document, run, baseline }: Experiment): Parameter[] {
  if (!baseline) return []
  const [before, after] = [baseline, run].map(({ inputs }) => valuesOf(document, inputs.parameters))
  return document.switches.filter(({ key }) => before?.[key] !== after?.[key])
}

/** The numbers that the effects of the one changed parameter name. Its card shows one of them. */
export function quantityRows(experiment: Experiment): ComparisonRow[] {
  const [parameter, another] = changedParameters(experiment)
  if (!parameter || another) return []
  const rows = comparedMetrics(experiment)
  return namedMetrics(experiment.document, parameter.key)
    .filter((name) => typeof experiment.run.summary.metrics[name] === 'number')
    .flatMap((name) => rows.filter(({ metric }) => metric === name))
}

/** The metrics that differ notably: the parameter's quantities, and then the others in the scenario's order. */
export function metricChanges(experiment: Experiment): ComparisonRow[] {
  const { run, baseline } = experiment
  const quantities = quantityRows(experiment)
  const others = comparedMetrics(experiment).filter(
    ({ metric }) => !quantities.some((each) => each.metric === metric),
  )
  return [...quantities, ...others]
    .filter(({ metric = '' }) => {
      const [before, after] = [baseline, run].map((each) => each?.summary.metrics[metric])
      return typeof before !== 'number' || typeof after !== 'number' || isNotable(before, after)
    })
    .filter(({ before, after }) => before !== after)
    .slice(0, MOST_ROWS)
}

const durationCell = (ns: number): string => length(Number(ns.toPrecision(3)))

export function delayRow(pair: Pair): ComparisonRow {
  const operation = eitherOf(pair)
  const duration = durationOf(operation)
  return {
    label: operationName(operation),
    before: durationCell(duration - delayOf(pair)),
    after: durationCell(duration),
    operation: operation.index,
  }
}

function fateCell({ state, result, isWrong, harm = 'wrong', revision }: TimedOperation): string {
  if (revision) return revision.words
  if (state === 'waiting') return result ? `waits for ${result}` : 'waits'
  return isWrong ? `${result} (${harm})` : result || state
}

/** The rows are in the order of asking. If calls with one result end in another order, each gives its time. */
export function resultRows(asked: readonly TimedOperation[]): ComparisonRow[] {
  const needsTime = ({ result }: TimedOperation): boolean =>
    asked
      .filter((each) => each.state === 'done' && each.result === result)
      .some(({ endNs }, i, alike) => endNs < (alike[i - 1]?.endNs ?? 0))
  return asked.map((each, i) => ({
    label: `${i + 1}. ${each.machine}: ${each.label}`,
    before: '',
    after:
      each.state === 'done' && needsTime(each)
        ? `${fateCell(each)}, at ${moment(each.endNs)}`
        : fateCell(each),
    operation: each.index,
  }))
}
