/** The story at the cursor: the introduction, a step, an answer, an experiment or the takeaway. */

// A step's own styles override some of these, so they must follow them.
import '../../experimenting/experiment/experiment.css'
import type { ReactElement } from 'react'
import { gatewayWarnings } from '../../../scenario/document/validate/gateway-warnings.ts'
import { Bold } from '../../drawing/controls/bold.tsx'
import { Button } from '../../drawing/controls/button.tsx'
import { experimentProgress } from '../../experimenting/experiment/experiment-progress.ts'
import type { AppState } from '../../store/app-state.ts'
import { hasTyped, isChangedHere } from '../../store/changes/faults.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { inStory } from '../../store/modes/bookmark.ts'
import { changeRun } from '../../store/modes/change-run.ts'
import { answerHere, isAtTakeaway } from '../../store/modes/mode.ts'
import { hasStory, isRound } from '../../store/scenario.ts'
import { lessonSteps, stepNumber } from '../../store/story/lesson-steps.ts'
import { annotationNotice } from '../../store/story/page-notices.ts'
import { pageText } from '../../store/story/page-text.ts'
import { isAnswerShown, questionHere } from '../../store/story/questions.ts'
import { isAtReview } from '../../store/story/review.ts'
import { currentStep, hasBegun, sideOfStep, stepHere, storyOf } from '../../store/story/steps.ts'
import { isAnswerTied } from '../../store/story/voice.ts'
import { Caption } from './caption.tsx'
import { missingWords } from './missing-steps.ts'
import { PredictionCard } from './prediction-card.tsx'
import { Prose } from './prose.tsx'
import { Review } from './review.tsx'
import { Takeaway } from './takeaway.tsx'
import './controls.css'
import './story.css'
import './question.css'

/** On the way to a later page the cursor passes other steps, whose text must not flash by. */
export const awaitsLaterPage = ({ awaitedPage, pinned }: AppState): boolean =>
  awaitedPage !== null && (pinned > 0 || awaitedPage.isAnswer === true)

export function progressLabel(state: AppState): string {
  if (!hasStory(state) || awaitsLaterPage(state)) return ''
  if (isChangedHere(state)) return hasTyped(state) ? '' : experimentProgress(state)
  if (isAtReview(state)) return 'Practice'
  if (isAtTakeaway(state)) return state.document?.takeaway?.title ? 'Takeaway' : 'End of the lesson'
  const place = inStory(state)
  const order = lessonSteps(place)
  if (order.length === 0 || state.awaitsLinkCursor) return ''
  // Until the run has finished, the order lacks the steps that it has not reached.
  if (!hasBegun(state) && !state.stepsLocated) return ''
  if (!hasBegun(state)) return order.length === 1 ? '1 step' : `${order.length} steps`
  const name = isRound(state) ? 'Practice: question' : 'Step'
  const number = stepNumber(place)
  if (number === 0 && state.lecture) return 'An extra step'
  const isCounted = state.stepsLocated || order.length >= storyOf(place).length
  return isCounted ? `${name} ${number} of ${order.length}` : `${name} ${number}`
}

const WITHOUT_STEPS =
  'This scenario has no steps. Press **Play** to watch the run, and select any machine or message.'

export function Step(): ReactElement {
  const asks = useApp((s) => (s.awaitsLinkCursor ? 'Simulating…' : s.document?.asks))
  const step = useApp((s) =>
    answerHere(s) || s.storySteps[currentStep(s)] ? stepHere(s) : undefined,
  )
  const question = useApp(questionHere)
  const finished = useApp((s) => isAtTakeaway(s))
  const isReview = useApp(isAtReview)
  const replaying = useApp((s) => answerHere(s) !== null)
  // In a round, the title states the event that the question is about.
  const isDecided = useApp((s) => !isRound(s) && (isAnswerShown(s) || isAnswerTied(s)))
  const missing = useApp((s) => (s.authored ? missingWords(s) : null))
  const side = useApp(sideOfStep)
  const title = useApp((s) => pageText(s).title)
  const template = useApp((s) => pageText(s).template)
  const hasSteps = useApp((s) => s.document?.story.length !== 0)
  const isOpening = useApp(awaitsLaterPage)
  if (isOpening) return <h2>Simulating…</h2>
  if (isReview) return <Review />
  if (finished)
    return (
      <>
        <Takeaway />
        <ChangedParameters />
      </>
    )
  const card = question && side !== 'before' && (
    <PredictionCard key={question.id} question={question} />
  )
  if (step && side === 'after')
    return (
      <>
        <h2 className="between-steps">After this step</h2>
        {card}
      </>
    )
  return (
    <>
      <h2>{replaying && isDecided ? 'The answer' : step ? title : asks}</h2>
      {step && !replaying ? <Caption text={template} /> : null}
      {hasSteps ? null : <Prose text={WITHOUT_STEPS} />}
      <ChangedParameters />
      <GatewayWarnings />
      {missing === null ? null : <p className="told quiet">{missing}</p>}
      {card}
    </>
  )
}

function GatewayWarnings(): ReactElement[] {
  const document = useApp((s) => (s.authored ? s.document : null))
  const parameters = useApp((s) => s.inputs?.parameters)
  return (document ? gatewayWarnings(document, parameters) : []).map(({ says }) => (
    <p className="told" key={says}>
      {says}
    </p>
  ))
}

function ChangedParameters(): ReactElement | null {
  const store = useAppStore()
  const notice = useApp(annotationNotice)
  const restore = (): void => {
    const { inputs } = store.getState()
    if (inputs) changeRun(store, { ...inputs, parameters: {} }, { changes: {} })
  }
  return notice ? (
    <p className="told">
      <Bold text={notice} />{' '}
      <Button look="line" onClick={restore}>
        Restore them
      </Button>
    </p>
  ) : null
}
