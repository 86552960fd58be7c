/** The crash-point enumerator: one run without the crash point says where one can matter, then a run for each of them. */

import {
  basesOf,
  crashPointInputs,
  crashPointPlan,
  type Instant,
  withoutCrashPoint,
} from '../../scenario/document/binding/crash-points.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { runScenario } from '../../scenario/runner/run.ts'
import { BadInput } from '../../simulation/engine/assert.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import { errorOf, resultOfRun } from '../lab/run-result.ts'
import {
  type CrashPointOutcome,
  type CrashPointRow,
  crashPointInstants,
  crashPointOf,
  type Enumeration,
} from './results/crash-points.ts'

/** A run of a scenario that is worth cutting everywhere is a short one; one that does not end is no outcome. */
export const EVENTS_MAX = 2_000_000

/** The instants of a run at which a fault of `target` can matter. */
export function crashPoints(
  document: ScenarioDocument,
  inputs: RunInputs,
  target: string,
): readonly Instant[] {
  const { touches = [] } = runScenario(document, inputs, {
    level: 'nothing',
    checks: false,
    derived: false,
    limits: { eventsMax: EVENTS_MAX },
    touched: target,
  })
  return crashPointInstants(touches)
}

/** `keep`: a crash point that the inputs hold already stays, and every second one is tried. */
export function enumerate(
  document: ScenarioDocument,
  inputs: RunInputs,
  keep: boolean,
): Enumeration {
  const plan = crashPointPlan(document, inputs.parameters)
  if (!plan) throw new BadInput(`The scenario “${document.id}” declares no crash points.`)
  const rows: CrashPointRow[] = []
  let first = 0
  for (const base of basesOf(withoutCrashPoint(inputs, plan, keep), plan)) {
    const { fromNs, untilNs } = plan
    const last = untilNs ?? Number.POSITIVE_INFINITY
    const instants = crashPoints(document, base, plan.target).filter(
      ({ time }) => time >= fromNs && time <= last,
    )
    rows.push({ base, first, instants })
    first += instants.length
  }
  return { plan, rows, count: first }
}

export function crashPointAt(
  document: ScenarioDocument,
  found: Enumeration,
  index: number,
): CrashPointOutcome {
  const { plan } = found
  const { row, instant } = crashPointOf(found, index)
  const summary = runScenario(document, crashPointInputs(row.base, plan, instant), {
    level: 'nothing',
    checks: true,
    derived: false,
    limits: { eventsMax: EVENTS_MAX },
  })
  const broken = [...new Set(summary.violations.map(({ check }) => check))].sort()
  const sentence = errorOf(resultOfRun(summary))
  if (sentence !== null) return { index, state: null, broken, sentence }
  const limits = summary.limits && {
    limits: [...new Set(summary.limits.map(({ limit }) => limit))].sort(),
  }
  return { index, state: summary.metrics[plan.outcome] ?? null, broken, ...limits }
}

/** `alive` is told after each, for whoever waits. */
export function tryCrashPoints(
  document: ScenarioDocument,
  found: Enumeration,
  alive: () => void = () => {},
): CrashPointOutcome[] {
  return Array.from({ length: found.count }, (_, index) => {
    alive()
    return crashPointAt(document, found, index)
  })
}
