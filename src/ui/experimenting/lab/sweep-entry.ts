/** The way from a lesson to the lab's sweep of the run on screen. */
import { changedParameters, type Values } from '../../../scenario/document/parameters.ts'
import { formatIntervention } from '../../../sharing/links/interventions.ts'
import type { RunInputs } from '../../../simulation/trace/run-inputs.ts'
import type { AppState } from '../../store/app-state.ts'
import { differingValues } from '../../store/changes/values.ts'

export interface SecondLine {
  /** The values in which a second line differs from the first. */
  readonly second: Values
  /** The second line's faults and operations, unless they are the first's. */
  readonly secondActions: readonly string[] | null
}

/** An empty `do2` says that the second line has no faults, although the first may. */
export function appendSecondLine(
  query: URLSearchParams,
  { second, secondActions }: SecondLine,
): void {
  for (const [key, value] of Object.entries(second)) query.append('set2', `${key}:${value}`)
  if (secondActions?.length === 0) query.set('do2', '')
  for (const action of secondActions ?? []) query.append('do2', action)
}

/** A sweep cannot run a scenario on to a Sandbox's horizon. */
export const canSweep = ({ document, inputs, base, embed, presenting }: AppState): boolean =>
  !(base || embed || presenting || inputs?.horizonNs) && !!document?.switches.length

/** The lab knows only the library's scenarios. It would keep this run's instants, which a text's lines do not. */
export const offersSweep = (state: AppState): boolean =>
  !state.authored && state.ownScenario?.text === undefined && canSweep(state)

/** The sweep has the run's values, faults and seed, so its points lie on the card's curve. `rival` is the run of the card's second curve. */
export function sweepQuery(
  { document, inputs, card }: AppState,
  subject?: { switch: string; metric: string; values: string },
  rival?: RunInputs,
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
  const actions = inputs.interventions.map(formatIntervention)
  for (const action of actions) query.append('do', action)
  if (rival) {
    const its = rival.interventions.map(formatIntervention)
    appendSecondLine(query, {
      second: differingValues(document, rival, inputs),
      secondActions: its.join() === actions.join() ? null : its,
    })
  }
  return query.toString()
}
