/**
 * A link with a user's operations opens either the Sandbox or their *account*, which explains the run in numbered steps.
 * This file decides which, for a link that does not say.
 */

import { isByHand, isCall } from '../../simulation/trace/calls.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import type { LinkState } from '../links/state.ts'

/** Up to 1.3.0, operations were always shown with their account. Since then, each action in a Sandbox sets a horizon. */
export const mayPredateSandbox = ({ parameters, interventions, horizonNs }: RunInputs): boolean =>
  isByHand(parameters) && horizonNs === undefined && interventions.some(isCall)

export function opensAccount(link: LinkState): boolean {
  const { showsAccount, inputs, document, edit, experiment = 1 } = link
  // Editing the code removes a Sandbox's horizon, so such a link of 1.4.0 looks like one from before the Sandbox existed.
  // It opens the Sandbox, unless it points to the account's second step or a later one, which no link to a Sandbox did.
  const mayBeEditedSandbox = (edit ?? document?.protocol) !== undefined && experiment === 1
  return showsAccount ?? (mayPredateSandbox(inputs) && !mayBeEditedSandbox && !link.ownScenario)
}
