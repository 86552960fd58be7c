/** Where a user's own scenario begins, when it comes from a file or from the editor. */

import { startOf } from '../../many-runs/search/results/challenge.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import type { Opening } from './app-state.ts'

/** A scenario without steps has nothing to show before its first challenge. */
export function ownOpening(document: ScenarioDocument): Opening {
  const challenge = document.story.length === 0 ? document.challenges?.[0] : undefined
  return challenge
    ? { document, authored: true, inputs: startOf(document, challenge), challenge: challenge.id }
    : { document, authored: true, inputs: defaultInputs(document) }
}
