/** What a teacher's lesson or lecture shows, read from the page's store as a class would see it. */
import { changedParameters } from '../../scenario/document/parameters.ts'
import { formatIntervention } from '../../sharing/links/interventions.ts'
import type { AppState } from '../../ui/store/app-state.ts'
import { answerHere, isAtTakeaway, placeOf } from '../../ui/store/modes/mode.ts'
import { figuresHere } from '../../ui/store/pictures/step-focus.ts'
import { tabHere } from '../../ui/store/pictures/tab.ts'
import { isRound } from '../../ui/store/scenario.ts'
import { pageText } from '../../ui/store/story/page-text.ts'
import type { testPage } from '../page/page.ts'
import { drawnIn } from './screen-facts.ts'

type Page = ReturnType<typeof testPage>

const PRESSES_MAX = 60

const runOf = ({ document, inputs }: AppState): object => ({
  seed: inputs.seed,
  parameters: changedParameters(document, inputs.parameters),
  actions: inputs.interventions.map(formatIntervention),
})

function teachersPage(state: AppState): { facts: object; drawn: string[] } {
  const { title, caption, note, question } = pageText(state)
  const drawn = [...figuresHere(state), ...drawnIn(state)]
  // The takeaway's heading is the product's own wording.
  if (isAtTakeaway(state)) return { facts: { caption }, drawn }
  const isAnswer = answerHere(state) !== null
  const asked = question && {
    question: question.text,
    choices: question.choices,
    ...(isAnswer && { answer: question.answer, reason: question.reason }),
  }
  const place = { time: state.cursor.time, tab: tabHere(state), isAnswer }
  return { facts: { title, caption, note, ...asked, ...place, ...runOf(state) }, drawn }
}

/** Presses Next as far as the takeaway, and returns every page on the way. */
export async function teachersPages({ state, act }: Page) {
  const pages = [teachersPage(state())]
  while (!isAtTakeaway(state())) {
    if (pages.length > PRESSES_MAX) throw new Error('Next does not reach the takeaway.')
    await act(({ storyStep }) => storyStep(1))
    pages.push(teachersPage(state()))
  }
  return pages
}

/** One part of a lecture as it opens. A library lesson may be rewritten, so only a changed run has its instant here. */
export function lecturePart(state: AppState): object {
  const { document, inputs, lecture, challenge, annotation, cursor } = state
  const part = { lecture: lecture.title, scenario: inputs.scenario, place: placeOf(state) }
  if (isRound(state)) return { ...part, round: document.story.map(({ id }) => id) }
  const { title, caption } = pageText(state)
  return {
    ...part,
    challenge,
    ...(annotation && { title: document.title, captions: document.story.map(({ text }) => text) }),
    ...(inputs.interventions.length > 0 && { ...runOf(state), time: cursor.time }),
    ...(state.comparison && { showsBoth: true }),
    ...(lecture.lessons[lecture.index].words && { words: [title, caption.split('\n')[0]] }),
  }
}

/** Presses Next through the lesson on screen, and into the lecture's following part. */
export async function toNextPart({ state, act }: Page): Promise<void> {
  const { scenario } = state().inputs
  for (let presses = 0; state().inputs.scenario === scenario; presses++) {
    if (presses > PRESSES_MAX) throw new Error(`Next does not leave ${scenario}.`)
    await act(({ storyStep }) => storyStep(1))
  }
}
