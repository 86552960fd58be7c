/** What the user has chosen to look at in a run, which a link holds beside the run and the instant. */

import type { LinkState, LinkView } from '../../../sharing/links/state.ts'
import type { AppState, Viewpoint } from '../app-state.ts'
import { movedSlider } from '../changes/passing-values.ts'
import { fieldsWith } from '../fields.ts'
import { experimentHere } from '../modes/mode.ts'
import { unfoldedInLink } from '../pictures/history-fold.ts'
import { isProtocolTab } from '../pictures/protocol-tabs.ts'

/** What belongs to a tab that is not shown is left out. */
export function linkedViewpoint(state: AppState): Omit<LinkView, 'compare'> {
  const { tab, pane, figure, inside, exits, chosenEvent, layer, diagramZoom, timeRange } = state
  const unfolded = unfoldedInLink(state)
  const left = exits.find((exit) => exit.inside === null)?.playback?.cursor
  // The account of a value is about the card's parameter.
  const card =
    pane === 'parameters' || state.mode.kind === 'experiment' ? state.card : movedSlider(state)
  return {
    layer,
    ...(inside !== null && { inside, ...(left && { left }) }),
    ...(state.mode.kind === 'map' && { whatIf: state.whatIf }),
    ...(state.listsSuggestions && { pane: 'try' }),
    ...(pane !== 'story' && pane !== 'why' && { pane }),
    ...(card !== null && { card }),
    ...(figure !== null && { figure }),
    ...(state.comparison && state.topic !== null && { topic: state.topic }),
    ...(chosenEvent !== null && { chosenEvent }),
    ...(state.rulePart !== null && { rulePart: state.rulePart }),
    ...(tab === 'diagram'
      ? diagramZoom && { diagramZoom }
      : { tab, ...(!isProtocolTab(tab) && timeRange && { timeRange }) }),
    ...(tab === 'timeline' && state.timelineAxis && { timelineAxis: state.timelineAxis }),
    ...(state.hidesMachines && { hidesMachines: true }),
    ...(unfolded.length > 0 && (tab !== 'diagram' || experimentHere(state)) && { unfolded }),
  }
}

export function viewpointOf({ view, why }: LinkState): Viewpoint {
  const { tab, code, compare, left, pane = 'story', ...chosen } = view
  return {
    ...fieldsWith('link', 'view'),
    ...chosen,
    ...(left &&
      view.inside && {
        exits: [{ inside: null, playback: { cursor: left, playing: false, approach: null } }],
      }),
    // The list of suggestions was once a pane of its own, and keeps that name in links.
    ...(pane === 'try' ? { listsSuggestions: true } : { pane }),
    ...(why !== undefined && { pane: 'why' }),
  }
}
