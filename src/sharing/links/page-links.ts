/** Links that name a page of a library lesson, in place of a run and an instant. */
import { withHorizonOf } from '../../scenario/document/horizon.ts'
import type { LessonPage } from '../../scenario/document/story/pages.ts'
import { type LinkState, USUAL_VIEW } from './state.ts'

/** False if the link holds work of the user's, or points at something in its run. */
export function mayNamePage(link: LinkState): boolean {
  const { document, edit, annotation, challenge, main, changes, experiment, record, why } = link
  const { compare, whatIf, timeRange, inside, chosenEvent } = link.view
  const own = [document, edit, annotation, link.ownScenario, challenge, main, changes, experiment]
  return [...own, record, why, compare, whatIf, timeRange, inside, chosenEvent].every(
    (part) => part === undefined || part === null,
  )
}

/** The link to a page, with the lecture, round, selection and view of `link`. */
export function linkToPage(link: LinkState, page: LessonPage): LinkState {
  const { inputs, lecture, practice, selection, selectedIn, view } = link
  return {
    inputs: withHorizonOf({ ...inputs, parameters: {}, seed: 1, interventions: [] }, undefined),
    cursor: { time: 0, ordinal: 0 },
    page,
    ...(lecture && { lecture }),
    ...(practice && { practice }),
    selection,
    ...(selectedIn && { selectedIn }),
    // Each step sets the layer of the list of events, so only an open list keeps the user's.
    view: view.pane === 'events' ? view : { ...view, layer: USUAL_VIEW.layer },
  }
}
