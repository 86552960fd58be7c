/** What a lesson offers by hand: the instant from which it is ready, and the parameters that still apply. */

import { NS_PER_MS } from '../../base/time-units.ts'
import { isByHand } from '../../simulation/trace/calls.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import { SHELL_PROGRAM } from '../../simulation/trace/terminal.ts'
import type { Parameter, ScenarioDocument } from './document.ts'

/** Where the user's part of a run begins: when the system is ready, or at an entry that is earlier still. */
export function readyNs(
  { byHand }: ScenarioDocument,
  { parameters, interventions }: Pick<RunInputs, 'parameters' | 'interventions'>,
): number {
  const declared = isByHand(parameters) ? Math.round((byHand?.readyMs ?? 0) * NS_PER_MS) : 0
  return Math.min(declared, ...interventions.map(({ time }) => time))
}

/** The time before which a time limit must not end the run, so that the user's last action can take effect. */
export function earliestEndNs({ byHand }: ScenarioDocument, inputs: RunInputs): number {
  const { parameters, interventions, horizonNs = 0 } = inputs
  if (!byHand?.settleMs || !isByHand(parameters)) return horizonNs
  const settleNs = Math.round(byHand.settleMs * NS_PER_MS)
  return Math.max(horizonNs, ...interventions.map(({ time }) => time + settleNs))
}

/** By hand, the parameters of the lesson's own workload and faults do nothing, so they are left out. */
export function applicableParameters(
  { switches, byHand }: ScenarioDocument,
  values: RunInputs['parameters'] = {},
): readonly Parameter[] {
  return isByHand(values) ? switches.filter(({ key }) => !byHand?.unused?.includes(key)) : switches
}

const offersOperations = ({ switches }: ScenarioDocument): boolean =>
  switches.some((each) => each.key === 'byHand' && each.default === 'off')

export const runsShell = ({ processes }: ScenarioDocument): boolean =>
  processes.some(({ program }) => program === SHELL_PROGRAM)

export const hasSandbox = (document: ScenarioDocument): boolean =>
  offersOperations(document) || runsShell(document)
