/** The way from a lesson to the lab's sweep of the run on screen. */
import { changedParameters } from '../../document/parameters.ts'
import { formatIntervention } from '../../share/interventions.ts'
import type { AppState } from '../store/app-state.ts'

/** The lab knows only the library's scenarios, and cannot run them on to a Sandbox's horizon. */
export const offersSweep = ({
  document,
  inputs,
  authored,
  base,
  embed,
  presenting,
}: AppState): boolean =>
  !(authored || base || embed || presenting || inputs?.horizonNs) && !!document?.switches.length

/** The sweep has the run's values, faults and seed, so its points lie on the card's curve. */
export function sweepQuery(
  { document, inputs, card }: AppState,
  subject?: { switch: string; metric: string; values: string },
): string {
  if (!document || !inputs) return ''
  const query = new URLSearchParams({
    view: 'sweep',
    scenario: document.id,
    ...(subject ?? (card && { switch: card })),
    seeds: '1',
  })
  query.set('firstSeed', String(inputs.seed))
  for (const [key, value] of Object.entries(changedParameters(document, inputs.parameters)))
    query.append('set', `${key}:${value}`)
  for (const each of inputs.interventions) query.append('do', formatIntervention(each))
  return query.toString()
}
