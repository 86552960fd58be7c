/** Finds mistakes in a teacher's lesson or challenge that only its run reveals. */

import { resultsFor } from '../../../analysis/story/observed.ts'
import { answerOf } from '../../../analysis/story/predictions.ts'
import { moment } from '../../../analysis/wording/numbers.ts'
import type { ScenarioDocument } from '../../../document/document.ts'
import { judge } from '../../../search/results/challenge.ts'
import type { RunView } from '../app-state.ts'

/** `run` is the one that students start with. */
export function problemInRun(document: ScenarioDocument, run: RunView): string | null {
  const { summary } = run
  if (!summary) return null
  const { metrics, simulatedNs } = summary
  const [challenge] = document.challenges ?? []
  if (challenge && judge(document, challenge, { ...run, summary }).goalReached)
    return 'Challenge: the goal is reached without any fault, so there is nothing to solve.'
  for (const [i, { at, ask }] of document.story.entries()) {
    if ('ms' in at && Math.round(at.ms * 1e6) > simulatedNs)
      return `Step ${i + 1}: the run now ends at ${moment(simulatedNs)}, before this step. Move or remove it.`
    const question = document.predictions.find(({ id }) => id === ask)
    if (question && answerOf(question, resultsFor(question, run, metrics)).choice === null)
      return `Step ${i + 1}: no choice is correct in this run.`
  }
  return null
}
