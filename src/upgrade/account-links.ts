/** Decides whether a link to operations by hand opens their numbered account or the Sandbox. */

import type { LinkState } from '../share/state.ts'
import { isByHand, isCall } from '../trace/calls.ts'
import type { RunInputs } from '../trace/run-inputs.ts'

/** Up to 1.3.0, operations were always shown with their account. Since then, each action in a Sandbox sets a horizon. */
export const mayPredateSandbox = ({ parameters, interventions, horizonNs }: RunInputs): boolean =>
  isByHand(parameters) && horizonNs === undefined && interventions.some(isCall)

export function opensAccount(link: LinkState): boolean {
  const { showsAccount, inputs, document, edit, experiment = 1 } = link
  // An edit of the code drops a Sandbox's horizon. Release 1.4.0 did not mark such a link, but it named no later page.
  const mayBeEditedSandbox = (edit ?? document?.protocol) !== undefined && experiment === 1
  return showsAccount ?? (mayPredateSandbox(inputs) && !mayBeEditedSandbox)
}
