/** The cuts of a cable, named by the machines that they cut off, because a stage does not show metres. */

import { cableMenu, type FaultChoice, type Place } from '../../../analysis/faults/fault-menu.ts'
import { joinWithAnd } from '../../../analysis/wording/describe-intervention.ts'
import { MAIN_NETWORK, networksOf } from '../../../simulation/trace/networks.ts'

const MOST_NAMED = 5

const isGateway = ({ role }: { readonly role: string }): boolean => role === 'gateway'

/** There is one between each two neighbours, except within the pool. Empty if `name` is no cable. */
export function namedCuts(place: Place, name: string): FaultChoice[] {
  const network = networksOf(place.setup).find((each) => each.name === name)
  if (network?.kind !== 'bus') return []
  const taps = network.attachments
    .toSorted((a, b) => a.metre - b.metre)
    .flatMap(({ host, metre }) =>
      place.setup.hosts.filter(({ entity }) => entity === host).map((each) => ({ ...each, metre })),
    )
  return taps.flatMap((right, i) => {
    const left = taps[i - 1]
    if (!left || right.metre - left.metre < 2) return []
    if (left.role === 'pool' && right.role === 'pool') return []
    // On a further cable, the gateway's side keeps the rest of the system.
    const isLeft = name === MAIN_NETWORK ? 2 * i <= taps.length : taps.slice(i).some(isGateway)
    const side = (isLeft ? taps.slice(0, i) : taps.slice(i)).map((tap) =>
      isGateway(tap) ? `${tap.name} with the site behind it` : tap.name,
    )
    const label =
      side.length > MOST_NAMED
        ? `Cut it between ${left.name} and ${right.name}`
        : `Cut off ${joinWithAnd(side)}`
    const [cut] = cableMenu(place, (left.metre + right.metre) / 2, network.entity).choices
    return cut?.vain === null ? { ...cut, label } : []
  })
}
