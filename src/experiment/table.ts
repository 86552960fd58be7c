/** The figures under a headline: the metrics that a value moves, a delay, or the results of the user's calls. */
import { metricRows } from '../analysis/metrics-view.ts'
import { brief, length, moment } from '../analysis/wording/numbers.ts'
import type { RunSummary } from '../trace/setup.ts'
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

/** A shift of a few percent is mostly chance, and would pass for the value's effect. */
export const isNotable = (before: number, after: number): boolean =>
  Math.abs(after - before) > 0.05 * Math.abs(before)

/** The scenario's own metrics that differ notably, the main one first. */
export function metricChanges({ document, run, baseline }: Experiment): ComparisonRow[] {
  if (!baseline) return []
  const named = document.metrics
  return metricRows(rounded(baseline.summary.metrics), named, rounded(run.summary.metrics))
    .filter(({ name }) => named.length === 0 || named.some((each) => each.name === name))
    .filter(({ name }) => {
      const [before, after] = [baseline, run].map(({ summary }) => summary.metrics[name])
      return typeof before !== 'number' || typeof after !== 'number' || isNotable(before, after)
    })
    .filter(({ value, other }) => Math.max(value.length, other?.length ?? 0) <= LONGEST_VALUE)
    .map(({ name, label, value, other }) => ({
      metric: name,
      label,
      before: inWords(value),
      after: inWords(other ?? ''),
    }))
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
