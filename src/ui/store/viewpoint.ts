/** What the user has chosen to look at in a run, which a link holds beside the run and the instant. */
import { type LinkState, type LinkView, USUAL_VIEW } from '../../share/state.ts'
import type { AppState, Viewpoint } from './app-state.ts'

export const USUAL_VIEWPOINT: Viewpoint = {
  pane: 'story',
  figure: null,
  topic: null,
  chosenEvent: null,
  layer: USUAL_VIEW.layer,
  diagramZoom: null,
  timeRange: null,
  unfolded: [],
  whatIf: { kind: 'crash', window: null },
}

/** What belongs to a tab that is not shown is left out. */
export function linkedViewpoint(state: AppState): Omit<LinkView, 'compare'> {
  const { tab, pane, figure, topic, chosenEvent, layer, diagramZoom, timeRange, unfolded } = state
  return {
    layer,
    ...(pane === 'what-if'
      ? { whatIf: state.whatIf }
      : pane !== 'story' && pane !== 'why' && { pane }),
    ...(figure !== null && { figure }),
    ...(topic !== null && { topic }),
    ...(chosenEvent !== null && { chosenEvent }),
    ...(tab === 'diagram'
      ? diagramZoom && { diagramZoom }
      : { tab, ...(timeRange && { timeRange }) }),
    ...(unfolded.length > 0 && (tab !== 'diagram' || state.experiment) && { unfolded }),
  }
}

export function viewpointOf({ view, why }: LinkState): Viewpoint {
  const { tab, isToScale, code, compare, ...chosen } = view
  return {
    ...USUAL_VIEWPOINT,
    ...chosen,
    ...(view.whatIf && { pane: 'what-if' }),
    ...(why !== undefined && { pane: 'why' }),
  }
}
