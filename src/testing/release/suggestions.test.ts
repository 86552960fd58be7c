// A link to a released “Try it” keeps its written outcome, although the lesson's steps may have moved since.
import { expect, test } from 'vitest'
import type { ScenarioDocument, StoryStep } from '../../document/document.ts'
import { explain } from '../../experiment/explain.ts'
import { withFittingOutcomes } from '../../experiment/suggested.ts'
import { libraryDocument } from '../../registry/catalogue.ts'
import { linkOf, suggestedPlans } from '../experiment-sweep/plans.ts'
import { explainedOnce } from '../experiments.ts'
import { corpus, RELEASES } from './corpus.ts'

/** The releases since 1.2.0. */
const RECENT = RELEASES.slice(RELEASES.indexOf('11773b3a'))

const released = corpus('scenarios')
  .filter(({ release, document }) => RECENT.includes(release) && document?.outcomes)
  .map(({ document }) => document)
  .filter(({ id, revision }) => libraryDocument(id)?.revision === revision)

/** A suggestion could be pressed at every step that offered it, both before and after the step's answer. */
function everyOffer({ story, predictions, suggestions }: ScenarioDocument): StoryStep[] {
  return story.flatMap((step) => {
    const offer = { ...step, suggestions: step.suggestions ?? suggestions }
    const at = predictions?.find(({ id }) => id === step.ask)?.reveal?.to
    return at ? [offer, { ...offer, at }] : [offer]
  })
}

test.each(released)('the released suggestions of $id keep their outcomes', async (old) => {
  const document = libraryDocument(old.id)
  const { story, predictions, suggestions, outcomes, runs } = old
  const former = { ...document, story, predictions, suggestions, outcomes, runs }
  const lost = []
  for (const plan of await suggestedPlans({ ...former, story: everyOffer(former) })) {
    const { baseline, inputs, picture } = plan
    if (withFittingOutcomes({ document, baseline, run: { inputs } }).document === document) continue
    const { title } =
      explain({ document: former, baseline, run: await explainedOnce(document, inputs) }) ?? {}
    if (outcomes.some((each) => each.onlySuggested && each.title === title))
      lost.push(`${title}: ${linkOf(plan, 1, picture.to)}`)
  }
  expect(lost, 'Keep each suggestion in its run, with its old instant in formerlyAt').toEqual([])
})
