/** Checks that a document has the machine, process or network that a fault names. */

import { actsOn } from '../../../simulation/trace/actions.ts'
import { type Intervention, machinesIn } from '../../../simulation/trace/run-inputs.ts'
import { isNetworkName } from '../binding/topology.ts'
import { runsShell } from '../by-hand.ts'
import type { ScenarioDocument } from '../document.ts'
import { machinesOf } from '../machines.ts'
import { standardIdentity } from '../names.ts'
import { quoteValue } from '../refusal.ts'
import { identityProblem } from './identities.ts'

/** A partition that names a machine probably means to isolate it. */
function cableProblem(document: ScenarioDocument, target: string): string | null {
  if (isNetworkName(document, target) || target === 'ether') return null
  if (document.networks) return `there is no network ${quoteValue(target)}`
  return 'only the cable can be cut and healed: target is "cable", and amount the metre of a cut; the action "isolate" cuts off machines'
}

/** Null if the target exists. */
export function targetProblem(
  document: ScenarioDocument,
  { action, target: given }: Pick<Intervention, 'action' | 'target'>,
): string | null {
  const target = standardIdentity(document, given)
  if (actsOn(action, 'network')) return cableProblem(document, target)
  const isHost = machinesOf(document.hosts)
  const at = target.lastIndexOf('@')
  const names = actsOn(action, 'link') ? target.split(/[,@]/) : machinesIn(target)
  // Stored files may halt a machine that they lack, and must still open.
  const host =
    actsOn(action, 'machine', 'machines', 'link') && action !== 'halt'
      ? (names.find((name) => !isHost(name)) ?? names[0] ?? null)
      : action === 'destroy'
        ? (target.split('.')[0] as string)
        : at > 0
          ? target.slice(at + 1)
          : null
  // A shell starts a process for whatever is typed, so only the machine of a message's sender is known beforehand.
  const rest = actsOn(action, 'message') && runsShell(document) ? /[.@].*/ : /[@,].*/
  return host === null || isHost(host) || (at > 0 && isNetworkName(document, host))
    ? identityProblem(document, target.replace(rest, ''))
    : `there is no machine ${quoteValue(host)} to ${action}`
}
