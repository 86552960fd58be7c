/** Judges an attempt at a challenge. The page, the command line and the search for a solution share it. */

import { isTrue } from '../../../analysis/story/facts.ts'
import { type Figures, fillKnownSentences } from '../../../analysis/story/placeholders.ts'
import { count } from '../../../analysis/wording/numbers.ts'
import { machineOf } from '../../../scenario/document/binding/crash-points.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { valuesOf } from '../../../scenario/document/parameters.ts'
import { either } from '../../../scenario/document/refusal.ts'
import type { Challenge } from '../../../scenario/document/schema/challenge-schema.ts'
import { ACTION_TABLE, actsOn, struckName } from '../../../simulation/trace/actions.ts'
import type { ActionName } from '../../../simulation/trace/kinds.ts'
import type { Intervention, RunInputs } from '../../../simulation/trace/run-inputs.ts'
import { isMetricError, NOT_EVALUABLE } from '../../../simulation/trace/script.ts'
import type { RunSetup, RunSummary } from '../../../simulation/trace/setup.ts'
import type { Trace } from '../../../simulation/trace/trace.ts'

export interface Attempt {
  readonly inputs: RunInputs
  readonly setup: RunSetup
  readonly summary: RunSummary
  /** Read only if `needsTrace`. */
  readonly trace: Trace
}

/** An attempt that is still to be run. */
export interface AttemptQuestion {
  readonly document: ScenarioDocument
  readonly challenge: Challenge
  readonly inputs: RunInputs
}

interface Condition {
  readonly says: string
  readonly met: boolean
}

export interface Verdict {
  readonly met: boolean
  /** Whether the run has the outcome that the goal asks for, whatever was spent on it. */
  readonly goalReached: boolean
  readonly faultsUsed: number
  /** The rules that the attempt breaks, a sentence each. */
  readonly problems: readonly string[]
  /** Empty if the author has written no sentences, or the run has no outcome. */
  readonly conditions: readonly Condition[]
}

export const FRAME_ACTIONS: readonly ActionName[] = ['lose', 'corrupt', 'delay', 'duplicate']

/** A stall or a crash between sends names a message, but it is a fault of the sender. */
const isNetworkFault = (action: ActionName): boolean =>
  action !== 'stall' &&
  action !== 'crash-before' &&
  actsOn(action, 'message', 'machines', 'network', 'link')

export function startOf(document: ScenarioDocument, { set = {}, seed }: Challenge): RunInputs {
  return { ...defaultInputs(document), parameters: set, ...(seed === undefined ? {} : { seed }) }
}

export const needsTrace = ({ metWhen = [] }: Challenge): boolean =>
  metWhen.some((fact) => 'occurs' in fact || 'never' in fact)

/** Repairing one's own fault is free. */
export function faultsUsed(faults: readonly Intervention[]): number {
  const awaitedRepairs = new Map<string, ActionName | undefined>()
  let used = 0
  let isIsolated = false
  for (const { action, target } of [...faults].sort((a, b) => a.time - b.time)) {
    const endsIsolation = action === 'heal' && isIsolated
    if (!endsIsolation && awaitedRepairs.get(target) !== action) used++
    if (action === 'isolate' || action === 'heal') isIsolated = action === 'isolate'
    if (action !== 'isolate')
      awaitedRepairs.set(struckName({ action, target }), ACTION_TABLE[action].repair)
  }
  return used
}

/** A budget that allows a cut allows a partition by machines too. */
export const allows = (
  { actions }: Pick<Challenge['budget'], 'actions'>,
  action: ActionName,
): boolean => actions.includes(action) || (action === 'isolate' && actions.includes('cut'))

/** Whether a fault is of an allowed kind, on a machine that may fail. */
export const permits = (budget: Challenge['budget'], { action, target }: Intervention): boolean =>
  allows(budget, action) &&
  (isNetworkFault(action) || (budget.at?.includes(machineOf(target)) ?? true))

export function budgetProblems({ budget }: Challenge, faults: readonly Intervention[]): string[] {
  const problems = faults.flatMap((fault) => {
    const { action, target } = fault
    if (!allows(budget, action))
      return `This challenge does not allow you to ${ACTION_TABLE[action].words}.`
    if (budget.at && !permits(budget, fault))
      return `Only ${either(budget.at)} may fail, not ${machineOf(target)}.`
    return []
  })
  const used = faultsUsed(faults)
  if (used > budget.faults)
    problems.push(`The budget is ${count(budget.faults, 'fault')}, and this run uses ${used}.`)
  return [...new Set(problems)]
}

export function budgetWords({ budget: { faults, actions, at } }: Challenge): string {
  if (faults === 0) return 'No faults: find a seed.'
  const allowed = either(actions.map((action) => ACTION_TABLE[action].words))
  const hasRepair = actions.some((action) =>
    actions.some((other) => other === ACTION_TABLE[action].repair),
  )
  const free = hasRepair ? ' Repairing your own fault is free.' : ''
  return `${count(faults, 'fault')}. You may ${allowed}${at ? `; only ${either(at)} may fail` : ''}.${free}`
}

/** Expressions that the goal depends on, but that had no value in this run. */
function authorErrors({ metWhen = [], violates = [] }: Challenge, summary: RunSummary): string[] {
  const { limits = [], violations, metrics } = summary
  const countsViolations = metWhen.some((fact) => {
    const predicate = 'occurs' in fact ? fact.occurs : 'never' in fact ? fact.never : null
    if (predicate) return predicate.kind === 'violation' || predicate.kind === 'limit'
    return 'metric' in fact && fact.metric === 'invariantViolations'
  })
  const assertions = limits
    .filter(({ limit }) => limit === NOT_EVALUABLE)
    .map(({ check }) => check)
    .filter((id) => countsViolations || violates.includes(id))
    .filter((id) => !violations.some(({ check }) => check === id))
  const names = metWhen.flatMap((fact) =>
    'metric' in fact && isMetricError(metrics[fact.metric]) ? fact.metric : [],
  )
  return [...new Set([...assertions, ...names])].map(
    (name) => `The scenario has an error: “${name}” cannot be evaluated in this run.`,
  )
}

/** The checks that the goal names, but that did not fail as it asks. */
export function checksLeft(
  { violates = [], orAssumptionFails }: Challenge,
  { violations, limits = [] }: RunSummary,
): string[] {
  const failures = orAssumptionFails ? [...violations, ...limits] : violations
  return violates.filter((id) => !failures.some(({ check }) => check === id))
}

/** The values for the placeholders in a challenge's sentences. */
export const figuresOfAttempt = (
  { metrics: named, switches }: ScenarioDocument,
  { inputs, setup, summary }: Attempt,
): Figures => ({
  metrics: summary.metrics,
  named,
  switches,
  turned: inputs.parameters,
  rules: setup.rules,
})

export function judge(document: ScenarioDocument, challenge: Challenge, attempt: Attempt): Verdict {
  const { inputs, setup, summary, trace } = attempt
  const { metWhen = [], violates = [], seed = inputs.seed } = challenge
  const parameters = valuesOf(document, inputs.parameters)
  const fixed = valuesOf(document, challenge.set ?? {})
  const problems = [
    ...document.switches
      .filter(({ key }) => parameters[key] !== fixed[key])
      .map(({ key, label }) => `The parameter “${label}” must be ${fixed[key]}.`),
    ...(seed === inputs.seed ? [] : [`The seed must be ${seed}.`]),
    ...budgetProblems(challenge, inputs.interventions),
    ...violates
      .filter((id) => !setup.checks.some((check) => check.id === id))
      .map((id) => `The goal names the invariant “${id}”, which this run does not check.`),
  ]
  // What has not happened in a run that was broken off may only not have happened yet.
  const isFinished = ['quiescent', 'time'].includes(summary.endReason)
  if (!isFinished) problems.push('The run was broken off, so it has no outcome.')
  const errors = authorErrors(challenge, summary)
  problems.push(...errors)
  const hasOutcome = isFinished && errors.length === 0
  const run = { trace, metrics: summary.metrics, parameters }
  const parts = hasOutcome
    ? [
        ...metWhen.map((fact) => ({ says: fact.says, met: isTrue(fact, run) })),
        { says: challenge.violationSays, met: checksLeft(challenge, summary).length === 0 },
      ]
    : []
  const goalReached = hasOutcome && parts.every(({ met }) => met)
  // Facts that share a sentence form one condition.
  const conditions = [...new Set(parts.flatMap(({ says }) => says ?? []))].map((says) => ({
    // A condition needs its line even if a value is unknown.
    says: fillKnownSentences(says, figuresOfAttempt(document, attempt)) || says,
    met: parts.every((part) => part.says !== says || part.met),
  }))
  return {
    met: goalReached && problems.length === 0,
    goalReached,
    faultsUsed: faultsUsed(inputs.interventions),
    problems,
    conditions,
  }
}
