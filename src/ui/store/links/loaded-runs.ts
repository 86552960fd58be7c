/** Compares a link with the runs that the page has, so that Back and Forward need not simulate them again. */
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { changedParameters } from '../../../scenario/document/parameters.ts'
import type { AppState, Opening } from '../app-state.ts'
import { experimentHere } from '../modes/mode.ts'
import { experimentOf, mainOf } from './link.ts'

/** Whether a link is to the run on screen. */
export function sameRun(state: AppState, opening: Opening): boolean {
  const { inputs, document } = state
  if (state.screen !== 'scenario' || !inputs || !document) return false
  const key = (one: typeof inputs, its: ScenarioDocument): string =>
    JSON.stringify([
      one.scenario,
      one.seed,
      one.horizonNs,
      changedParameters(its, one.parameters),
      one.interventions.map(({ time, cut: crashPoint, action, target, amount, text }) => [
        text,
        time,
        crashPoint,
        action,
        target,
        amount,
      ]),
    ])
  return (
    key(inputs, document) === key(opening.inputs, opening.document) &&
    JSON.stringify(mainOf(document, state.named === null ? null : state.main)) ===
      JSON.stringify(mainOf(opening.document, opening.main)) &&
    JSON.stringify(state.changes) === JSON.stringify(opening.changes ?? {}) &&
    experimentOf(state).main === undefined &&
    (experimentOf(state).experiment === undefined) === (opening.experiment === undefined) &&
    (experimentHere(state) ?? { page: opening.step }).page === opening.step &&
    state.authored === opening.authored &&
    (['annotation', 'challenge', 'lecture'] as const).every(
      (part) => JSON.stringify(state[part]) === JSON.stringify(opening[part] ?? null),
    ) &&
    (!state.authored || JSON.stringify(document) === JSON.stringify(opening.document))
  )
}
