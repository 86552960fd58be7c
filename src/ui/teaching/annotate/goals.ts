/** The goals that a teacher's challenge can have, and why a run does not reach one. */

import { passes } from '../../../analysis/story/predictions.ts'
import { valueWords } from '../../../analysis/wording/numbers.ts'
import { type Attempt, checksLeft } from '../../../many-runs/search/results/challenge.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import type { Challenge } from '../../../scenario/document/schema/challenge-schema.ts'
import { NOT_EVALUABLE } from '../../../simulation/trace/script.ts'
import type { CheckSetup } from '../../../simulation/trace/setup.ts'
import { COMPARISONS } from './metrics.ts'

export const VIOLATED = 'Violated'
export const FAILED = 'Fails for any reason'

/** The scenario's own checks. One that the simulator makes in every run is offered only to a question or goal that already has it. */
export function offeredChecks(
  document: ScenarioDocument | null,
  checks: readonly CheckSetup[],
  chosen: string | undefined,
): CheckSetup[] {
  const { protocol, checks: named = [], invariants = [], assertions = [] } = document ?? {}
  const own = [...named, ...invariants, ...assertions.map(({ id }) => id), chosen]
  return checks.filter(({ id }) => protocol !== undefined || own.includes(id))
}

/** The words with which any part of a document, such as a question or an outcome, compares a metric. */
export function namedValues(part: unknown, metric: string, isAbout = false): string[] {
  if (typeof part !== 'object' || part === null || 'switch' in part) return []
  const isAboutIt = 'metric' in part ? part.metric === metric : isAbout
  if (isAboutIt && 'is' in part && 'value' in part && typeof part.value === 'string')
    return [part.value]
  return Object.values(part).flatMap((each) => namedValues(each, metric, isAboutIt))
}

/** A sentence for each unmet condition of the kinds that the form offers. */
export function whyNotReached(
  document: ScenarioDocument,
  challenge: Challenge,
  { setup, summary }: Pick<Attempt, 'setup' | 'summary'>,
): string[] {
  const checks = checksLeft(challenge, summary).flatMap((id) => {
    const label = setup.checks.find((check) => check.id === id)?.label
    const limit = summary.limits?.find(({ check }) => check === id)
    // The verdict reports these two as problems.
    if (label === undefined || limit?.limit === NOT_EVALUABLE) return []
    if (limit)
      return `“${label}” is not violated, because its assumption failed. To count that, choose “${FAILED}”.`
    return `“${label}” ${summary.exercised.includes(id) ? 'is not violated' : 'is not tested'} in this run.`
  })
  const results = (challenge.metWhen ?? []).flatMap((fact) => {
    if (!('metric' in fact)) return []
    const actual = summary.metrics[fact.metric]
    if (passes({ is: fact.is, value: fact.value }, actual, summary.metrics)) return []
    const { label = fact.metric, unit = '' } =
      document.metrics.find(({ name }) => name === fact.metric) ?? {}
    // Rounding must not make a value look equal to the goal's.
    const isClose = valueWords(actual, unit) === valueWords(fact.value, unit)
    const found = isClose ? (actual ?? 'none') : valueWords(actual, unit)
    const comparison = COMPARISONS.find(([is]) => is === fact.is)?.[1]
    return `“${label}” is ${found} in this run. The goal is that it ${comparison} ${fact.value}.`
  })
  return [...checks, ...results]
}
