/** Checks the references in a document's crash points. */

import { ACTION_TABLE } from '../../../simulation/trace/actions.ts'
import type { ActionName } from '../../../simulation/trace/kinds.ts'
import { machineOf, OVER_MAX, valuesToTry } from '../binding/crash-points.ts'
import type { Bound, ScenarioDocument } from '../document.ts'
import { valuesOf } from '../parameters.ts'
import { quoteValue, Refusal } from '../refusal.ts'

export interface DocumentQueries {
  /** The possible values of a binding. */
  readonly outcomes: <T>(bound: Bound<T>) => readonly T[]
  readonly isHost: (name: string) => boolean
}

/** Refuses a reference to something that the document does not have. */
export function checkCrashPoints(
  document: ScenarioDocument,
  { outcomes, isHost }: DocumentQueries,
): void {
  const { cuts: crashPoints, metrics } = document
  if (!crashPoints) {
    const counted = metrics.findIndex((each) => each.cuts !== undefined)
    if (counted >= 0)
      throw new Refusal(
        `metrics[${counted}]`,
        'it counts crash points, but the document has no "cuts"',
      )
    return
  }
  const outcome = metrics.find(({ name }) => name === crashPoints.outcome)
  if (!outcome)
    throw new Refusal(
      'cuts',
      `outcome ${quoteValue(crashPoints.outcome)} is not one of its metrics`,
    )
  if (outcome.kind !== 'run')
    throw new Refusal(
      'cuts',
      `outcome ${quoteValue(crashPoints.outcome)} is not a metric of a single run`,
    )
  if (crashPoints.set) valuesOf(document, crashPoints.set, 'cuts: set')
  if (crashPoints.over) checkOver(document, crashPoints.over.switch)
  for (const target of outcomes(crashPoints.target))
    if (!isHost(machineOf(target)))
      throw new Refusal('cuts', `there is no machine ${quoteValue(machineOf(target))} to crash`)
  for (const action of outcomes(crashPoints.action))
    if (needsAmount(action))
      throw new Refusal('cuts', `${action} needs an amount, so it cannot be tried at every instant`)
}

function checkOver({ switches: parameters }: ScenarioDocument, key: string): void {
  const its = parameters.find((each) => each.key === key)
  if (!its) throw new Refusal('cuts.over', `there is no parameter ${quoteValue(key)}`)
  if (valuesToTry(its).length > OVER_MAX)
    throw new Refusal('cuts.over', `${key} has more than ${OVER_MAX} values`)
}

function needsAmount(action: ActionName): boolean {
  const rule = ACTION_TABLE[action].amount
  return rule !== undefined && !rule.optional
}
