/** What the presenter's window says about the page on screen. The class sees none of it. */

import { filledText } from '../../../analysis/story/placeholders.ts'
import { withLineNumber } from '../../../many-runs/what-if/results/window-list.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { TAKEAWAY } from '../../../scenario/document/story/pictures.ts'
import type { LecturePart } from '../../../sharing/links/lecture.ts'
import { shownPagesOf } from '../../../sharing/links/lecture-pages.ts'
import { wordsOf } from '../../../sharing/links/lecture-words.ts'
import { harmSentence } from '../../experimenting/experiment/harms.tsx'
import { textOf } from '../../experimenting/what-if/case-words.ts'
import { placeInPath } from '../../site/gallery/path.ts'
import { gallery } from '../../site/loading/library.ts'
import type { AppState } from '../../store/app-state.ts'
import { experimentIndex, explanationHere, isAtResult } from '../../store/changes/experiment.ts'
import { mapChoice, mapLines } from '../../store/changes/what-if.ts'
import { type Bookmark, lastBookmark } from '../../store/modes/bookmark.ts'
import { staysInLesson, successorLabel } from '../../store/modes/left-pages.ts'
import {
  answerHere,
  experimentHere,
  isAtTakeaway,
  isOnPage,
  type Place,
  placeOf,
} from '../../store/modes/mode.ts'
import { isReplayed } from '../../store/modes/replay.ts'
import { isLastPageOfPart } from '../../store/modes/story.ts'
import { shownLines } from '../../store/pictures/experiment-focus.ts'
import { decodedPart, isOnOwnPage, partBeside, partHere } from '../../store/story/lecture-part.ts'
import {
  allFeedback,
  figuresOfRun,
  joinTexts,
  pageText,
  takeawayTitle,
} from '../../store/story/page-text.ts'
import { missingAnswerReason, questionHere } from '../../store/story/questions.ts'
import { pageHere } from '../../store/story/steps.ts'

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

function answerCues(state: AppState): Partial<Cues> {
  const [asked, { question }] = [questionHere(state), pageText(state)]
  if (!asked || !question) return {}
  if (!question.answer)
    return { question: question.text, answer: missingAnswerReason(state, asked) }
  return {
    question: question.text,
    answer: question.answer,
    reason: joinTexts(question.reasonNotice, question.reason),
    feedback: allFeedback(question),
  }
}

function nextLessonCues(state: OpenLesson, next: AppState | null): Partial<Cues> {
  const { lecture, successor, document } = state
  const part = partBeside(state, 1)
  const ofPage = part && successorLabel(state) === 'Next' ? nextCues(next) : {}
  if (ofPage.nextTitle) return ofPage
  const isOfThisLesson = part?.from && decodedPart(part)?.inputs.scenario === document.id
  if (part && (isOfThisLesson || staysInLesson(state, 1))) {
    const [page] = shownPagesOf(document, part)
    return { nextTitle: titleOfPage(document, part, page) }
  }
  if (part && successorLabel(state) === 'Next') return { nextTitle: part.title }
  const lesson = part ?? gallery.find(({ id }) => id === successor)
  if (!lesson) return { nextTitle: 'The lecture ends here.' }
  const isHomework = !lecture && placeInPath(successor ?? '')?.isAfterClass
  return {
    nextTitle: `The lesson “${lesson.title}”`,
    nextCaption: isHomework ? 'It is meant for after class.' : '',
  }
}

function nextCues(next: AppState | null): Partial<Cues> {
  if (!next) return {}
  if (answerHere(next)) return { nextTitle: 'The answer' }
  const { title, notices, caption } = pageText(next)
  return { nextTitle: title, nextCaption: joinTexts(...notices, !isAtTakeaway(next) && caption) }
}

function titleOfPage(
  document: ScenarioDocument,
  part: LecturePart | undefined,
  id: string | undefined,
): string {
  const usual =
    id === TAKEAWAY ? takeawayTitle(document) : document.story.find((step) => step.id === id)?.title
  return wordsOf(part, id)?.title?.trim() || (usual ?? '')
}

/** The cues are read in every frame, and a bookmark's page does not change. */
const bookmarkPages = new WeakMap<Bookmark, string | undefined>()

function pageOfBookmark(state: OpenLesson, bookmark: Bookmark): string | undefined {
  if (!bookmarkPages.has(bookmark)) {
    const left = { ...state, ...bookmark, run: null, approach: null }
    bookmarkPages.set(bookmark, isAtTakeaway(left) ? TAKEAWAY : pageHere(left))
  }
  return bookmarkPages.get(bookmark)
}

function returnTitle(state: OpenLesson): string {
  if (state.mode.kind === 'watch') return 'The “What if?” map'
  const bookmark =
    placeOf(state) !== 'lesson' && lastBookmark(state, (each) => placeOf(each) === 'lesson')
  if (bookmark && bookmark.mode.kind === 'experiment') return 'Your experiment'
  const page = bookmark ? pageOfBookmark(state, bookmark) : experimentHere(state)?.page
  return titleOfPage(state.document, partHere(state), page)
}

/** The harms and the numbered events, of which the projector may have room for only a part. */
function resultLines(state: AppState, headline: string): string[] {
  if (!isAtResult(state)) return []
  return [
    ...(explanationHere(state)?.harms ?? []).map((harm) => harmSentence(harm, headline)),
    ...shownLines(state).map(({ number, sentence }) => `${number}. ${sentence}`),
  ]
}

/** The lecturer reads the page of an experiment, and learns its result before the class does. */
function experimentCues(state: OpenLesson): Partial<Cues> {
  const [step, next] = explanationHere(state)?.steps.slice(experimentIndex(state)) ?? []
  const figures = figuresOfRun(state)
  return {
    caption: step
      ? [
          `**${step.title}**`,
          filledText(step.text, figures),
          ...resultLines(state, step.title),
        ].join('\n\n')
      : '',
    nextTitle: next?.title ?? '',
    nextCaption: filledText(next?.text, figures),
  }
}

function mapCues(state: OpenLesson): Partial<Cues> {
  const choice = mapChoice(state)
  const next = mapLines(state)[choice?.line.number ?? 0]
  const text = choice && filledText(textOf(choice.line, choice.window), figuresOfRun(state))
  return {
    caption: choice
      ? `**${withLineNumber(choice.line, choice.line.heading)}**\n\n${text}\n\nEnter plays this case.`
      : '',
    nextTitle: next ? withLineNumber(next, next.heading) : '',
  }
}

const SANDBOX_CUES: Partial<Cues> = {
  caption: 'To leave it with the remote, press Next until it offers to return to the lesson.',
}

const REPLAY_CUES: Partial<Cues> = {
  caption: 'Next and Back go through the actions of your scenario.',
  returnTitle: '',
}

function detourCues(state: OpenLesson): Partial<Cues> {
  if (state.ownScenario && isReplayed(state)) return REPLAY_CUES
  if (placeOf(state) === 'sandbox' && state.mode.kind !== 'account') return SANDBOX_CUES
  if (state.mode.kind === 'map') return mapCues(state)
  const cues = experimentCues(state)
  return state.mode.kind === 'watch'
    ? { ...cues, title: 'The class sees a case being played' }
    : cues
}

/** An own page of a lecture leads on to the next part, and not back to a lesson. */
function ownPageCues(state: OpenLesson, next: AppState | null): Cues {
  const detour = detourCues(state)
  const cues = {
    ...NO_CUES,
    title: ELSEWHERE[placeOf(state)],
    ...(detour !== SANDBOX_CUES && detour),
  }
  return {
    ...cues,
    note: partHere(state)?.note ?? '',
    ...(!cues.nextTitle && nextLessonCues(state, next)),
  }
}

/** `next` is the state of the lesson's next page, once that is known. */
export function cuesOf(appState: AppState, next: AppState | null = null): Cues {
  const { document, screen } = appState
  if (!document || screen !== 'scenario') return { ...NO_CUES, title: 'No lesson is open' }
  const state = { ...appState, document }
  if (!isOnPage(state) && isOnOwnPage(state)) return ownPageCues(state, next)
  if (!isOnPage(state))
    return {
      ...NO_CUES,
      title: ELSEWHERE[placeOf(state)],
      returnTitle: returnTitle(state),
      ...detourCues(state),
    }
  const { title, notices, caption, note } = pageText(appState)
  if (!title) return { ...NO_CUES, title: document.title }
  return {
    ...NO_CUES,
    title,
    caption: joinTexts(...notices, caption),
    note,
    ...answerCues(appState),
    ...(isAtTakeaway(state) || isLastPageOfPart(state)
      ? nextLessonCues(state, next)
      : nextCues(next)),
  }
}
