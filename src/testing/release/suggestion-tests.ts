// A link to a released “Try it” keeps its written outcome, although the lesson's steps may have moved since.
import { expect, test } from 'vitest'
import { explain } from '../../explanation/explain.ts'
import { withFittingOutcomes } from '../../explanation/suggested.ts'
import type { ScenarioDocument, StoryStep } from '../../scenario/document/document.ts'
import { runOfStep } from '../../scenario/document/story/pictures.ts'
import { linkOf, type Plan, suggestedPlans } from '../experiment-sweep/plans.ts'
import { explainedOnce } from '../experiments/experiments.ts'
import { cacheForRun } from '../library/cached-runs.ts'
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

/**
 * The released offers that today's lesson no longer recognises as suggestions. Releases repeat most of them, so each is
 * tried once, whatever its wording.
 */
async function unrecognised(document: ScenarioDocument, former: ScenarioDocument): Promise<Plan[]> {
  const plans: Plan[] = []
  for (const step of everyOffer(former))
    for (const suggestion of step.suggestions ?? []) {
      const run = former.runs?.find(({ id }) => id === runOfStep(former, step))
      const key = JSON.stringify([run, step.when, step.at, { ...suggestion, label: '' }])
      const story = [{ ...step, suggestions: [suggestion] }]
      const found = await cacheForRun(document, {}, key, async () =>
        (await suggestedPlans({ ...former, story })).filter(
          ({ baseline, inputs }) =>
            withFittingOutcomes({ document, baseline, run: { inputs } }).document !== document,
        ),
      )
      plans.push(...found)
    }
  return plans
}

async function lostOutcomes(
  document: ScenarioDocument,
  former: ScenarioDocument,
): Promise<string[]> {
  const lost = []
  for (const plan of await unrecognised(document, former)) {
    const { baseline, inputs, picture } = plan
    const { title } =
      explain({ document: former, baseline, run: await explainedOnce(document, inputs) }) ?? {}
    if (former.outcomes.some((each) => each.onlySuggested && each.title === title))
      lost.push(`${title}: ${linkOf(plan, 1, picture.to)}`)
  }
  return lost
}

/** Call it beside the lesson's other tests, whose runs it shares. */
export function testSuggestions(document: ScenarioDocument): void {
  for (const { release, releases, document: old } of corpus('scenarios')) {
    const isSameLesson = old?.id === document.id && old.revision === document.revision
    if (!isSameLesson || !old.outcomes || !RECENT.includes(releases.at(-1))) continue
    test(`the suggestions of ${release} keep their outcomes`, async () => {
      const { story, predictions, suggestions, outcomes, runs } = old
      const lost = await lostOutcomes(document, {
        ...document,
        story,
        predictions,
        suggestions,
        outcomes,
        runs,
      })
      expect(
        lost,
        'Keep each suggestion in its run, with its old instant in sharing/upgrade/former-places.ts',
      ).toEqual([])
    })
  }
}
