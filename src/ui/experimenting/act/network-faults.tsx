/** Partitions the network or breaks one link, between machines that are ticked, and heals it. */
import { type ReactElement, useState } from 'react'
import {
  cableMenu,
  type FaultChoice,
  isolateChoice,
  middleMetre,
  type Place,
  shownName,
} from '../../../analysis/faults/fault-menu.ts'
import { disconnectChoice } from '../../../analysis/faults/fault-menu-protocol.ts'
import { joinWithAnd } from '../../../analysis/wording/describe-intervention.ts'
import { targetProblem } from '../../../scenario/document/schema/base-schemas.ts'
import { networksOf } from '../../../simulation/trace/networks.ts'
import type { AppState } from '../../store/app-state.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { mayUse } from '../../store/scenario.ts'
import { readAmount } from './act-with-amount.tsx'
import { Acts, hasOnlyStations, permittedFaults } from './faults.tsx'
import { sidesOfPartition } from './partition-sides.ts'

const NAMED = 8
const sideWords = (place: Place, names: readonly string[]): string =>
  names.length > NAMED
    ? `${names.length} machines`
    : joinWithAnd(names.map((name) => shownName(place, name)))

const healOf = (place: Place): FaultChoice | undefined =>
  networksOf(place.setup)
    .flatMap(({ entity }) => cableMenu(place, 0, entity).choices)
    .find(({ intervention, vain }) => intervention.action === 'heal' && vain === null)

export function Heal({ place }: { readonly place: Place }): ReactElement {
  const heal = healOf(place)
  const state = useAppStore().getState()
  return <Acts choices={permittedFaults(state, heal && [heal])} />
}

/** It replaces the present partition, so that there are two sides, as its label says. */
function partitionOf(place: Place, state: AppState, side: readonly string[]): FaultChoice {
  const names = place.setup.hosts.map(({ name }) => name)
  const one = names.filter((name) => side.includes(name))
  const other = names.filter((name) => !side.includes(name))
  const { vain, intervention } = isolateChoice(place, one.length > other.length ? other : one)
  const heal = healOf(place)
  const first = permittedFaults(state, heal && [heal])[0]?.intervention
  const relation = first ? ' instead' : heal ? ', on top of the present partition' : ''
  return {
    label: `Partition ${sideWords(place, one)} from ${sideWords(place, other)}${relation}`,
    vain: vain ?? (targetProblem('isolate', intervention.target) && 'both sides are too large'),
    intervention,
    first,
  }
}

interface Props {
  readonly place: Place
  /** It is ticked at first. */
  readonly machine?: string | undefined
}

export function NetworkFaults({ place, machine = '' }: Props): ReactElement | null {
  const state = useAppStore().getState()
  const names = place.setup.hosts.map(({ name }) => name)
  const [one, setChosen] = useState(names.filter((name) => name === machine))
  const [hasSides, hasLinks] = [
    mayUse(state, 'isolate') && !hasOnlyStations(place),
    place.setup.protocol && mayUse(state, 'disconnect'),
  ]
  if (names.length < 2 || !(hasSides || hasLinks)) return null
  const partition = partitionOf(place, state, one)
  const links =
    hasLinks && one.length === 2 ? [one.join(), one.join('@'), one.toReversed().join('@')] : []
  const purposes = [hasSides && 'one side of a partition', hasLinks && 'the two ends of a link']
  return (
    <>
      <fieldset className="machine-choices">
        <legend>Choose {purposes.filter(Boolean).join(', or ')}</legend>
        {names.map((name) => (
          <label key={name}>
            <input
              type="checkbox"
              checked={one.includes(name)}
              onChange={({ target }) =>
                setChosen(
                  names.filter((each) => (each === name ? target.checked : one.includes(each))),
                )
              }
            />
            {shownName(place, name)}
          </label>
        ))}
      </fieldset>
      <Acts choices={hasSides && one[0] ? [partition] : []} />
      <Acts choices={links.map((link) => disconnectChoice(place, link))} />
    </>
  )
}

const CUT = 'Cut the cable'

/** The cable is everybody's, so it can always be cut, at a metre that is typed. Any other network has its own menu. */
export function CableCut({ place }: { readonly place: Place }): ReactElement | null {
  const [network] = networksOf(place.setup)
  const typed = useApp((s) => s.lastArguments[CUT])
  const mayCut = useApp((s) => mayUse(s, 'cut')) && place.setup.hosts.length > 1
  if (!mayCut || place.setup.protocol || network?.kind !== 'bus') return null
  const usual = middleMetre(network)
  const amount = { unit: 'm', usual, counts: 1, joined: 'at', most: network.metres }
  const [cut] = cableMenu(place, usual).choices
  const { value } = readAmount(typed ?? String(usual), CUT, 'cut', amount)
  return (
    <>
      <Acts choices={cut ? [{ ...cut, label: CUT, amount }] : []} />
      <p role="status">{value === null ? '' : sidesOfPartition(place, value)}</p>
    </>
  )
}
