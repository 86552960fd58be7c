/** Which phase of its protocol a scenario was in when each fault struck. */

import type { PhaseSpec } from '../../../scenario/document/document.ts'
import { observeMeant } from '../../../simulation/trace/emitted.ts'
import type { FoldContext } from '../../../simulation/trace/fold.ts'
import { interventionIndex } from '../../../simulation/trace/run-inputs.ts'

/** Default phases: the stages of a message transaction. */
export const DEFAULT_PHASES: readonly PhaseSpec[] = [
  { name: 'nothing asked', begins: { kind: 'sendClose' } },
  { name: 'asked', begins: { kind: 'sendOpen' } },
  { name: 'at work', begins: { kind: 'received' } },
  { name: 'answered', begins: { kind: 'replied' } },
]
/** Until the first phase begins. */
export const BEFORE = 'before'

/** An injected fault, by its index in the run's interventions. */
export interface Hit {
  readonly place: number
  readonly phase: string
}

export function watchPhases(
  context: FoldContext,
  phases: readonly PhaseSpec[] = DEFAULT_PHASES,
): readonly Hit[] {
  const hits: Hit[] = []
  let phase = BEFORE
  for (const { name, begins } of phases) {
    observeMeant(context, begins, () => {
      phase = name
    })
  }
  context.on('intervention', ({ entity }) => {
    hits.push({ place: interventionIndex(context.localName(entity)), phase })
  })
  return hits
}
