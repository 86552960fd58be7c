/** The challenge with which a teacher's form begins. */

import { faultsUsed } from '../../../many-runs/search/results/challenge.ts'
import type { AnnotatedChallenge } from '../../../scenario/document/schema/annotation-schema.ts'
import { type Intervention, isTyped } from '../../../simulation/trace/run-inputs.ts'
import { NOT_EVALUABLE } from '../../../simulation/trace/script.ts'
import type { AppState } from '../../store/app-state.ts'
import { inStory } from '../../store/modes/bookmark.ts'
import { faultsOfLesson } from '../../store/story/annotating.ts'
import { metricChoices, typedValue } from './metrics.ts'

/** The smallest budget that allows these faults. */
export function budgetFor(
  faults: readonly Intervention[],
): Pick<AnnotatedChallenge, 'faults' | 'actions'> {
  return { faults: faultsUsed(faults), actions: [...new Set(faults.map(({ action }) => action))] }
}

/** Another seed may reach the goal by itself, so the seed is fixed. With a budget of no faults, finding a seed is the task. */
export function withBudget(
  challenge: AnnotatedChallenge,
  budget: Pick<AnnotatedChallenge, 'faults'> & Partial<Pick<AnnotatedChallenge, 'actions'>>,
): AnnotatedChallenge {
  const hasFaults = budget.faults > 0
  const isSameTask = hasFaults === challenge.faults > 0
  return { ...challenge, ...budget, ...(!isSameTask && { fixesSeed: hasFaults }) }
}

/** If the teacher has injected faults, they are taken for the solution. */
export function newChallenge(state: AppState): AnnotatedChallenge {
  const [{ document, run }, { inputs }, leftOut] = [state, inStory(state), faultsOfLesson(state)]
  const { options, values } = metricChoices(document?.metrics, run?.summary?.metrics)
  const metric = options[0]?.[0] ?? 'none'
  const blank = { purpose: 'credit', goal: '', hint: '', metric, is: '=', fixesSeed: true } as const
  const faults =
    inputs?.interventions.filter((what) => !isTyped(what) && !leftOut.includes(what)) ?? []
  if (faults.length === 0) return { ...blank, value: '', faults: 1, actions: ['lose', 'crash'] }
  // The results on screen are then those of another run than the draft's, and so suggest no goal.
  if (leftOut.length > 0 || inputs !== state.inputs)
    return { ...blank, value: '', ...budgetFor(faults) }
  const solved = { ...blank, value: typedValue(values[metric]), ...budgetFor(faults) }
  const violation = run?.summary?.violations[0]
  if (violation) return { ...solved, violates: violation.check }
  const limit = run?.summary?.limits?.find((each) => each.limit !== NOT_EVALUABLE)
  return limit ? { ...solved, violates: limit.check, orAssumptionFails: true } : solved
}
