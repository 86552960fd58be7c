/** The one or two runs that the cursor moves through. */

import { hasMainCable } from '../../../simulation/trace/networks.ts'
import type { Trace } from '../../../simulation/trace/trace.ts'
import type { AppState, EventScale, RunView } from '../app-state.ts'

export function runsOnScreen({ run, other }: Pick<AppState, 'run' | 'other'>): readonly RunView[] {
  if (!run) return []
  return other ? [run, other] : [run]
}

/** The time of the last record, in ns; 0 for an empty trace. */
export function lastTime(trace: Trace): number {
  return trace.length > 0 ? trace.time(trace.length - 1) : 0
}

/** The later end of the runs on screen, in ns. */
export function endOnScreen(state: Pick<AppState, 'run' | 'other'>): number {
  return Math.max(0, ...runsOnScreen(state).map(({ trace }) => lastTime(trace)))
}

/** Python protocols run on abstract nodes, which have no cable. */
export const hasWire = ({ run }: Pick<AppState, 'run'>): boolean =>
  run !== null && hasMainCable(run.setup) && run.setup.hosts.length > 1

/** Where the cable does not matter to a lesson, the Wire is under More. A teacher's steps keep their lesson's tabs. */
export const hasWireTab = (state: AppState): boolean =>
  hasWire(state) && (state.document?.view?.wireTab ?? (state.base ?? state).authored)

export const NOTHING_SELECTED: Pick<AppState, 'selection'> = { selection: null }

/** Whether the requested run has arrived completely and its steps are placed. */
export function isRunComplete({ run, inputs, stepsLocated }: AppState): boolean {
  return run !== null && run.inputs === inputs && stepsLocated
}

export const scaleOf = ({ scale, run }: AppState): EventScale | null =>
  scale?.trace === run?.trace ? scale : null

/** Ends a comparison, moving the selection to the first run. */
export function withoutComparison({
  selection,
}: AppState): Pick<AppState, 'comparison' | 'selection'> {
  return {
    comparison: null,
    selection: selection?.comparedRun === 2 ? { entity: selection.entity } : selection,
  }
}
