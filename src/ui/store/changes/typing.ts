/** A typed line is an intervention at the cursor. What it causes plays message by message. */

import type { StoreApi } from 'zustand'
import { indexesOf } from '../../../analysis/lesson/records.ts'
import { lastEventNs } from '../../../analysis/sandbox/session-pace.ts'
import { countWhile } from '../../../base/search.ts'
import type { Cursor } from '../../../simulation/trace/cursor.ts'
import { isTyped, type RunInputs } from '../../../simulation/trace/run-inputs.ts'
import { TYPED_LINES_MAX } from '../../../simulation/trace/terminal.ts'
import type { TypedFault } from '../../../simulation/trace/typed-faults.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import type { AppState, Store } from '../app-state.ts'
import { goOnInside, stayingInside } from '../inside/entering.ts'
import { changeRun } from '../modes/change-run.ts'
import { beforeLine, sessionTab } from '../modes/shell.ts'
import { endOf } from '../playback/lesson-playback.ts'
import { showConsequences } from '../playback/sandbox-clock.ts'
import { sortedByTime } from './added.ts'
import { watchTargets } from './by-hand.ts'
import { isGivenFault } from './faults.ts'
import { followMessages } from './session-faults.ts'

/** A new session takes the document's values for sessions, unless they would alter a running command or a fault. */
function parametersOf({ document, inputs, run, cursor }: AppState): RunInputs['parameters'] {
  const count = (type: 'commandBegun' | 'commandEnded'): number =>
    run ? countWhile(indexesOf(run.trace, type), (at) => at < run.trace.prefix(cursor)) : 0
  const isNew =
    inputs?.interventions.length === 0 && count('commandBegun') === count('commandEnded')
  return { ...(isNew && document?.sessionParameters), ...inputs?.parameters }
}

/** A suggestion or a menu names its instant, `at`. Undo still returns to the one on screen. */
export function typeAtCursor(
  store: StoreApi<Store>,
  target: string,
  text: string,
  fault?: TypedFault,
  at?: Cursor,
): void {
  const shown = store.getState()
  const state = at ? { ...shown, cursor: at } : shown
  // Typing takes over from a named run, as it does from the tour.
  const before =
    state.inputs?.interventions.filter(
      (each) => each.time <= state.cursor.time || !isGivenFault(state, each),
    ) ?? []
  if (!fault && before.filter(isTyped).length >= TYPED_LINES_MAX)
    return state.notify({
      sentence: `A run has at most ${TYPED_LINES_MAX} typed lines. Save it under Share, or undo a line.`,
    })
  // From the end of the run the worker can continue instead of starting over.
  const model = lessonModelOf(state.run)
  const isIdle =
    !at && model !== null && !model.setup.otherUsers && state.cursor.time >= lastEventNs(model)
  const time = Math.ceil(Math.max(state.cursor.time, isIdle ? endOf(state).time : 0) / 1e6) * 1e6
  const line = { time, ...(fault ?? { action: 'type', target, text }) }
  const interventions = sortedByTime([...before, line])
  const inputs = state.inputs && { ...state.inputs, parameters: parametersOf(state), interventions }
  const along = { named: null, selection: null, waiting: state.waiting }
  const cursor = { time, ordinal: -1 }
  const [follow, reportTargets] = [followMessages(store), watchTargets(store)]
  if (inputs)
    changeRun(
      store,
      inputs,
      {
        ...along,
        ...beforeLine(shown),
        cursor,
        tab: sessionTab(state),
        ...(fault && stayingInside(state)),
      },
      () =>
        follow(() => {
          reportTargets()
          if (!fault || !goOnInside(store, state, time)) showConsequences(store, target)
        }),
    )
}
