/** What has become of each of the user's actions at the instant on screen. */

import {
  type ActionResult,
  actionResults,
  LATER,
  type ResultAt,
} from '../../../analysis/sandbox/action-results.ts'
import type { Instant } from '../../../analysis/sandbox/operation-rows.ts'
import type { Intervention } from '../../../simulation/trace/run-inputs.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import type { AppState, RunView } from '../../store/app-state.ts'
import { clockOf } from '../../store/playback/sandbox-clock.ts'
import { shownState } from '../../store/runs/held.ts'
import { runHere } from './press-rows.ts'

export type { ActionResult }

const NO_RESULTS: ReadonlyMap<Intervention, ActionResult> = new Map()

interface Known {
  readonly all: Map<Intervention, ResultAt>
  readonly instant: Instant
  readonly results: ReadonlyMap<Intervention, ActionResult>
}

const known = new WeakMap<RunView, Known>()

const isSame = (a: ActionResult, b: ActionResult | undefined): b is ActionResult =>
  a.state === b?.state && a.words === b.words && a.note === b.note

/** An action whose run is still being simulated has no entry. The map and each result stay the same object until they change. */
export function resultsHere(state: AppState): ReadonlyMap<Intervention, ActionResult> {
  const [shown, run] = [shownState(state), runHere(state)]
  const model = lessonModelOf(run)
  if (!run || !model) return NO_RESULTS
  const { cursor } = shown
  const prefix = run.trace.prefix(cursor)
  const instant = { prefix, isSettled: cursor.time >= (clockOf(shown)?.settledNs ?? 0) }
  const last = known.get(run)
  if (last?.instant.prefix === prefix && last.instant.isSettled === instant.isSettled)
    return last.results
  const all = last?.all ?? actionResults(run, model)
  const entries = run.inputs.interventions.map((action) => {
    const [now, before] = [all.get(action)?.(instant) ?? LATER, last?.results.get(action)]
    return [action, isSame(now, before) ? before : now] as const
  })
  const isUnchanged = last && entries.every(([action, now]) => last.results.get(action) === now)
  const results = isUnchanged ? last.results : new Map(entries)
  known.set(run, { all, instant, results })
  return results
}
