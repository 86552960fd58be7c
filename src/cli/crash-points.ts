/** `sim cuts`: the crash-point enumerator without the page. */

import { enumerate, tryCrashPoints } from '../many-runs/search/crash-points.ts'
import {
  type CrashPointOutcome,
  columnsOf,
  countsOf,
  crashPointOf,
  type Enumeration,
} from '../many-runs/search/results/crash-points.ts'
import { crashPointInputs } from '../scenario/document/binding/crash-points.ts'
import type { ScenarioDocument } from '../scenario/document/document.ts'
import { valuesOf } from '../scenario/document/parameters.ts'
import { formatIntervention, formatTime } from '../sharing/links/interventions.ts'
import type { RunInputs } from '../simulation/trace/run-inputs.ts'
import { NOT_EVALUABLE } from '../simulation/trace/script.ts'
import { parseArguments } from './arguments.ts'
import type { Printed } from './lab.ts'
import { SELECTION_OPTIONS, select } from './selection.ts'
import { CRASH_POINTS_USAGE } from './usage.ts'

interface Wanted {
  readonly keep: boolean
  readonly json: boolean
}

/** Status 1 when a crash point breaks a check. */
export function crashPoints(
  document: ScenarioDocument,
  inputs: RunInputs,
  wanted: Wanted,
): Printed {
  const found = enumerate(document, inputs, wanted.keep)
  const outcomes = tryCrashPoints(document, found)
  const text = wanted.json ? asJson(document, found, outcomes) : asTable(document, found, outcomes)
  const hasFailed = outcomes.some(
    ({ broken, limits }) => broken.length > 0 || limits?.includes(NOT_EVALUABLE),
  )
  return { text, status: hasFailed ? 1 : 0 }
}

const written = (found: Enumeration, index: number): readonly string[] => {
  const { row, instant } = crashPointOf(found, index)
  return crashPointInputs(row.base, found.plan, instant)
    .interventions.slice(row.base.interventions.length)
    .map(formatIntervention)
}
const timeOf = (found: Enumeration, index: number): number =>
  crashPointOf(found, index).instant.time
/** What the parameter stood at that is tried over. */
const tried = ({ plan, ...found }: Enumeration, index: number) =>
  plan.over
    ? crashPointOf({ plan, ...found }, index).row.base.parameters[plan.over.switch]
    : undefined

function asJson(
  document: ScenarioDocument,
  found: Enumeration,
  outcomes: readonly CrashPointOutcome[],
): string {
  const { plan } = found
  const { base } = found.rows[0] as Enumeration['rows'][number]
  const value = {
    scenario: document.id,
    revision: document.revision,
    seed: base.seed,
    parameters: valuesOf(document, base.parameters),
    interventions: base.interventions.map(formatIntervention),
    target: plan.target,
    action: plan.action,
    restartMs: plan.restartNs === null ? null : plan.restartNs / 1e6,
    outcome: plan.outcome,
    over: plan.over,
    counts: countsOf(outcomes),
    states: columnsOf(outcomes).map(({ state, crashPoints: its, broken, limited = 0 }) => ({
      state,
      cuts: its.length,
      firstNs: timeOf(found, its[0] as number),
      lastNs: timeOf(found, its[its.length - 1] as number),
      broken: Object.fromEntries(broken),
      assumptionFailed: limited,
    })),
    cuts: outcomes.map(({ index, state, broken, limits = [], sentence = null }) => ({
      at: written(found, index),
      timeNs: timeOf(found, index),
      ...(plan.over ? { [plan.over.switch]: tried(found, index) } : {}),
      state,
      broken,
      limits,
      sentence,
    })),
  }
  return `${JSON.stringify(value)}\n`
}

function asTable(
  document: ScenarioDocument,
  found: Enumeration,
  outcomes: readonly CrashPointOutcome[],
): string {
  const { plan } = found
  const label = document.metrics.find(({ name }) => name === plan.outcome)?.label ?? plan.outcome
  const columns = columnsOf(outcomes)
  const at = (index: number | undefined) => formatTime(timeOf(found, index ?? 0))
  const rows = columns.map(({ state, crashPoints: its, broken, limited = 0 }) => [
    String(state ?? 'none'),
    String(its.length),
    at(its[0]),
    at(its[its.length - 1]),
    [...broken]
      .map(([id, n]) => `${id} violated in ${n}`)
      .concat(limited > 0 ? [`assumption failed in ${limited}`] : [])
      .join(', ') || 'hold',
    [
      ...(plan.over ? [`--set ${plan.over.switch}=${tried(found, its[0] as number)}`] : []),
      ...written(found, its[0] as number).map((act) => `--at ${act}`),
    ].join(' '),
  ])
  const head = [label, 'cuts', 'first', 'last', 'checks', 'the first of them']
  const unended = outcomes.filter(({ sentence }) => sentence !== undefined).length
  const lines = [
    `${document.id}: ${plan.action} of ${plan.target} at ${found.count} instants${plan.over ? ` over ${plan.over.switch}` : ''}, ${columns.length} distinct states`,
    ...aligned([head, ...rows]),
    ...(unended > 0 ? [`${unended} runs did not finish.`] : []),
  ]
  return `${lines.join('\n')}\n`
}

function aligned(rows: readonly (readonly string[])[]): readonly string[] {
  const widths = (rows[0] ?? []).map((_, i) => Math.max(...rows.map((row) => row[i]?.length ?? 0)))
  return rows.map((row) =>
    row
      .map((word, i) => word.padEnd(widths[i] ?? 0))
      .join('  ')
      .trimEnd(),
  )
}

export async function everyCrashPoint(argv: readonly string[]): Promise<Printed> {
  const parsed = parseArguments(
    argv,
    { ...SELECTION_OPTIONS, keep: { type: 'boolean' } },
    CRASH_POINTS_USAGE,
  )
  const { document, inputs } = await select(parsed, CRASH_POINTS_USAGE)
  const { keep = false, json = false } = parsed.values
  return crashPoints(document, inputs, { keep, json })
}
