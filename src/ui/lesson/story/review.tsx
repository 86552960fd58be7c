/** The last page of a round of practice: each question with its result, and the ways on. */
import type { ReactElement } from 'react'
import { rulesStep } from '../../../scenario/document/rules/rule-runs.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { movingFocus } from '../../drawing/controls/focus.ts'
import type { AppState } from '../../store/app-state.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { linkTo, linkToStep } from '../../store/links/plain-links.ts'
import { hasSuccessor, leaveLesson, successorLabel } from '../../store/modes/left-pages.ts'
import { pageText } from '../../store/story/page-text.ts'
import { isAnswerShown } from '../../store/story/questions.ts'
import {
  hasScore,
  isReviewing,
  missedQuestions,
  nextOpenQuestion,
  type QuestionResult,
  resultsOf,
} from '../../store/story/review.ts'
import { showStep } from '../../store/story/step-runs.ts'
import { Verdict } from './prediction-card.tsx'
import { Prose } from './prose.tsx'
import './review.css'

/** The main button's label, where it leads to the review or to a second try. */
export function reviewLabel(state: AppState): string | null {
  const { length } = missedQuestions(state)
  if (length > 0)
    return length === 1
      ? 'Try the missed question again'
      : `Try the ${length} missed questions again`
  const isLast = isAnswerShown(state) && isReviewing(state) && nextOpenQuestion(state) === null
  return isLast ? 'Review' : null
}

export function Review(): ReactElement {
  const title = useApp((s) => pageText(s).title)
  const caption = useApp((s) => pageText(s).caption)
  const results = resultsOf({
    document: useApp((s) => s.document),
    answers: useApp((s) => s.answers),
  })
  return (
    <>
      <h2>{title}</h2>
      {caption ? <Prose text={caption} /> : null}
      <div className="review">
        {results.map((result) => (
          <Row key={result.id} result={result} isScored={hasScore(results)} />
        ))}
      </div>
      <WaysOn />
    </>
  )
}

function Row({
  result,
  isScored,
}: {
  readonly result: QuestionResult
  readonly isScored: boolean
}): ReactElement {
  const store = useAppStore()
  const { index, title, chosen, isRight, isCorrected } = result
  return (
    <button type="button" className="choice" onClick={movingFocus(() => showStep(store, index))}>
      <i>{index + 1}</i>
      <span>
        {title}{' '}
        {isScored ? <small>You chose {chosen ? `“${chosen}”` : 'no answer'}. </small> : null}
        {isCorrected ? (
          <small className="corrected">You got it right when you tried again. </small>
        ) : null}
      </span>
      {chosen ? <Verdict isRight={isRight} /> : null}
    </button>
  )
}

function WaysOn(): ReactElement {
  const store = useAppStore()
  const lesson = useApp((s) => (s.presenting || s.embed ? undefined : s.base?.document))
  const rules = lesson && rulesStep(lesson)
  const hasNext = useApp(hasSuccessor)
  const nextLabel = useApp(successorLabel)
  const hasMissed = useApp((s) => missedQuestions(s).length > 0)
  return (
    <div className="review-links">
      <Button look="line" onClick={movingFocus(store.getState().practise)}>
        Another round
      </Button>
      {hasNext && hasMissed ? (
        <Button look="line" onClick={movingFocus(() => leaveLesson(store))}>
          {nextLabel}
        </Button>
      ) : null}
      {lesson ? (
        <p>
          {rules ? <a href={linkToStep(lesson, rules.id)}>Read the rules</a> : null}
          <a href={linkTo(lesson)}>Back to the lesson</a>
        </p>
      ) : null}
    </div>
  )
}
