/** `sim lab` and `sim sweep`: the lab's table and its sweeps without the page. */

import { count } from '../analysis/wording/numbers.ts'
import { sweepChart } from '../many-runs/lab/chart.ts'
import { chartCsv, plotCsv } from '../many-runs/lab/chart-csv.ts'
import { runsOf } from '../many-runs/lab/measure.ts'
import { type PlotPlan, planPlot, plotRequests, plotSeries } from '../many-runs/lab/plot-plan.ts'
import { type LabRow, rowRequests } from '../many-runs/lab/row.ts'
import { labRows } from '../many-runs/lab/rows.ts'
import { keyOf, type RunRequest, type RunResults } from '../many-runs/lab/run-request.ts'
import { runRequest, runRequests } from '../many-runs/lab/run-requests.ts'
import { failedResult, type RunResult } from '../many-runs/lab/run-result.ts'
import { planSweep, type SweepPoint, seriesOf, sweepRequests } from '../many-runs/lab/sweep.ts'
import { tableRow } from '../many-runs/lab/table.ts'
import { tableCsv } from '../many-runs/lab/table-csv.ts'
import type { ScenarioDocument } from '../scenario/document/document.ts'
import { valuesOf } from '../scenario/document/parameters.ts'
import { library, libraryDocument, measured } from '../scenario/registry/catalogue.ts'
import { BadInput } from '../simulation/engine/assert.ts'
import type { ParameterValue } from '../simulation/trace/run-inputs.ts'
import { parseArguments, wholeNumber } from './arguments.ts'
import { loadFile } from './files.ts'
import { progressReporter } from './progress.ts'
import { setParameter } from './selection.ts'
import { TextFile } from './text-file.ts'
import { LAB_USAGE, SWEEP_USAGE } from './usage.ts'

export interface Printed {
  readonly text: string
  readonly status: 0 | 1 | 2
}

const DEFAULT_SEEDS = 5
const FORMAT_OPTIONS = { json: { type: 'boolean' }, csv: { type: 'boolean' } } as const
const SWEEP_OPTIONS = {
  ...FORMAT_OPTIONS,
  file: { type: 'string', multiple: true },
  set: { type: 'string', multiple: true },
  switch: { type: 'string' },
  metric: { type: 'string' },
  plot: { type: 'string' },
  seeds: { type: 'string' },
} as const

const json = (value: unknown) => `${JSON.stringify(value)}\n`

/** Exits with 1 if an enforced tolerance is missed. Naming scenarios limits it to their rows. */
export function lab(argv: readonly string[]): Printed {
  const { values, positionals: named } = parseArguments(argv, FORMAT_OPTIONS, LAB_USAGE)
  const all = labRows([...library, ...measured])
  const scenariosOf = ({ measure }: LabRow) => runsOf(measure).map(({ scenario }) => scenario)
  for (const word of named) {
    if (!all.some((row) => scenariosOf(row).includes(word)))
      throw new BadInput(`The lab has no figures for scenario “${word}”. Usage: ${LAB_USAGE}`)
  }
  const rows = all.filter(
    (row) => named.length === 0 || scenariosOf(row).some((each) => named.includes(each)),
  )
  const results = runRequests(rows.flatMap(rowRequests), libraryDocument)
  const table = rows.map((row) => tableRow(row, results))
  return {
    text: values.csv ? tableCsv(table) : json({ rows: table }),
    status: table.some(({ verdict }) => verdict === 'outside') ? 1 : 0,
  }
}

interface SweepArguments {
  scenario: ScenarioDocument | null
  /** The scenario's lines, which are resolved for each run. */
  text: TextFile | undefined
  key: string | null
  values: string
  metric: string | null
  plot: string | null
  seeds: number | null
  readonly set: Record<string, ParameterValue>
  csv: boolean
}

export async function sweep(argv: readonly string[]): Promise<Printed> {
  const words = parseSweepArguments(argv)
  const { scenario, key, metric, text: file } = words
  if (file && words.plot !== null)
    throw new BadInput(
      'A plot measures the lesson’s own work. For a scenario’s text, give --switch and --metric.',
    )
  if (scenario && words.plot !== null) return namedSweep(scenario, words.plot, words)
  if (!scenario || key === null || metric === null) throw new BadInput(`Usage: ${SWEEP_USAGE}`)
  const { values, seeds } = { ...words, seeds: words.seeds ?? DEFAULT_SEEDS }
  const own = await file?.resolved({ values: { parameters: words.set }, compares: false })
  const set = own?.main.inputs.parameters ?? words.set
  const plan = planSweep(scenario, { key, values, metric, seeds, set })
  const requests = sweepRequests(plan)
  const results = file ? await sweepText(file, requests) : runSweep(scenario, requests)
  if (words.csv) return { text: chartCsv(sweepChart(scenario, plan), results), status: 0 }
  const text = json({
    scenario: plan.scenario,
    revision: plan.revision,
    switch: plan.parameter.key,
    unit: plan.parameter.kind === 'number' ? plan.parameter.unit : null,
    metric: plan.metric.name,
    seeds: plan.seeds,
    set: plan.set,
    points: seriesOf(plan, results).map(pointOf),
  })
  return { text, status: 0 }
}

function runSweep(scenario: ScenarioDocument, requests: readonly RunRequest[]): RunResults {
  const report = progressReporter()
  return runRequests(
    requests,
    () => scenario,
    (done, all) => report(`Finished ${done} of ${count(all, 'run')}`),
  )
}

async function sweepText(file: TextFile, requests: readonly RunRequest[]): Promise<RunResults> {
  const report = progressReporter()
  const results = new Map<string, RunResult>()
  for (const [done, request] of requests.entries()) {
    report(`Finished ${done} of ${count(requests.length, 'run')}`)
    const values = { seed: request.seed, parameters: valuesOf(file.document, request.parameters) }
    const resolution = await file.resolution({ values, compares: false })
    const result = resolution.ok
      ? runRequest(request, file.document, resolution.resolved.main.inputs)
      : failedResult('refused', resolution.problems[0]?.sentence ?? '')
    results.set(keyOf(request), result)
  }
  return results
}

function pointOf({ x, spread, values, sentence }: SweepPoint): object {
  const none = { mean: null, sd: null, min: null, max: null, count: 0 }
  return { value: x, ...(spread ?? none), values, sentence }
}

/** A plot defined by the scenario. */
function namedSweep(scenario: ScenarioDocument, name: string, words: SweepArguments): Printed {
  if (words.key !== null || words.metric !== null || Object.keys(words.set).length > 0)
    throw new BadInput('A plot has its own parameters and metrics: give --plot and --seeds alone.')
  const plan = planPlot(scenario, name, words.seeds ?? undefined)
  const results = runSweep(scenario, plotRequests(plan))
  if (words.csv) return { text: plotCsv(scenario, plan, results), status: 0 }
  return { text: json(plotJson(plan, results)), status: 0 }
}

function plotJson(plan: PlotPlan, results: RunResults): object {
  const { scenario, revision, id, title, parameter, axes, metrics, seeds, set, lines } = plan
  return {
    scenario,
    revision,
    plot: id,
    title,
    switch: parameter.key,
    unit: parameter.kind === 'number' ? parameter.unit : null,
    metrics: metrics.map(({ name }) => name),
    seeds,
    set,
    lines: lines.map((line) => ({
      name: line.name,
      set: Object.fromEntries(axes.map(({ key }, i) => [key, line.at[i]])),
      points: Object.fromEntries(
        metrics.map(({ name }, i) => [name, plotSeries(line, i, results).map(pointOf)]),
      ),
    })),
  }
}

function parseSweepArguments(argv: readonly string[]): SweepArguments {
  const { values, positionals } = parseArguments(argv, SWEEP_OPTIONS, SWEEP_USAGE)
  const files = (values.file ?? []).map((file) => loadFile(file))
  const [scenario = null, second] = [
    ...positionals.map(scenarioNamed),
    ...files.map((each) => (each instanceof TextFile ? each.document : each)),
  ]
  if (second) throw new BadInput(`One scenario at a time: ${scenario?.id} or ${second.id}.`)
  const [key = null, ...range] = values.switch?.split('=').map((part) => part.trim()) ?? []
  const fixed: Record<string, ParameterValue> = {}
  for (const assignment of values.set ?? []) setParameter(fixed, assignment, scenario)
  return {
    scenario,
    text: files.find((each) => each instanceof TextFile),
    key,
    values: range.join('='),
    metric: values.metric ?? null,
    plot: values.plot ?? null,
    seeds: values.seeds === undefined ? null : wholeNumber('--seeds', values.seeds),
    set: fixed,
    csv: values.csv ?? false,
  }
}

function scenarioNamed(id: string): ScenarioDocument {
  const found = libraryDocument(id)
  if (found) return found
  throw new BadInput(`There is no scenario “${id}”: ${library.map((each) => each.id).join(', ')}.`)
}
