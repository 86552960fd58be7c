/** Links that open a lesson or challenge at its start. */
import { BEGIN } from '../../../analysis/cursors.ts'
import { startOf } from '../../../many-runs/search/results/challenge.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import {
  isComposed,
  namedInputs,
  runKey,
  runOfStep,
  TAKEAWAY,
  takeawayPicture,
} from '../../../scenario/document/story/pictures.ts'
import { type LinkState, USUAL_VIEW } from '../../../sharing/links/state.ts'
import type { Opening } from '../../store/app-state.ts'
import { mainOf } from '../../store/links/link.ts'
import { openedRun } from '../../store/links/opening.ts'
import { openedPage } from '../../store/story/pages.ts'

/** Keeps the settings of the main run, but not the user's faults, which may be a solution. */
export function fromStart(
  link: LinkState,
  document: ScenarioDocument,
  main: LinkState['main'],
): LinkState {
  const { page, isExact, step, answer, fingerprint, ownScenario, ...ofRun } = link
  const { main: _, selectedIn, record, experiment, demonstration, why, ...kept } = ofRun
  const start = {
    ...kept,
    cursor: BEGIN,
    selection: null,
    view: USUAL_VIEW,
  }
  const challenge = document.challenges?.find(({ id }) => id === link.challenge)
  if (challenge) return { ...start, inputs: startOf(document, challenge) }
  const [inputs, settings] = [defaultInputs(document), mainOf(document, main)]
  return isComposed(document)
    ? { ...start, inputs, ...settings }
    : { ...start, inputs: { ...inputs, ...settings.main } }
}

/** In a lecture a lesson is shown from its start. A rule's demonstration, two runs, a map or a run that the user has changed, is worth showing at its instant. */
export function forLecture(link: LinkState, opening: Opening): LinkState {
  const { document, inputs, step, answer, main } = opening
  if ((opening.demonstration || opening.compare || opening.isMap) && !opening.challenge) return link
  if (opening.challenge || answer || openedPage(opening)) return fromStart(link, document, main)
  const page =
    step === TAKEAWAY ? takeawayPicture(document) : document.story.find(({ id }) => id === step)
  const named = (page && runOfStep(document, page)) ?? openedRun(opening)
  const given = named === null ? { ...inputs, interventions: [] } : namedInputs(document, named)
  if (runKey(document, inputs) !== runKey(document, given)) return link
  return fromStart(link, document, named === null ? inputs : main)
}
