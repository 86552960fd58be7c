/** Tells screen readers what appears in the story: a page, an answer, an experiment, a Sandbox’s events or a violation. */

import { type ReactElement, useEffect, useRef } from 'react'
import { useShallow } from 'zustand/react/shallow'
import type { LevelEvent } from '../../../analysis/inside/level.ts'
import { hasFailed, type InvariantStatus, invariantsAt } from '../../../analysis/invariants.ts'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { inPictureWords } from '../../../analysis/lesson/picture-words.ts'
import { guessIsClose, type RunAnswer, wantsNumber } from '../../../analysis/story/predictions.ts'
import { literal, withoutMarks } from '../../../analysis/wording/marks.ts'
import { valueWords } from '../../../analysis/wording/numbers.ts'
import { paragraphsOf } from '../../../base/marked-text.ts'
import type { Prediction } from '../../../scenario/document/document.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { experimentProgress } from '../../experimenting/experiment/experiment-progress.ts'
import { harmSentence } from '../../experimenting/experiment/harms.tsx'
import { deadEndHere } from '../../experimenting/sandbox/dead-ends.ts'
import { spokenEvents } from '../../experimenting/sandbox/latest-events.tsx'
import { rowsHere } from '../../experimenting/sandbox/press-rows.ts'
import type { Answer, AppState } from '../../store/app-state.ts'
import {
  experimentStep,
  explanationHere,
  isAtResult,
  needsCaption,
} from '../../store/changes/experiment.ts'
import { useApp, useAppStore, useSettledCursor } from '../../store/context.ts'
import { findLevel } from '../../store/inside/level-here.ts'
import { answerHere, isAtTakeaway } from '../../store/modes/mode.ts'
import { isListFolded, shownLines } from '../../store/pictures/experiment-focus.ts'
import { cursorIn } from '../../store/pictures/other-cursor.ts'
import { hasClock } from '../../store/playback/sandbox-clock.ts'
import { shownState } from '../../store/runs/held.ts'
import { runsOnScreen } from '../../store/runs/on-screen.ts'
import { pageText } from '../../store/story/page-text.ts'
import { isAnswerShown, isAsking, questionHere, runAnswer } from '../../store/story/questions.ts'
import { captionHere, outside, pageHere, pictureHere, sideOfStep } from '../../store/story/steps.ts'
import { useOldLines } from './announce.tsx'
import { failuresOf } from './failures.ts'
import { awaitsLaterPage } from './step.tsx'
import { useComposedRuns } from './use-composed-runs.ts'

type Line = string | { readonly at: number; readonly text: string }

/**
 * The paragraphs for the announcer. Those of the page stay while the user looks inside, so that they are not heard
 * again on the way out.
 */
export function Announcements(): ReactElement {
  const page = useApp(useShallow((s) => pageSentences(outside(s))))
  const question = useApp(useShallow((s) => questionSentences(outside(s))))
  const experiment = useApp((s) => experimentSentence(outside(s)))
  const waits = useApp(useShallow((s) => waitSentences(outside(s))))
  const told = [...page, ...question, experiment, ...useNewEvents(), ...waits, ...useViolations()]
  const events = useApp(useShallow(levelEvents))
  // A sentence with its instant is heard again when the same happens later.
  const paragraphs = new Map(
    [...useHeld(told), ...events].map((each) =>
      typeof each === 'string' ? [each, each] : [`${each.at} ${each.text}`, each.text],
    ),
  )
  return (
    <>
      {[...paragraphs].map(([key, text]) => (text ? <p key={key}>{withoutMarks(text)}</p> : null))}
    </>
  )
}

/** Keeps the earlier lines while a run is awaited, and while a parameter's card gives the result on the same page and with the same faults. */
function useHeld(lines: readonly Line[]): readonly Line[] {
  const page = useApp((s) =>
    [s.document?.id, pageHere(s), answerHere(s) !== null, s.inputs?.interventions.length].join(),
  )
  const isOnWay = useApp(
    (s) => s.waiting.length > 0 || awaitsLaterPage(s) || (needsCaption(s) && !captionHere(s)),
  )
  const hasCard = useApp((s) => s.pane === 'parameters' && s.card !== null)
  const last = useRef({ page, lines: isOnWay ? [] : lines })
  const next = isOnWay || (hasCard && page === last.current.page) ? last.current : { page, lines }
  useEffect(() => {
    last.current = next
  })
  return next.lines
}

/** A challenge and a last page have a verdict of their own, which nothing else should bury. */
const hasOwnVerdict = (state: AppState): boolean =>
  state.mode.kind === 'challenge' || isAtTakeaway(state)

/** The title and the caption. Next event passes between two steps, and has its own sentences. */
function pageSentences(state: AppState): string[] {
  const isReading = ['story', 'takeaway', 'experiment', 'code'].includes(state.mode.kind)
  const isAtPage = typeof state.approach?.storyStep === 'number' || sideOfStep(state) === 'at'
  if (!isReading || !isAtPage) return []
  const { title, caption } = pageText(state)
  return title ? [sentence(literal(title)), ...paragraphsOf(caption)] : []
}

/** The latest of a sandbox's new events, and always its latest result. */
function useNewEvents(): Line[] {
  const lines = useApp(useShallow((s) => spokenEvents(outside(s))))
  const news = lines.slice(useOldLines(lines.length, 0))
  const result = news.findLast(({ kind }) => kind === 'result')
  return news
    .filter((line, i) => line === result || i >= news.length - LINES_READ)
    .map(({ cursor, sentence: text }) => ({ at: cursor.time, text }))
}

/** A sandbox's blocked operations, and the way out of a dead end. */
function waitSentences(state: AppState): string[] {
  if (!hasClock(state)) return []
  const blocked = rowsHere(state).filter(({ parts }) => parts.some(({ isBlocked }) => isBlocked))
  return [
    ...blocked.map(({ label, words }) => sentence(`${label}: ${words}`)),
    deadEndHere(state)?.says ?? '',
  ].map(literal)
}

/** What has happened in the open level, and in each level above it until the user went further in. */
function levelEvents(state: AppState): LevelEvent[] {
  const shown = shownState(state)
  const visits = [...shown.exits, { inside: shown.inside, playback: shown }]
  return visits.flatMap(({ inside, playback = shown }) => {
    const prefix = shown.run?.trace.prefix(playback.cursor) ?? 0
    const events = findLevel(shown, inside)?.events ?? []
    return events.filter(({ at }) => at < prefix).slice(-LINES_READ)
  })
}

const sentence = (text: string): string => (/[.?!]$/.test(text) ? text : `${text}.`)

function questionSentences(state: AppState): string[] {
  const [question, words] = [questionHere(state), pageText(state).question]
  if (!question || !words) return []
  const answer = state.answers[question.id]
  if (isAnswerShown(state)) {
    const result = runAnswer(state, question)
    if (!result) return []
    const feedback = words.feedback[answer?.choice ?? -1]
    return [
      verdict(question, answer, result),
      words.reasonNotice,
      ...paragraphsOf(words.reason),
      feedback && !state.presenting ? `Why that is wrong: ${feedback}` : '',
    ]
  }
  if (answerHere(state) || state.approach || sideOfStep(state) === 'before') return []
  const chosen = answer?.revealed ? undefined : question.choices[answer?.choice ?? -1]
  return [
    `${words.lead}: ${words.text}`,
    chosen ? `You chose: ${sentence(literal(chosen.text))}` : '',
  ]
}

function verdict(question: Prediction, answer: Answer | undefined, result: RunAnswer): string {
  const { choices, unit = '' } = question
  const { choice = null, guess } = answer ?? {}
  const right = choices[result.choice ?? -1]
  if (right && !wantsNumber(result)) {
    const judgement = choice === null ? '' : choice === result.choice ? 'Right. ' : 'Wrong. '
    return `${judgement}The answer is: ${sentence(literal(right.text))}`
  }
  const value = `The result is ${valueWords(result.value, unit)}.`
  if (!wantsNumber(result)) return `No choice is right. ${value}`
  if (guess === undefined || typeof result.value !== 'number') return value
  return `Your estimate is ${guessIsClose(guess, result.value) ? 'close' : 'not close'}. ${value}`
}

/** An announcement cannot be skimmed, so the rest of a long list is left to be read in the panel. */
const LINES_READ = 6

/** Each step of an experiment, and its result only when the picture has reached it. */
function experimentSentence(state: AppState): string {
  const step = experimentStep(state)
  const isResult = step?.kind === 'result'
  if (!step || (isResult && (!isAtResult(state) || hasOwnVerdict(state)))) return ''
  const isListed = isResult && !isListFolded(state)
  const harms = (isResult && explanationHere(state)?.harms) || []
  const lines = [
    ...harms
      .filter(({ kind }) => isListed || kind === 'violation')
      .map((harm) => harmSentence(harm, step.title)),
    ...(isListed ? shownLines(state).map((cause) => cause.sentence) : []),
  ]
  return [
    `${experimentProgress(state).replace(' ·', ',')}:`,
    sentence(literal(step.title)),
    step.text,
    ...lines.slice(0, LINES_READ),
  ].join(' ')
}

function useViolations(): readonly string[] {
  const store = useAppStore()
  const run = useApp((s) => s.run)
  const other = useApp((s) => s.other)
  // The settled cursor trails a change of run by one render, which would announce a later violation.
  const settled = useSettledCursor()
  const cursor = useApp((s) =>
    s.playing && s.inside === null && settled.time <= s.cursor.time ? settled : outside(s).cursor,
  )
  // In a sandbox, waiting is not a failure.
  const isSandbox = useApp(hasClock)
  // Unless the picture lists it, a failure could give the answer away.
  const listed = useApp(
    useShallow((s) => (isAsking(s) ? (pictureHere(s)?.invariants ?? []) : null)),
  )
  const isTold = (status: InvariantStatus): boolean =>
    hasFailed(status) &&
    (listed?.includes(status.id) ?? true) &&
    !(isSandbox && status.kind === 'liveness')
  const told = (
    statuses: readonly InvariantStatus[],
    model: LessonModel | null,
    lead: string,
  ): string[] =>
    model
      ? failuresOf(statuses.filter(isTold)).map(
          ({ heading, reason }) => `${lead}${heading} ${inPictureWords(model, reason)}`,
        )
      : []
  const [first, second] = useComposedRuns() ?? []
  const models = [useApp((s) => lessonModelOf(s.run)), useApp((s) => lessonModelOf(s.other))]
  if (useApp(hasOwnVerdict)) return []
  return [
    ...runsOnScreen({ run, other }).flatMap((each, i) =>
      told(
        invariantsAt(each, each.trace.prefix(cursorIn(store.getState(), each, cursor))),
        models[i] ?? null,
        i > 0 ? 'In run 2: ' : '',
      ),
    ),
    ...(second && second.trace !== first?.trace
      ? told(invariantsAt(second, second.prefix), second, `In “${second.title}”: `)
      : []),
  ]
}
