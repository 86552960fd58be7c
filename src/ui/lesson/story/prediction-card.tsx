/** A question, its choices and the answer computed from a run. */

import { type FormEvent, type ReactElement, useState } from 'react'
import { guessIsClose, type RunAnswer, wantsNumber } from '../../../analysis/story/predictions.ts'
import { valueWords } from '../../../analysis/wording/numbers.ts'
import { readNumber } from '../../../base/typed-number.ts'
import type { Prediction } from '../../../scenario/document/document.ts'
import { isPlain } from '../../../scenario/document/story/pictures.ts'
import { Bold } from '../../drawing/controls/bold.tsx'
import { Button } from '../../drawing/controls/button.tsx'
import { Glyph } from '../../drawing/theme/glyphs.tsx'
import type { Answer, AppState } from '../../store/app-state.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { storyInputs } from '../../store/modes/bookmark.ts'
import { answerHere } from '../../store/modes/mode.ts'
import { isRound } from '../../store/scenario.ts'
import { pageText } from '../../store/story/page-text.ts'
import {
  isAnswerShown,
  isOfSweep,
  isOfThisRun,
  missingAnswerReason,
  runAnswer,
} from '../../store/story/questions.ts'
import { isAnswerTied } from '../../store/story/voice.ts'
import { Caption } from './caption.tsx'
import { Prose } from './prose.tsx'

const NONE: Answer = { choice: null, revealed: false }

/** The parts of the state that an answer hangs on: they change far more rarely than the cursor. */
function useRunAnswer(question: Prediction): RunAnswer | null {
  const store = useAppStore()
  const key = useApp((s: AppState) => {
    const answer = runAnswer(s, question)
    return answer ? `${answer.choice} ${answer.value}` : null
  })
  return key === null ? null : runAnswer(store.getState(), question)
}

export function PredictionCard({ question }: { readonly question: Prediction }): ReactElement {
  const stored = useApp((s) => s.answers[question.id]) ?? NONE
  // An answer is shown only together with the run that gave it.
  const isDecided = useApp(isAnswerShown)
  const revealed = useApp(isAnswerTied) || isDecided
  const isPractice = useApp(isRound)
  // A practice question that is met again must not suggest the earlier choice.
  const isAskedAgain = useApp((s) => isPractice && stored.revealed && !answerHere(s))
  const answer = isAskedAgain ? NONE : { ...stored, revealed }
  const runs = useRunAnswer(question)
  const lead = useApp((s) => pageText(s).question?.lead)
  const text = useApp((s) => pageText(s).question?.text ?? '')
  const asksNumber = wantsNumber(runs)
  const isNone = answer.revealed && !asksNumber && runs?.choice === null
  return (
    <div className="predict" data-practice={isPractice} data-deciding={revealed && !isDecided}>
      <Premise />
      <h3 tabIndex={-1}>
        {revealed ? null : <small>{lead}</small>}
        <Bold text={text} />
      </h3>
      {revealed ? <ManyRuns question={question} /> : null}
      {asksNumber ? (
        <NumberAnswer question={question} answer={answer} runs={runs} />
      ) : (
        <Choices question={question} answer={answer} runs={runs} />
      )}
      {isNone ? (
        <p className="because">
          <b>None of these. Result: {valueWords(runs.value, question.unit ?? '')}.</b>
        </p>
      ) : null}
      {revealed && runs === null ? <NoAnswer question={question} /> : null}
      {revealed ? <Explanation question={question} runs={runs} /> : null}
      {isDecided ? <Feedback answer={answer} /> : null}
    </div>
  )
}

/** The caption of the question stays with its answer. */
function Premise(): ReactElement | null {
  const text = useApp((s) => (answerHere(s) ? pageText(s).caption : ''))
  return text ? (
    <div className="premise">
      <Prose text={text} />
    </div>
  ) : null
}

interface AnswerProps {
  readonly question: Prediction
  readonly answer: Answer
  readonly runs: RunAnswer | null
}

/** After the reveal, only the user's choice and the correct one. */
function Choices({ question, answer, runs }: AnswerProps): ReactElement {
  const store = useAppStore()
  return (
    <div className={question.choices.length > 3 ? 'choices many' : 'choices'}>
      {question.choices.map(({ text }, i) => {
        const mine = answer.choice === i
        const right = answer.revealed && runs?.choice === i
        const wrong = answer.revealed && runs !== null && !right
        if (wrong && !mine) return null
        return (
          <button
            type="button"
            key={text}
            className={`choice ${mine ? 'mine' : ''} ${right ? 'right' : ''} ${wrong ? 'wrong' : ''}`}
            aria-pressed={mine}
            aria-disabled={answer.revealed}
            onClick={() => store.getState().choose(i)}
          >
            <i>{i + 1}</i>
            <span>{text}</span>
            {right || wrong ? <Verdict isRight={right} /> : null}
          </button>
        )
      })}
    </div>
  )
}

/** Tells the student why their choice is wrong. It is not projected. */
function Feedback({ answer }: Pick<AnswerProps, 'answer'>): ReactElement | null {
  const text = useApp((s) => !s.presenting && pageText(s).question?.feedback[answer.choice ?? -1])
  return text ? (
    <div className="feedback">
      <Prose text={`**Why that is wrong:** ${text}`} />
    </div>
  ) : null
}

export function Verdict({ isRight }: { readonly isRight: boolean }): ReactElement {
  return (
    <span className="tag" data-right={isRight}>
      <Glyph name={isRight ? 'e-ok' : 'e-drop'} size={14} />
      {isRight ? 'correct' : 'wrong'}
    </span>
  )
}

/** Asks for a number when no choice fits the current parameters. */
function NumberAnswer({ question, answer, runs }: AnswerProps): ReactElement {
  const store = useAppStore()
  const [typed, setTyped] = useState('')
  const unit = question.unit ?? ''
  const value = runs?.value ?? null
  const keep = (event: FormEvent): void => {
    event.preventDefault()
    const guess = readNumber(typed, { label: 'Your estimate', unit })
    if (typeof guess === 'string') return store.getState().notify({ sentence: guess })
    store.getState().guess(guess)
    store.getState().reveal()
  }
  if (answer.revealed) {
    const close =
      answer.guess !== undefined && typeof value === 'number' && guessIsClose(answer.guess, value)
    return (
      <p className="number-answer">
        {answer.guess === undefined ? null : <>You said {valueWords(answer.guess, unit)}. </>}
        <b>
          Result: {valueWords(value, unit)}
          {close ? ', close' : ''}.
        </b>
      </p>
    )
  }
  return (
    <form className="number-answer" onSubmit={keep}>
      <label>
        With these parameters none of the choices fits. Your estimate
        {unit === '' ? '' : `, ${unit}`}:{' '}
        <input
          inputMode="decimal"
          value={typed}
          onChange={(event) => setTyped(event.target.value)}
        />
      </label>
      <Button look="line" type="submit">
        Check
      </Button>
    </form>
  )
}

/** The explanation was written for the default parameters, and says so if they have been changed. */
function Explanation({ question, runs }: Omit<AnswerProps, 'answer'>): ReactElement | null {
  const notice = useApp((s) => pageText(s).question?.reasonNotice)
  if (question.because === undefined)
    return !runs || runs.choice === null || isPlain(question) ? null : (
      <p className="because">Result: {valueWords(runs.value, question.unit ?? '')}.</p>
    )
  return (
    <div className="because">
      {notice ? <p className="quiet">{notice}</p> : null}
      <Caption text={question.because} />
    </div>
  )
}

/** Says when the answer comes from many runs, of which the picture can show only one. */
function ManyRuns({ question }: { readonly question: Prediction }): ReactElement | null {
  const document = useApp((s) => s.document)
  const inputs = useApp(storyInputs)
  if (!document || !inputs || isOfThisRun({ document, inputs }, question)) return null
  return isOfSweep(document, question) ? (
    <p className="other-run">The answer comes from many runs; one is shown.</p>
  ) : null
}

/** A background run can time out on a busy computer, so it can be retried. */
function NoAnswer({ question }: { readonly question: Prediction }): ReactElement {
  const store = useAppStore()
  const { id } = question
  const words = useApp((s) => missingAnswerReason(s, question))
  const isOver = useApp((s) => s.backgroundResults[id] === 'broken-off')
  if (!isOver) return <p className="because">{words}</p>
  const again = (): void => {
    const { [id]: _, ...backgroundResults } = store.getState().backgroundResults
    store.setState({ backgroundResults })
  }
  return (
    <p className="because">
      {words}{' '}
      <Button look="line" onClick={again}>
        Try again
      </Button>
    </p>
  )
}
