/** A run's metrics and reference values. Both can give away an answer, so they are hidden while a question is open. */

import type { ReactElement } from 'react'
import {
  countWords,
  type FigureRow,
  figureRows,
  metricRows,
} from '../../../analysis/metrics-view.ts'
import { length } from '../../../analysis/wording/numbers.ts'
import { CATEGORIES } from '../../../analysis/wording/provenance.ts'
import { NS_PER_MS } from '../../../base/time-units.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import type { ParameterValue } from '../../../simulation/trace/run-inputs.ts'
import { useApp } from '../../store/context.ts'
import { secondRunOf } from '../../store/pictures/step-focus.ts'
import { isAsking } from '../../store/story/questions.ts'
import { useComposedRuns } from './use-composed-runs.ts'

export function valuesNow(
  document: ScenarioDocument,
  changed: Readonly<Record<string, ParameterValue>> | undefined,
): Record<string, ParameterValue> {
  const values: Record<string, ParameterValue> = {}
  for (const { key, default: fallback } of document.switches)
    values[key] = changed?.[key] ?? fallback
  return values
}

/** The names of the two runs on screen, or none if there is only one. */
export function useRunNames(): string[] {
  const composed = useComposedRuns()
  if (useApp((s) => s.other !== null)) return ['Run 1', 'Run 2']
  // A step may also compare two parts of one run.
  return composed && composed[0]?.trace !== composed[1]?.trace
    ? composed.map(({ title }) => title)
    : []
}

/** The metrics that the scenario names. */
export function Measurements(): ReactElement | null {
  return useApp((s) => s.hiddenFrom !== null || isAsking(s)) ? null : <MetricTable />
}

export function Numbers(): ReactElement | null {
  const document = useApp((s) => s.document)
  const changed = useApp((s) => s.inputs?.parameters)
  const summary = useApp((s) => s.run?.summary)
  const veiled = useApp((s) => s.hiddenFrom !== null)
  if (!document) return null
  const metrics = veiled ? null : (summary?.metrics ?? null)
  const figures = figureRows(
    document.figures ?? [],
    metrics,
    valuesNow(document, changed),
    document.metrics,
    document.switches,
  )
  return (
    <details className="drawer">
      <summary>
        Reference values and metrics
        <small>{countWords(figures)}</small>
      </summary>
      {veiled ? (
        <p className="quiet">Hidden until you predict.</p>
      ) : (
        figures.map((row) => <Figure key={`${row.label} ${row.published} ${row.when}`} row={row} />)
      )}
      {veiled ? null : <MetricTable listsAll />}
    </details>
  )
}

function Figure({ row }: { readonly row: FigureRow }): ReactElement {
  const [first] = useRunNames()
  return (
    <div className="figure">
      <p>
        <b>{row.label}</b> <span className="num">{row.published}</span>
        {row.simulated === '' ? null : (
          <span className="num figure-run">
            {first ? `${first}:` : 'simulated'} {row.simulated}
            {row.difference === '' ? '' : `, ${row.difference}`}
          </span>
        )}
      </p>
      <p className="figure-source">
        <span className="confidence">
          <ConfidenceSign badge={row.provenance} />
          {row.provenance}
        </span>
        <span className="confidence">{CATEGORIES[row.category].label}</span>
        {row.when === '' ? null : <span>for {row.when}</span>}
      </p>
      <p className="figure-source">
        {row.source}.{row.note === '' ? null : <> {row.note}</>}
      </p>
    </div>
  )
}

export function ConfidenceSign({ badge }: { readonly badge: string }): ReactElement {
  return (
    <svg width="14" height="14" viewBox="0 0 14 14" aria-hidden="true" className="confidence-sign">
      <circle cx="7" cy="7" r="5.5" strokeDasharray={badge === 'published' ? undefined : '2 1.8'} />
      <path d="M7 0v4M7 10v4M0 7h4M10 7h4" />
    </svg>
  )
}

/** “None” would deny the events that a metric leaves out, such as the reads of an unfinished transfer. */
const UNMEASURED = 'not measured'
/** A protocol's abstract nodes have no cable and no processors. */
const OF_HARDWARE: readonly string[] = [
  'framesSent',
  'framesLost',
  'bytesOnWire',
  'collisions',
  'cpuBusyMs',
]

function MetricTable({ listsAll = false }: { readonly listsAll?: boolean }): ReactElement | null {
  const named = useApp((s) => s.document?.metrics) ?? []
  const metrics = useApp((s) => s.run?.summary?.metrics)
  const second = useApp((s) => secondRunOf(s)?.summary?.metrics)
  const names = useRunNames()
  const warmUpMs = useApp((s) => s.document?.warmUpMs)
  const isProtocol = useApp((s) => s.document?.protocol !== undefined)
  const isPair = names.length > 0
  const rows = metricRows(metrics ?? {}, named, second).filter(
    (row) =>
      (listsAll && !(isProtocol && OF_HARDWARE.includes(row.name))) ||
      named.some(({ name }) => name === row.name),
  )
  if (rows.length === 0) return null
  return (
    <table className="measures run-metrics">
      <caption>
        Final results
        {warmUpMs ? ', some measured only after a warm-up' : ''}
        {warmUpMs && typeof warmUpMs === 'number' ? ` of ${length(warmUpMs * NS_PER_MS)}` : ''}
      </caption>
      {isPair ? (
        <thead>
          <tr>
            {['Metric', ...names].map((name) => (
              <th key={name} scope="col">
                {name}
              </th>
            ))}
          </tr>
        </thead>
      ) : null}
      <tbody>
        {rows.map((row) => (
          <tr key={row.name}>
            <th scope="row">{row.label}</th>
            <td className="num">{metrics?.[row.name] === null ? UNMEASURED : row.value}</td>
            {isPair ? (
              <td className="num">{second?.[row.name] === null ? UNMEASURED : row.other}</td>
            ) : null}
          </tr>
        ))}
      </tbody>
    </table>
  )
}
