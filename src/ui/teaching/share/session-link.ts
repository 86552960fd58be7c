/** The links that open a typed session or a scenario at its start, with its actions or without them. */
import { BEGIN } from '../../../analysis/cursors.ts'
import type { LinkState } from '../../../sharing/links/state.ts'
import type { AppState } from '../../store/app-state.ts'
import { runModeOf } from '../../store/modes/mode.ts'
import { startOfReplay } from '../../store/modes/replay.ts'
import { openingLines } from '../../store/modes/shell.ts'

/** A session in a lecture, or among a teacher's steps, is shared with those. */
export const isSharedAsSession = (state: AppState): boolean =>
  (runModeOf(state).kind === 'shell' || state.ownScenario !== null) &&
  !state.lecture &&
  !state.annotation

export function replayLink(state: AppState, here: LinkState): LinkState {
  const { inputs, document, fingerprint, ownScenario } = here
  const { inside, left, pane, card, whatIf, topic, timeRange, diagramZoom, ...view } = here.view
  return {
    inputs,
    ...(document && { document }),
    ...(fingerprint && { fingerprint }),
    ownScenario: ownScenario ?? { title: state.document?.title ?? '', instructions: '' },
    cursor: startOfReplay(state),
    selection: null,
    view: { ...view, compare: null },
  }
}

/** The user's machines and values, in an empty Sandbox. */
export function emptySessionLink(state: AppState, here: LinkState): LinkState {
  const { fingerprint, inputs, ...link } = replayLink(state, here)
  const { horizonNs, ...run } = inputs
  const { title = '', instructions = '' } = link.ownScenario ?? {}
  return {
    ...link,
    inputs: { ...run, interventions: openingLines(state) },
    ownScenario: { title, instructions },
    cursor: BEGIN,
  }
}
