/** Tells screen readers what appears in the story: a question, its answer, an experiment or a violation. */

import type { ReactElement } from 'react'
import { hasFailed, type InvariantStatus, invariantsAt } from '../../analysis/invariants.ts'
import { valueWords } from '../../analysis/numbers.ts'
import { guessIsClose, type RunAnswer, wantsNumber } from '../../analysis/predictions.ts'
import type { Prediction } from '../../document/document.ts'
import { experimentProgress } from '../experiment/experiment-text.tsx'
import { harmSentence } from '../experiment/harms.tsx'
import { latestResult } from '../sandbox/latest-events.tsx'
import type { Answer, AppState } from '../store/app-state.ts'
import { experimentStep, explanationHere, isAtResult } from '../store/changes/experiment.ts'
import { useApp, useSettledCursor } from '../store/context.ts'
import { answerHere } from '../store/modes/mode.ts'
import { isListFolded, listHere } from '../store/pictures/experiment-focus.ts'
import { hasClock } from '../store/playback/sandbox-clock.ts'
import { runsOnScreen } from '../store/runs/on-screen.ts'
import { isAnswerShown, questionHere, runAnswer } from '../store/story/questions.ts'
import { captionHere, sideOfStep } from '../store/story/steps.ts'
import { type Failure, failuresOf } from './failures.ts'
import { useComposedRuns } from './use-composed-runs.ts'

/** Only added paragraphs are read out, so each sentence is heard once. */
export function Announcements(): ReactElement {
  const question = useApp(questionSentence)
  const experiment = useApp(experimentSentence)
  const title = useApp((s) => captionHere(s)?.title ?? captionHere(s)?.step.title ?? '')
  const result = useApp((s) => latestResult(s)?.sentence ?? '')
  // A result that equals the previous one is heard again.
  const resultNs = useApp((s) => latestResult(s)?.cursor.time)
  const violations = useViolations()
  return (
    <div className="aside announcements" aria-live="polite">
      {[...new Set([title, question, experiment, result, ...violations])]
        .filter(Boolean)
        .map((text) => (
          <p key={text === result ? resultNs : text}>{text.replaceAll('**', '')}</p>
        ))}
    </div>
  )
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
  return chosen ? `You chose: ${sentence(chosen.text)}` : 'This step asks a question.'
}

function verdict(question: Prediction, answer: Answer | undefined, result: RunAnswer): string {
  const { choices, unit = '' } = question
  const { choice = null, guess } = answer ?? {}
  const right = choices[result.choice ?? -1]
  if (right && !wantsNumber(result)) {
    const judgement = choice === null ? '' : choice === result.choice ? 'Right. ' : 'Wrong. '
    return `${judgement}The answer is: ${sentence(right.text)}`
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
    ...(isListed ? listHere(state).map((cause) => cause.sentence) : []),
  ]
  return [
    `${experimentProgress(state).replace(' ·', ',')}:`,
    sentence(step.title),
    step.text,
    ...lines.slice(0, LINES_READ),
  ].join(' ')
}

function useViolations(): readonly string[] {
  const run = useApp((s) => s.run)
  const other = useApp((s) => s.other)
  // The settled cursor trails a change of run by one render, which would announce a later violation.
  const settled = useSettledCursor()
  const cursor = useApp((s) => (s.playing && settled.time <= s.cursor.time ? settled : s.cursor))
  // In a sandbox, waiting is not a failure.
  const isSandbox = useApp(hasClock)
  const isTold = (status: InvariantStatus): boolean =>
    hasFailed(status) && !(isSandbox && status.kind === 'liveness')
  const told = (statuses: readonly InvariantStatus[], lead: string): string[] =>
    failuresOf(statuses.filter(isTold)).map((failure) => `${lead}${failureSentence(failure)}`)
  const [first, second] = useComposedRuns() ?? []
  return [
    ...runsOnScreen({ run, other }).flatMap((each, i) =>
      told(invariantsAt(each, each.trace.prefix(cursor)), i > 0 ? 'In run 2: ' : ''),
    ),
    ...(second && second.trace !== first?.trace
      ? told(invariantsAt(second, second.prefix), `In “${second.title}”: `)
      : []),
  ]
}
