/** The one slide of a lecture's challenge or own page, such as an experiment, a rule's demonstration or a Sandbox. */

import { budgetWords } from '../../../../many-runs/search/results/challenge.ts'
import type { StudentsAddress } from '../../../../sharing/links/students-link.ts'
import { isByHand } from '../../../../simulation/trace/calls.ts'
import { experimentProgress } from '../../../experimenting/experiment/experiment-progress.ts'
import { harmSentence } from '../../../experimenting/experiment/harms.tsx'
import type { AppState, Opening } from '../../../store/app-state.ts'
import { explanationHere } from '../../../store/changes/experiment.ts'
import { isChangedHere } from '../../../store/changes/faults.ts'
import { openedRun } from '../../../store/links/opening.ts'
import { demonstrationHere } from '../../../store/modes/mode.ts'
import { titleHere } from '../../../store/own-scenario.ts'
import { ALL_EVENTS } from '../../../store/pictures/experiment-focus.ts'
import { challengeHere } from '../../../store/scenario.ts'
import { visitRun } from '../walk-lesson.ts'
import { captionOf, noticesOf, rulesInNotes, stepSlide, terminalOf } from './lesson-slides.ts'
import { markedParagraph, plainParagraph, type Slide } from './slide.ts'
import { drawDiagram } from './slide-picture.tsx'

function experimentSlide(state: AppState, url: StudentsAddress): Slide {
  const explanation = explanationHere(state)
  const result = explanation?.steps.at(-1)
  const title = result?.title ?? titleHere(state) ?? ''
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

function slideOf(state: AppState, url: StudentsAddress): Slide {
  const task = challengeHere(state)
  if (!task)
    return isChangedHere(state) ? experimentSlide(state, url) : { ...stepSlide(state), url }
  return {
    title: `Challenge: ${state.document?.title}`,
    caption: [...captionOf(state, task.goal), plainParagraph(`Budget: ${budgetWords(task)}`)],
    notes: task.hint ? [`Hint. ${task.hint}`] : [],
    url,
    draw: () => drawDiagram(state),
  }
}

/** The slide, and the state that its picture shows if it has one. */
export async function singleSlide(
  opening: Opening,
  url: StudentsAddress,
  signal: AbortSignal,
): Promise<Slide & { readonly state?: AppState }> {
  const { document, inputs, entersSandbox, demonstration, isMap } = opening
  const hasOperations = !demonstration && openedRun(opening) === null && isByHand(inputs.parameters)
  // A Sandbox keeps running, and a map is there to choose from, so no picture stands for either.
  if (entersSandbox || isMap || (hasOperations && !opening.showsAccount)) {
    const caption = [plainParagraph(`The link opens the ${isMap ? '“What if?” map' : 'Sandbox'}.`)]
    return { title: document.title, isTitle: true, caption, notes: [], url }
  }
  const state = await visitRun(opening, signal)
  return { ...slideOf(state, url), state }
}
