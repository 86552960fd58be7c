/** Tells screen readers what appears in the story: a question, its answer, an experiment, a result or a violation. */

import { type ReactElement, useState } from 'react'
import { useShallow } from 'zustand/react/shallow'
import type { LevelEvent } from '../../analysis/inside/level.ts'
import { hasFailed, type InvariantStatus, invariantsAt } from '../../analysis/invariants.ts'
import { guessIsClose, type RunAnswer, wantsNumber } from '../../analysis/story/predictions.ts'
import { literal, withoutMarks } from '../../analysis/wording/marks.ts'
import { valueWords } from '../../analysis/wording/numbers.ts'
import type { Prediction } from '../../document/document.ts'
import { experimentProgress } from '../experiment/experiment-text.tsx'
import { harmSentence } from '../experiment/harms.tsx'
import { deadEndHere } from '../sandbox/dead-ends.ts'
import { latestResult } from '../sandbox/latest-events.tsx'
import { rowsHere } from '../sandbox/press-rows.ts'
import type { Answer, AppState } from '../store/app-state.ts'
import { experimentStep, explanationHere, isAtResult } from '../store/changes/experiment.ts'
import { useApp, useAppStore, useSettledCursor } from '../store/context.ts'
import { findLevel } from '../store/inside/level-here.ts'
import { answerHere } from '../store/modes/mode.ts'
import { isListFolded, shownLines } from '../store/pictures/experiment-focus.ts'
import { cursorIn } from '../store/pictures/other-cursor.ts'
import { hasClock } from '../store/playback/sandbox-clock.ts'
import { shownState } from '../store/runs/held.ts'
import { runsOnScreen } from '../store/runs/on-screen.ts'
import { isAnswerShown, questionHere, runAnswer } from '../store/story/questions.ts'
import { captionHere, outside, sideOfStep } from '../store/story/steps.ts'
import { type Failure, failuresOf } from './failures.ts'
import { useComposedRuns } from './use-composed-runs.ts'

/**
 * Only added paragraphs are read out, so each sentence is heard once. Those of the page stay while the user looks
 * inside, so that they are not heard again on the way out.
 */
export function Announcements(): ReactElement {
  const title = useApp((s) => titleSentence(outside(s)))
  const question = useApp((s) => questionSentence(outside(s)))
  const experiment = useApp((s) => experimentSentence(outside(s)))
  const waits = useApp(useShallow((s) => waitSentences(outside(s))))
  const told = [title, question, experiment, useNewResult(), ...waits, ...useViolations()]
  const events = useApp(useShallow(levelEvents))
  // A sentence with its instant is heard again when the same happens later.
  const paragraphs = new Map(
    [...told, ...events].map((each) =>
      typeof each === 'string' ? [each, each] : [`${each.at} ${each.text}`, each.text],
    ),
  )
  return (
    <div className="aside announcements" aria-live="polite">
      {[...paragraphs].map(([key, text]) => (text ? <p key={key}>{withoutMarks(text)}</p> : null))}
    </div>
  )
}

const titleSentence = (state: AppState): string =>
  literal(captionHere(state)?.title ?? captionHere(state)?.step.title ?? '')

/** A sandbox's latest result, unless Undo or a step back has only uncovered an old one. */
function useNewResult(): { readonly at: number; readonly text: string } {
  const text = useApp((s) => latestResult(outside(s))?.sentence ?? '')
  const at = useApp((s) => latestResult(outside(s))?.cursor.time ?? -1)
  const [last, setLast] = useState({ at, isOld: false })
  if (at !== last.at) setLast({ at, isOld: at < last.at })
  return { at, text: last.isOld ? '' : text }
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
const failureSentence = ({ heading, reason }: Failure): string => `${heading} ${reason}`

function questionSentence(state: AppState): string {
  const question = questionHere(state)
  if (!question) return ''
  const answer = state.answers[question.id]
  if (isAnswerShown(state)) {
    const result = runAnswer(state, question)
    return result ? verdict(question, answer, result) : ''
  }
  if (answerHere(state) || state.approach || sideOfStep(state) === 'before') return ''
  const chosen = question.choices[answer?.choice ?? -1]
  return chosen ? `You chose: ${sentence(literal(chosen.text))}` : 'This step asks a question.'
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
  if (!step || (step.kind === 'result' && !isAtResult(state))) return ''
  const isResult = step.kind === 'result'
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
  const isTold = (status: InvariantStatus): boolean =>
    hasFailed(status) && !(isSandbox && status.kind === 'liveness')
  const told = (statuses: readonly InvariantStatus[], lead: string): string[] =>
    failuresOf(statuses.filter(isTold)).map((failure) => `${lead}${failureSentence(failure)}`)
  const [first, second] = useComposedRuns() ?? []
  return [
    ...runsOnScreen({ run, other }).flatMap((each, i) =>
      told(
        invariantsAt(each, each.trace.prefix(cursorIn(store.getState(), each, cursor))),
        i > 0 ? 'In run 2: ' : '',
      ),
    ),
    ...(second && second.trace !== first?.trace
      ? told(invariantsAt(second, second.prefix), `In “${second.title}”: `)
      : []),
  ]
}
