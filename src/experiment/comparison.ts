/** How a run and its baseline end. */
import type { Tone } from '../analysis/lesson/figure.ts'
import type { LessonNode, Status } from '../analysis/lesson/model.ts'
import { latest } from '../analysis/lesson/sorted.ts'
import { metricRows } from '../analysis/metrics-view.ts'
import { brief } from '../analysis/numbers.ts'
import type { ScenarioDocument } from '../document/document.ts'
import type { RecordIndex } from '../trace/record.ts'
import type { RunSummary } from '../trace/setup.ts'
import type { ComparisonRow, ExplainedRun } from './explanation.ts'
import { namesOf } from './sentences.ts'

const MOST_ROWS = 3
const LONGEST_VALUE = 20
/** A smaller change is noise beside the result. */
export const LEAST_CHANGE = 0.02
/** In a run that is cut off, a status that changed after this share of its time is an accident of the cut. */
const SETTLED = 0.7

/** Machines that end in one state, and in another in the baseline. */
export interface Ending {
  readonly nodes: readonly LessonNode[]
  readonly before: string
  readonly after: string
  readonly tone: Tone
  /** When the last of them reaches it. */
  readonly at: RecordIndex
}

function finalStatus(
  { model: { trace }, summary }: ExplainedRun,
  node: LessonNode | undefined,
): Status | undefined {
  const status = node && latest(node.statuses, trace.length)
  if (!status?.text) return undefined
  const isSettled =
    summary.endReason === 'quiescent' || trace.time(status.at) <= SETTLED * summary.simulatedNs
  return isSettled ? status : undefined
}

/** Crashed machines are left out, because that is the change and not its result. */
export function endingsOf(run: ExplainedRun, baseline: ExplainedRun | null | undefined): Ending[] {
  const endings = new Map<string, Ending>()
  for (const node of baseline ? run.model.cards : []) {
    const twin = baseline?.model.cards.find(({ id }) => id === node.id)
    const [before, after] = [baseline && finalStatus(baseline, twin), finalStatus(run, node)]
    if (!before || !after || before.text === after.text) continue
    if (after.text === 'crashed' || after.text === 'restarted') continue
    const key = `${before.text}\n${after.text}`
    const known = endings.get(key)
    endings.set(key, {
      nodes: [...(known?.nodes ?? []), node],
      before: before.text,
      after: after.text,
      tone: after.tone,
      at: Math.max(known?.at ?? 0, after.at),
    })
  }
  return [...endings.values()]
}

const rounded = (metrics: RunSummary['metrics']): RunSummary['metrics'] =>
  Object.fromEntries(
    Object.entries(metrics).map(([name, value]) => [
      name,
      typeof value === 'number' && !Number.isInteger(value) ? brief(value) : value,
    ]),
  )

/** A metric may name a state as `maybe-executed`. */
const inWords = (value: string): string =>
  /^[a-z-]+$/.test(value) ? value.replaceAll('-', ' ') : value

/** The scenario's own metrics, those that differ first. */
export function metricChanges(
  { metrics: named }: ScenarioDocument,
  run: ExplainedRun,
  baseline: ExplainedRun,
): ComparisonRow[] {
  return metricRows(rounded(baseline.summary.metrics), named, rounded(run.summary.metrics))
    .filter(({ name }) => named.length === 0 || named.some((each) => each.name === name))
    .filter(({ value, other }) => Math.max(value.length, other?.length ?? 0) <= LONGEST_VALUE)
    .sort((a, b) => Number(b.differs) - Number(a.differs))
    .map(({ label, value, other }) => ({
      label,
      before: inWords(value),
      after: inWords(other ?? ''),
    }))
}

/** As a share of the value before. A change that is not one of amount counts as a whole. */
export function changeOf({ before, after }: ComparisonRow): number {
  if (before === after) return 0
  const [from, to] = [before, after].map((value) =>
    Number.parseFloat(value.replaceAll(',', '')),
  ) as [number, number]
  return Math.abs((to - from) / from) || 1
}

export function comparisonOf(
  document: ScenarioDocument,
  run: ExplainedRun,
  baseline: ExplainedRun | null | undefined,
): ComparisonRow[] {
  if (!baseline) return []
  const metrics = metricChanges(document, run, baseline).filter(
    (row) => changeOf(row) >= LEAST_CHANGE,
  )
  // Work that never ends leaves many results without a value, and one row says so.
  const [unmeasured] = metrics.filter(({ after }) => after === 'none')
  const differing = [
    ...metrics.filter(({ after }) => after !== 'none'),
    ...(unmeasured ? [unmeasured] : []),
  ]
  const endings = endingsOf(run, baseline)
    .slice(0, Math.max(1, MOST_ROWS - differing.length))
    .map(({ nodes, before, after }) => ({ label: namesOf(nodes), before, after }))
  return [...endings, ...differing].slice(0, MOST_ROWS)
}
