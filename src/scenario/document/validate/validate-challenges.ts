/** Checks the references in a document's challenges. */
import type { ScenarioDocument } from '../document.ts'
import { machinesOf } from '../machines.ts'
import { valuesOf } from '../parameters.ts'
import { quoteValue, Refusal } from '../refusal.ts'
import { checkFact } from './validate-lesson.ts'

export function checkChallenges(document: ScenarioDocument): void {
  const { challenges = [] } = document
  const isMachine = machinesOf(document.hosts)
  challenges.forEach(({ id, set = {}, seed, budget, metWhen = [], violates, violationSays }, i) => {
    const place = `challenges[${i}] ${quoteValue(id)}`
    if (challenges.findIndex((other) => other.id === id) < i)
      throw new Refusal(place, 'there are two challenges of this name')
    valuesOf(document, set, `${place}: set`)
    if (metWhen.length === 0 && !violates)
      throw new Refusal(place, 'it needs metWhen or violates, to say when the goal is reached')
    for (const fact of metWhen) checkFact(document, fact, `${place}: metWhen`)
    const outcome = challenges[i]?.outcome
    if (outcome && !document.outcomes?.some(({ title }) => title === outcome))
      throw new Refusal(place, `there is no outcome ${quoteValue(outcome)}`)
    if (violationSays && !violates) throw new Refusal(place, 'violationSays needs violates')
    // Otherwise a verdict could tick every line, and still say “Not solved”.
    const sentences = [...metWhen.map(({ says }) => says), ...(violates ? [violationSays] : [])]
    if (sentences.some(Boolean) && !sentences.every(Boolean))
      throw new Refusal(
        place,
        'give a sentence (says or violationSays) to every condition, or to none',
      )
    if (budget.faults === 0 && seed !== undefined)
      throw new Refusal(place, 'it allows no fault and fixes the seed, so nothing can be changed')
    if (budget.faults > 0 && budget.actions.length === 0)
      throw new Refusal(`${place}: budget`, 'it allows faults, so it needs at least one action')
    const unknown = budget.at?.find((name) => !isMachine(name))
    if (unknown !== undefined)
      throw new Refusal(`${place}: budget`, `there is no machine ${quoteValue(unknown)}`)
  })
}
