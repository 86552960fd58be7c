/**
 * Explains a changed run: a headline that a system wrote, a list of what is new, and the complete history. Nothing is ranked.
 * explanation.ts defines the terms.
 *
 * This file chooses the route once. account.ts has those for a fault, a new value and operations by hand, and why.ts the one
 * for “Why?”. Code that states no operations is described in its own names (plain-account.ts).
 */

import { applySummaries, withDecidedMessages } from '../analysis/lesson/subject.ts'
import { isFromTerminal } from '../simulation/trace/run-inputs.ts'
import { accountByHand, faultAccount, valueAccount } from './account.ts'
import { explainIdle, isMadeByHand, withoutStory } from './by-hand.ts'
import { type Context, contextOf } from './context.ts'
import { explainCounterexample } from './counterexample/steps.ts'
import { withEffect } from './effects.ts'
import { type Experiment, type ExplainedRun, type Explanation, fromSteps } from './explanation.ts'
import { failuresIn, isErrorFirst } from './failures.ts'
import { hasAddedFaults } from './faults.ts'
import { parameterChanges } from './headline.ts'
import { nextMovesOf } from './next-moves.ts'
import { failuresBesideCode, necessaryFaults } from './omissions.ts'
import { statesItsWork } from './operations.ts'
import { plainAccount } from './plain-account.ts'
import { type Account, explainResult } from './result.ts'
import { withFittingOutcomes } from './suggested.ts'
import { explainEvent } from './why.ts'

function asCounterexample(context: Context): Explanation | undefined {
  const failures = failuresBesideCode(context)
  if (!failures[0]) return undefined
  const found = explainCounterexample(context, failures[0], necessaryFaults(context, failures[0]))
  if (!found) return undefined
  return {
    ...fromSteps(found.steps, found.witness, 'violation'),
    failed: failures.map(({ id }) => id),
    next: nextMovesOf(context, found.steps.at(-1)?.picture.to.time ?? 0),
  }
}

/** Gives the run the messages that its history draws. A typed session has summaries in place of its messages. */
function asDrawn(experiment: Experiment): Experiment {
  const { run, baseline, subject } = experiment
  const hasTypedLines = subject === undefined && run.inputs.interventions.some(isFromTerminal)
  const summary = (each: ExplainedRun): ExplainedRun =>
    hasTypedLines ? { ...each, model: applySummaries(each.model, undefined) } : each
  return {
    ...experiment,
    run: { ...run, model: withDecidedMessages(summary(run).model) },
    baseline: baseline && summary(baseline),
  }
}

function accountOf(context: Context): Account {
  if (isErrorFirst(context) || !statesItsWork(context)) return plainAccount(context)
  if (context.asked.size > 0 || (isMadeByHand(context) && !context.baseline))
    return accountByHand(context)
  const isValue = context.entries.length === 0 && !hasAddedFaults(context.run, context.baseline)
  return isValue ? valueAccount(context) : faultAccount(context)
}

/** Null if nothing was changed and nothing fails. It reads the runs and changes none. */
export function explain(given: Experiment): Explanation | null {
  const experiment = withFittingOutcomes(withoutStory(asDrawn(given)))
  const { run, baseline, subject } = experiment
  const context = contextOf(experiment)
  if (subject !== undefined) return explainEvent(context, subject)
  const idle = run.summary.error ? null : explainIdle(context)
  if (idle) return idle
  if (
    parameterChanges(context).length === 0 &&
    context.entries.length === 0 &&
    !hasAddedFaults(run, baseline)
  ) {
    if (failuresIn(run).length === 0 && !run.summary.error) return null
    // The baseline is the same run, and so there is nothing to compare.
    if (baseline) return explain({ ...experiment, baseline: null })
  }
  return (
    asCounterexample(context) ?? explainResult(context, withEffect(context, accountOf(context)))
  )
}
