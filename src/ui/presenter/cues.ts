/** What the presenter's window says about the page on screen. The class sees none of it. */

import { valueWords } from '../../analysis/numbers.ts'
import { type Figures, filled } from '../../analysis/placeholders.ts'
import type { Prediction, ScenarioDocument, StoryStep } from '../../document/document.ts'
import { runOfStep, TAKEAWAY } from '../../document/pictures.ts'
import { numbered } from '../../what-if/results/window-list.ts'
import { placeInPath } from '../gallery/path.ts'
import { gallery } from '../loading/library.ts'
import type { AppState } from '../store/app-state.ts'
import { experimentIndex, explanationHere } from '../store/changes/experiment.ts'
import { mapChoice, mapLines } from '../store/changes/what-if.ts'
import { type Bookmark, lastBookmark, questionBookmark } from '../store/modes/bookmark.ts'
import {
  answerHere,
  experimentHere,
  isAtTakeaway,
  isOnPage,
  type Place,
  placeOf,
} from '../store/modes/mode.ts'
import { missingAnswerReason, questionHere, runAnswer } from '../store/story/questions.ts'
import { preparedRun } from '../store/story/step-runs.ts'
import { adjacentStep, pageHere, storyOf } from '../store/story/steps.ts'
import { figuresOfRun } from '../story/prose.tsx'
import { textOf } from '../what-if/case-words.ts'

/** Each field is text, so that the window is redrawn only when its words change. A part that is empty is not shown. */
export interface Cues {
  readonly title: string
  readonly caption: string
  readonly note: string
  readonly question: string
  readonly answer: string
  readonly reason: string
  /** One paragraph for each wrong choice. */
  readonly feedback: string
  readonly nextTitle: string
  readonly nextCaption: string
  /** The page to which the lecturer returns from an experiment, the Sandbox or the map. */
  readonly returnTitle: string
}

const NO_CUES: Cues = {
  title: '',
  caption: '',
  note: '',
  question: '',
  answer: '',
  reason: '',
  feedback: '',
  nextTitle: '',
  nextCaption: '',
  returnTitle: '',
}

const ELSEWHERE: Readonly<Record<Place, string>> = {
  lesson: 'The class sees an experiment',
  sandbox: 'The class sees the Sandbox',
  map: 'The class sees the “What if?” map',
}

type OpenLesson = AppState & { readonly document: ScenarioDocument }

const fill = (text = '', figures: Figures): string =>
  text
    .split(/\n\s*\n/)
    .map((paragraph) => filled(paragraph, figures))
    .join('\n\n')

/** A step's numbers come from its own run, which may not be the one on screen. */
function figuresOfStep(state: OpenLesson, step: StoryStep): Figures {
  const named = runOfStep(state.document, step)
  if (named === state.named) return figuresOfRun(state)
  return figuresOfRun({ ...state, run: named === null ? null : preparedRun(state, named) })
}

/** An explanation quotes the run that answers its question. */
function figuresOfAnswer(state: OpenLesson, question: Prediction | null): Figures {
  const figures = figuresOfRun(state)
  const metrics = state.backgroundResults[question?.id ?? '']
  return metrics && metrics !== 'broken-off'
    ? { ...figures, metrics, turned: { ...figures.turned, ...question?.overrides } }
    : figures
}

function answerCues(state: OpenLesson, question: Prediction): Partial<Cues> {
  const found = runAnswer(state, question)
  if (!found) return { question: question.question, answer: missingAnswerReason(state, question) }
  const right = question.choices[found.choice ?? -1]
  return {
    question: question.question,
    answer: right
      ? `${(found.choice ?? 0) + 1}. ${right.text}`
      : `None of the choices. The result is ${valueWords(found.value, question.unit ?? '')}.`,
    reason: fill(question.because, figuresOfAnswer(state, question)),
    feedback: question.choices
      .flatMap((choice, i) =>
        choice !== right && choice.feedback
          ? `**Why not ${i + 1}** (${choice.text})? ${choice.feedback}`
          : [],
      )
      .join('\n\n'),
  }
}

const takeawayTitle = ({ takeaway }: ScenarioDocument): string =>
  takeaway ? (takeaway.title ?? 'Takeaway') : 'Results'

function nextLessonCues({ lecture, successor }: AppState): Partial<Cues> {
  const lesson = lecture?.lessons[lecture.index + 1] ?? gallery.find(({ id }) => id === successor)
  if (!lesson) return { nextTitle: 'The lecture ends here.' }
  const isHomework = !lecture && placeInPath(successor ?? '')?.isAfterClass
  return {
    nextTitle: `The lesson “${lesson.title}”`,
    nextCaption: isHomework ? 'It is meant for after class.' : '',
  }
}

function nextCues(state: OpenLesson, question: Prediction | null): Partial<Cues> {
  if (question && !answerHere(state)) return { nextTitle: 'The answer' }
  // An answer may play past the instant of the next step, but Next goes on from its question.
  const asked = { ...state, ...questionBookmark(state) }
  const step = storyOf(state)[adjacentStep(asked, 1) ?? -1]
  if (step)
    return { nextTitle: step.title, nextCaption: fill(step.text, figuresOfStep(state, step)) }
  return { nextTitle: takeawayTitle(state.document) }
}

const titleOfPage = (document: ScenarioDocument, id: string | undefined): string =>
  id === TAKEAWAY
    ? takeawayTitle(document)
    : (document.story.find((step) => step.id === id)?.title ?? '')

/** The cues are read in every frame, and a bookmark's page does not change. */
const bookmarkTitles = new WeakMap<Bookmark, string>()

function titleOfBookmark(state: OpenLesson, bookmark: Bookmark): string {
  if (bookmark.mode.kind === 'experiment') return 'Your experiment'
  if (!bookmarkTitles.has(bookmark)) {
    const left = { ...state, ...bookmark, run: null, approach: null }
    const page = isAtTakeaway(left) ? TAKEAWAY : pageHere(left)
    bookmarkTitles.set(bookmark, titleOfPage(state.document, page))
  }
  return bookmarkTitles.get(bookmark) ?? ''
}

function returnTitle(state: OpenLesson): string {
  if (state.mode.kind === 'watch') return 'The “What if?” map'
  const bookmark =
    placeOf(state) !== 'lesson' && lastBookmark(state, (each) => placeOf(each) === 'lesson')
  return bookmark
    ? titleOfBookmark(state, bookmark)
    : titleOfPage(state.document, experimentHere(state)?.page)
}

/** The lecturer reads the page of an experiment, and learns its result before the class does. */
function experimentCues(state: OpenLesson): Partial<Cues> {
  const [step, next] = explanationHere(state)?.steps.slice(experimentIndex(state)) ?? []
  const figures = figuresOfRun(state)
  return {
    caption: step ? `**${step.title}**\n\n${fill(step.text, figures)}` : '',
    nextTitle: next?.title ?? '',
    nextCaption: fill(next?.text, figures),
  }
}

function mapCues(state: OpenLesson): Partial<Cues> {
  const choice = mapChoice(state)
  const next = mapLines(state)[choice?.line.number ?? 0]
  const text = choice && fill(textOf(choice.window), figuresOfRun(state))
  return {
    caption: choice
      ? `**${numbered(choice.line, choice.line.heading)}**\n\n${text}\n\nEnter plays this case.`
      : '',
    nextTitle: next ? numbered(next, next.heading) : '',
  }
}

const SANDBOX_CUES: Partial<Cues> = {
  caption: 'To leave it with the remote, press Next until it offers to return to the lesson.',
}

function detourCues(state: OpenLesson): Partial<Cues> {
  if (placeOf(state) === 'sandbox' && state.mode.kind !== 'account') return SANDBOX_CUES
  if (state.mode.kind === 'map') return mapCues(state)
  const cues = experimentCues(state)
  return state.mode.kind === 'watch'
    ? { ...cues, title: 'The class sees a case being played' }
    : cues
}

export function cuesOf(appState: AppState): Cues {
  const { document, screen } = appState
  if (!document || screen !== 'scenario') return { ...NO_CUES, title: 'No lesson is open' }
  const state = { ...appState, document }
  if (!isOnPage(state))
    return {
      ...NO_CUES,
      title: ELSEWHERE[placeOf(state)],
      returnTitle: returnTitle(state),
      ...detourCues(state),
    }
  if (isAtTakeaway(state))
    return {
      ...NO_CUES,
      title: takeawayTitle(document),
      caption: fill(document.takeaway?.text, figuresOfRun(state)),
      ...nextLessonCues(state),
    }
  const step = storyOf(state).find(({ id }) => id === pageHere(state))
  if (!step) return { ...NO_CUES, title: document.title }
  const question = questionHere(state)
  return {
    ...NO_CUES,
    title: step.title,
    caption: fill(step.text, figuresOfRun(state)),
    note: fill(step.note, figuresOfAnswer(state, question)),
    ...(question && answerCues(state, question)),
    ...nextCues(state, question),
  }
}
