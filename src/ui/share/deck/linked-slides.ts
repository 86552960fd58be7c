/** The slides of one link in a lecture, which may lead to a lesson, a challenge, an experiment, a rule's demonstration or a Sandbox. */
import { defaultInputs } from '../../../document/default-inputs.ts'
import { isByHand } from '../../../trace/calls.ts'
import { experimentProgress } from '../../experiment/experiment-text.tsx'
import { harmSentence } from '../../experiment/harms.tsx'
import type { AppState, Opening } from '../../store/app-state.ts'
import { explanationHere } from '../../store/changes/experiment.ts'
import { isChangedHere } from '../../store/changes/faults.ts'
import { openedRun } from '../../store/links/opening.ts'
import { demonstrationHere } from '../../store/modes/mode.ts'
import { ALL_EVENTS } from '../../store/pictures/experiment-focus.ts'
import { challengeHere } from '../../store/scenario.ts'
import { visitRun } from '../walk-lesson.ts'
import { captionOf, noticesOf, rulesInNotes, terminalOf } from './lesson-slides.ts'
import { markedParagraph, plainParagraph, type Slide } from './slide.ts'
import { drawDiagram } from './slide-picture.tsx'

/** The parameters and the seed of the main run, whichever run the link shows. */
export function mainInputsOf(opening: Opening): Opening['inputs'] {
  const { document, inputs, main } = opening
  return openedRun(opening) === null && !main ? inputs : { ...defaultInputs(document), ...main }
}

function experimentSlide(state: AppState, url: string): Slide {
  const explanation = explanationHere(state)
  const result = explanation?.steps.at(-1)
  const title = result?.title ?? state.document?.title ?? ''
  const harms = (explanation?.harms ?? []).map((harm) => harmSentence(harm, title))
  const events = (result?.causes ?? []).map(({ number, sentence }) => ({
    ...markedParagraph(sentence),
    number,
  }))
  return {
    title,
    caption: [
      ...noticesOf(state),
      ...(demonstrationHere(state) ? [markedParagraph(`**${experimentProgress(state)}**`)] : []),
      ...captionOf(state, result?.text),
      ...harms.map((sentence) => markedParagraph(sentence)),
      ...events,
      ...terminalOf(state),
    ],
    notes: rulesInNotes(state),
    url,
    draw: () => drawDiagram({ ...state, unfolded: [...state.unfolded, ALL_EVENTS] }),
  }
}

/** Null if the link leads to a lesson, which has a slide for each page. */
export async function singleSlide(
  opening: Opening,
  url: string,
  signal: AbortSignal,
): Promise<Slide | null> {
  const { document, inputs, challenge, entersSandbox, demonstration } = opening
  const hasOperations = !demonstration && openedRun(opening) === null && isByHand(inputs.parameters)
  // A Sandbox keeps running, so no picture stands for it.
  if (entersSandbox || (hasOperations && !opening.showsAccount)) {
    const caption = [plainParagraph('The link on this slide opens the Sandbox.')]
    return { title: document.title, isTitle: true, caption, notes: [], url }
  }
  if (!challenge && !demonstration && inputs.interventions.length === 0) return null
  const state = await visitRun(opening, signal)
  const task = challengeHere(state)
  if (!task) return isChangedHere(state) ? experimentSlide(state, url) : null
  return {
    title: `Challenge: ${document.title}`,
    caption: captionOf(state, task.goal),
    notes: task.hint ? [`Hint. ${task.hint}`] : [],
    url,
    draw: () => drawDiagram(state),
  }
}
