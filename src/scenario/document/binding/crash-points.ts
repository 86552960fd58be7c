/** The fault that a document tries at every instant, bound to its parameters. */

import type { ActionName } from '../../../simulation/trace/kinds.ts'
import type { ParameterValue, RunInputs } from '../../../simulation/trace/run-inputs.ts'
import type { CrashPointsSpec, Parameter, ScenarioDocument } from '../document.ts'
import { LIMITS } from '../limits.ts'
import { decideNumber, decideText, holds, type Values, valuesOf } from '../parameters.ts'

export interface CrashPointPlan {
  readonly target: string
  readonly action: ActionName
  /** The time in ns from the fault to the machine's restart; null for no restart. */
  readonly restartNs: number | null
  /** The first instant that is tried, ns. */
  readonly fromNs: number
  /** The last instant that is tried, ns; null: any. */
  readonly untilNs: number | null
  /** Name of the metric that tells the states apart. */
  readonly outcome: string
  readonly set: Readonly<Record<string, ParameterValue>>
  /** A parameter whose values are each tried in turn, or null. */
  readonly over: { readonly switch: string; readonly values: readonly ParameterValue[] } | null
}

/** Null where the document declares none. */
export function crashPointPlan(
  document: ScenarioDocument,
  parameters: Values = {},
): CrashPointPlan | null {
  const { cuts: crashPoints } = document
  if (!crashPoints) return null
  const set = crashPoints.set ?? {}
  const values = valuesOf(document, { ...parameters, ...set })
  return {
    target: decideText(crashPoints.target, values, 'cuts: target'),
    action: decideText(crashPoints.action, values, 'cuts: action') as ActionName,
    restartNs: nanos(crashPoints.restartMs, values, 'cuts: restartMs'),
    fromNs: nanos(crashPoints.fromMs, values, 'cuts: fromMs') ?? 0,
    untilNs: nanos(crashPoints.untilMs, values, 'cuts: untilMs'),
    outcome: crashPoints.outcome,
    set,
    over: overOf(document, crashPoints, values),
  }
}

/** The most values that such a parameter may have. */
export const OVER_MAX = 8

function overOf(
  { switches: parameters }: ScenarioDocument,
  { over }: CrashPointsSpec,
  values: Values,
): CrashPointPlan['over'] {
  const parameter = parameters.find(({ key }) => key === over?.switch)
  if (!over || !parameter || !(over.when ?? []).every((each) => holds(each, values))) return null
  return { switch: parameter.key, values: valuesToTry(parameter) }
}

export function valuesToTry(parameter: Parameter): readonly ParameterValue[] {
  if (parameter.kind === 'choice') return parameter.values.map(({ value }) => value)
  const count = Math.floor((parameter.max - parameter.min) / parameter.step) + 1
  return Array.from(
    { length: Math.min(count, OVER_MAX + 1) },
    (_, i) => parameter.min + i * parameter.step,
  )
}

function nanos(ms: CrashPointsSpec['restartMs'], values: Values, place: string): number | null {
  if (ms === undefined) return null
  const rule = { place, usual: 0, min: 0, max: LIMITS.milliseconds }
  return Math.round(decideNumber(ms, values, rule) * 1e6)
}

/** The base run. The user's faults on the same target are removed unless `keep` is set. */
export function withoutCrashPoint(
  inputs: RunInputs,
  plan: CrashPointPlan,
  keep: boolean,
): RunInputs {
  const parameters = { ...inputs.parameters, ...plan.set }
  if (keep) return { ...inputs, parameters }
  return {
    ...inputs,
    parameters,
    interventions: inputs.interventions.filter((it) => !matchesPlan(plan, it)),
  }
}

/** One run for each value that is tried, or only the base run. */
export function basesOf(base: RunInputs, { over }: CrashPointPlan): readonly RunInputs[] {
  if (!over) return [base]
  return over.values.map((value) => ({
    ...base,
    parameters: { ...base.parameters, [over.switch]: value },
  }))
}

type Intervention = RunInputs['interventions'][number]

function matchesPlan({ target, action }: CrashPointPlan, it: Intervention): boolean {
  const machine = machineOf(target)
  return (
    (it.action === action && it.target === target) ||
    (it.action === 'reboot' && it.target === machine)
  )
}

/** `S` of `S.server`, of `S/disk` and of `S`. */
export function machineOf(target: string): string {
  return target.split(/[./]/)[0] as string
}

/** A crash point: after `cut` events of its instant, or after all of them. */
export interface Instant {
  /** ns */
  readonly time: number
  readonly cut?: number
}

export function crashPointInputs(
  base: RunInputs,
  plan: CrashPointPlan,
  instant: Instant,
): RunInputs {
  const { target, action, restartNs } = plan
  const fault: Intervention = { ...instant, action, target }
  const restart: readonly Intervention[] =
    restartNs === null
      ? []
      : [{ time: instant.time + restartNs, action: 'reboot', target: machineOf(target) }]
  return { ...base, interventions: [...base.interventions, fault, ...restart] }
}
