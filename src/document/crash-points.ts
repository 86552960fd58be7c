/** The fault that a document would have tried at every instant, as its parameters stand. */
import type { ParameterValue, RunInputs } from '../trace/run-inputs.ts'
import type { CrashPointsPart, Parameter, ScenarioDocument } from './document.ts'
import { LIMITS } from './limits.ts'
import { decideNumber, decideText, holds, type Values, valuesOf } from './parameters.ts'

export interface CrashPointPlan {
  readonly target: string
  readonly action: string
  /** ns from the fault to the restart of its machine; null: it stays as it is. */
  readonly restartNs: number | null
  /** The first instant that is tried, ns. */
  readonly fromNs: number
  /** The last instant that is tried, ns; null: any. */
  readonly untilNs: number | null
  /** Name of the metric that tells the states apart. */
  readonly outcome: string
  readonly set: Readonly<Record<string, ParameterValue>>
  /** What is tried besides the parameters as they stand, one value after the other; null: nothing. */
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
    action: decideText(crashPoints.action, values, 'cuts: action'),
    restartNs: nanos(crashPoints.restartMs, values, 'cuts: restartMs'),
    fromNs: nanos(crashPoints.fromMs, values, 'cuts: fromMs') ?? 0,
    untilNs: nanos(crashPoints.untilMs, values, 'cuts: untilMs'),
    outcome: crashPoints.outcome,
    set,
    over: overOf(document, crashPoints, values),
  }
}

/** The most that a switch to be tried over may have. */
export const OVER_MAX = 8

function overOf(
  { switches: parameters }: ScenarioDocument,
  { over }: CrashPointsPart,
  values: Values,
): CrashPointPlan['over'] {
  const its = parameters.find(({ key }) => key === over?.switch)
  if (!over || !its || !(over.when ?? []).every((each) => holds(each, values))) return null
  return { switch: its.key, values: valuesToTry(its) }
}

export function valuesToTry(its: Parameter): readonly ParameterValue[] {
  if (its.kind === 'choice') return its.values.map(({ value }) => value)
  const count = Math.floor((its.max - its.min) / its.step) + 1
  return Array.from({ length: Math.min(count, OVER_MAX + 1) }, (_, i) => its.min + i * its.step)
}

function nanos(ms: CrashPointsPart['restartMs'], values: Values, place: string): number | null {
  if (ms === undefined) return null
  const rule = { place, usual: 0, min: 0, max: LIMITS.milliseconds }
  return Math.round(decideNumber(ms, values, rule) * 1e6)
}

/** The run in which nothing is cut yet: what the reader did to the same target is left out, unless it is kept. */
export function uncut(inputs: RunInputs, plan: CrashPointPlan, keep: boolean): RunInputs {
  const parameters = { ...inputs.parameters, ...plan.set }
  if (keep) return { ...inputs, parameters }
  return {
    ...inputs,
    parameters,
    interventions: inputs.interventions.filter((it) => !isOf(plan, it)),
  }
}

/** One for each value that is tried; the run itself where there is one. */
export function basesOf(base: RunInputs, { over }: CrashPointPlan): readonly RunInputs[] {
  if (!over) return [base]
  return over.values.map((value) => ({
    ...base,
    parameters: { ...base.parameters, [over.switch]: value },
  }))
}

/** Whether the reader’s run holds a crash point of this plan: then a second one can be asked for. */
export function isCrashPoint({ interventions }: RunInputs, plan: CrashPointPlan): boolean {
  return interventions.some((it) => isOf(plan, it))
}

type Act = RunInputs['interventions'][number]

function isOf({ target, action }: CrashPointPlan, it: Act): boolean {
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

/** An instant at which to cut: after `cut` events of its time, or after all of them. */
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
  const fault: Act = { ...instant, action, target }
  const restart: readonly Act[] =
    restartNs === null
      ? []
      : [{ time: instant.time + restartNs, action: 'reboot', target: machineOf(target) }]
  return { ...base, interventions: [...base.interventions, fault, ...restart] }
}
