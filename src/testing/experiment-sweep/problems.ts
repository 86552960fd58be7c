/** The part of the sweep that the tests of every lesson run. */

import { TURN } from '../../../scripts/lib/turn.mjs'
import { compareCursors } from '../../analysis/cursors.ts'
import { invariantsAt } from '../../analysis/invariants.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { BadInput } from '../../simulation/engine/assert.ts'
import { audit } from '../audit/audit.ts'
import { sweepCases, sweepSize, TURNS } from '../harness/sweep-size.ts'
import { seededPlan } from './changes.ts'
import { type Examined, examine } from './examine.ts'
import { suggestedPlans } from './plans.ts'

const SEED = 1
const SEEDED_CHANGES = sweepSize({ tiers: 2, full: 6 })

/** The audit sees only the last step. These requirements are about the way there. */
function stepProblems({ explanation, run: { model } }: Examined): string[] {
  const { steps, witness, title, failed } = explanation
  const before = steps.slice(0, -1)
  const isViolated = ({ picture: { to } }): boolean =>
    invariantsAt(model, model.trace.prefix(to)).some(
      ({ id, state }) => id === failed[0] && state === 'violated',
    )
  const requirements = {
    'the last step is the result': steps.at(-1).kind === 'result',
    'the steps go forward': before.every(
      (step, i) => compareCursors(step.picture.to, steps[i + 1].picture.to) <= 0,
    ),
    'the result contains its witness': witness < model.trace.prefix(steps.at(-1).picture.to),
    'no verdict comes before the result': !before.some(
      (step) => step.title === title || (step.kind !== 'change' && isViolated(step)),
    ),
  }
  return Object.keys(requirements).filter((requirement) => !requirements[requirement])
}

export const problemsOf = (examined: Examined): string[] => [
  ...audit(examined).map(({ requirement, says }) => `${requirement}: ${says}`),
  ...stepProblems(examined),
]

/** Each problem ends with the link that reproduces it. */
export async function experimentProblems(document: ScenarioDocument): Promise<string[]> {
  // A lesson gets this walk in one turn of five, and each time takes other suggestions.
  const plans = sweepCases(await suggestedPlans(document), Math.floor(TURN / TURNS))
  for (let number = 0; number < SEEDED_CHANGES; number++)
    plans.push(await seededPlan(document, SEED, number, true))
  const problems: string[] = []
  let examinedCount = 0
  for (const plan of plans.filter(Boolean)) {
    const examined = await examine(document, plan).catch((error) => {
      // A step's own fault may name a machine that a new value takes away.
      if (!(error instanceof BadInput)) throw error
    })
    if (examined === null) problems.push(`There is no explanation at the step ${plan.page}.`)
    if (!examined) continue
    examinedCount++
    problems.push(...problemsOf(examined).map((each) => `${each} ${examined.link}`))
  }
  return examinedCount > 0 ? problems : ['No experiment could be made.']
}
