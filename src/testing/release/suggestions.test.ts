// A link to a released “Try it” keeps its written outcome, although the lesson's steps may have moved since.
import { expect, test } from 'vitest'
import { explain } from '../../experiment/explain.ts'
import { withFittingOutcomes } from '../../experiment/suggested.ts'
import { libraryDocument } from '../../registry/catalogue.ts'
import { linkOf, suggestedPlans } from '../experiment-sweep/plans.ts'
import { explainedOnce } from '../experiments.ts'
import { corpus, RELEASES } from './corpus.ts'

const released = corpus('scenarios')
  .filter(({ release, document }) => release === RELEASES.at(-1) && document?.outcomes)
  .map(({ document }) => document)
  .filter(({ id, revision }) => libraryDocument(id)?.revision === revision)

test.each(released)('the released suggestions of $id keep their outcomes', async (old) => {
  const document = libraryDocument(old.id)
  const { story, predictions, suggestions, outcomes, runs } = old
  const former = { ...document, story, predictions, suggestions, outcomes, runs }
  const lost = []
  for (const plan of await suggestedPlans(former)) {
    const { baseline, inputs, picture } = plan
    if (withFittingOutcomes({ document, baseline, run: { inputs } }).document === document) continue
    const { title } =
      explain({ document: former, baseline, run: await explainedOnce(document, inputs) }) ?? {}
    if (outcomes.some((each) => each.onlySuggested && each.title === title))
      lost.push(`${title}: ${linkOf(plan, 1, picture.to)}`)
  }
  expect(lost, 'Keep each suggestion in its run, with its old instant in formerlyAt').toEqual([])
})
