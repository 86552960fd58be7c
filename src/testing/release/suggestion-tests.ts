// A link to a released “Try it” keeps its written outcome, although the lesson's steps may have moved since.
import { expect, test } from 'vitest'
import type { ScenarioDocument, StoryStep } from '../../document/document.ts'
import { explain } from '../../experiment/explain.ts'
import { withFittingOutcomes } from '../../experiment/suggested.ts'
import { linkOf, suggestedPlans } from '../experiment-sweep/plans.ts'
import { explainedOnce } from '../experiments.ts'
import { cached } from '../library/cached-runs.ts'
import { corpus, RELEASES } from './corpus.ts'

/** The releases since 1.2.0. */
const RECENT = RELEASES.slice(RELEASES.indexOf('11773b3a'))

/** A suggestion could be pressed at every step that offered it, both before and after the step's answer. */
function everyOffer({ story, predictions, suggestions }: ScenarioDocument): StoryStep[] {
  return story.flatMap((step) => {
    const offer = { ...step, suggestions: step.suggestions ?? suggestions }
    const at = predictions?.find(({ id }) => id === step.ask)?.reveal?.to
    return at ? [offer, { ...offer, at }] : [offer]
  })
}

async function lostOutcomes(
  document: ScenarioDocument,
  former: ScenarioDocument,
): Promise<string[]> {
  const lost = []
  for (const plan of await suggestedPlans({ ...former, story: everyOffer(former) })) {
    const { baseline, inputs, picture } = plan
    if (withFittingOutcomes({ document, baseline, run: { inputs } }).document === document) continue
    const { title } =
      explain({ document: former, baseline, run: await explainedOnce(document, inputs) }) ?? {}
    if (former.outcomes.some((each) => each.onlySuggested && each.title === title))
      lost.push(`${title}: ${linkOf(plan, 1, picture.to)}`)
  }
  return lost
}

/** Call it beside the lesson's other tests, whose runs it shares. */
export function testSuggestions(document: ScenarioDocument): void {
  for (const { release, document: old } of corpus('scenarios')) {
    const isSameLesson = old?.id === document.id && old.revision === document.revision
    if (!isSameLesson || !old.outcomes || !RECENT.includes(release)) continue
    test(`the suggestions of ${release} keep their outcomes`, async () => {
      const { story, predictions, suggestions, outcomes, runs } = old
      const released = { story, predictions, suggestions, outcomes, runs }
      const lost = await cached(document, {}, JSON.stringify(released), () =>
        lostOutcomes(document, { ...document, ...released }),
      )
      expect(lost, 'Keep each suggestion in its run, with its old instant in formerlyAt').toEqual(
        [],
      )
    })
  }
}
