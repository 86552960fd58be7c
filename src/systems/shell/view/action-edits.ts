/** Replaces a session with that of a text, as one Undo. */

import type { StoreApi } from 'zustand/vanilla'
import {
  fitsLink,
  formatIntervention,
  tooManyFaults,
} from '../../../sharing/links/interventions.ts'
import { type Intervention, isOpeningLine } from '../../../simulation/trace/run-inputs.ts'
import type { Store } from '../../../ui/store/app-state.ts'
import { replaceSession, withOpening } from '../../../ui/store/changes/action-edits.ts'
import { differingValues } from '../../../ui/store/changes/values.ts'
import { readSession, type TextProblem } from './action-text.ts'

const isSame = (a: readonly Intervention[], b: readonly Intervention[]): boolean =>
  a.map(formatIntervention).join('\n') === b.map(formatIntervention).join('\n')

/** Makes the session that the text describes, and calls `done` once that has run. */
export function applyText(
  store: StoreApi<Store>,
  text: string,
  done: () => void,
): TextProblem | undefined {
  const { document, inputs, cursor } = store.getState()
  if (!document || !inputs) return undefined
  const session = readSession(document, inputs, text)
  if ('line' in session) return session
  const { system, actions, parameters, seed } = session
  if (!fitsLink(actions)) return { line: 1, sentence: tooManyFaults(actions) }
  const hadOpening = inputs.interventions.some(isOpeningLine)
  const interventions = withOpening(actions, system.terminals[0] ?? '', hadOpening)
  const next = { ...inputs, parameters, seed, interventions }
  const hasSameValues =
    seed === inputs.seed && Object.keys(differingValues(document, next, inputs)).length === 0
  if (hasSameValues && isSame(interventions, inputs.interventions)) done()
  else replaceSession(store, next, { announcement: 'The text is applied.', cursor }, done)
  return undefined
}
