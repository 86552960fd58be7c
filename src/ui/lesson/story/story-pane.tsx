/** The side column on a page of the lesson: its text, its buttons and its suggestions. */

import { type ReactElement, useRef } from 'react'
import { Button } from '../../drawing/controls/button.tsx'
import { movingFocus } from '../../drawing/controls/focus.ts'
import { useIsNarrow } from '../../drawing/controls/use-narrow.ts'
import { KeptValues } from '../../experimenting/experiment/kept-values.tsx'
import type { AppState } from '../../store/app-state.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { inStory } from '../../store/modes/bookmark.ts'
import { hasSuccessor, successorLabel } from '../../store/modes/left-pages.ts'
import { answerHere, isAtTakeaway } from '../../store/modes/mode.ts'
import { leavesPart } from '../../store/modes/story.ts'
import { lessonSteps, stepNumber } from '../../store/story/lesson-steps.ts'
import { isAnswerShown, questionHere } from '../../store/story/questions.ts'
import { hasBegun, sideOfStep } from '../../store/story/steps.ts'
import { Done } from './done.tsx'
import { InvariantList } from './invariant-list.tsx'
import { PlayButton } from './play-button.tsx'
import { RulesButton } from './practice-button.tsx'
import { Progress } from './progress.tsx'
import { Results } from './results.tsx'
import { reviewLabel } from './review.tsx'
import { introducesRules, SkipRules } from './skip-rules.tsx'
import { awaitsLaterPage, progressLabel, Step } from './step.tsx'
import {
  besideSlider,
  HeldBesideSlider,
  hasNoticeUnderSlider,
  SliderPlace,
} from './step-slider.tsx'
import { StepSuggestions, useOpening } from './suggestions.tsx'
import { TakeawayOffers } from './takeaway-offers.tsx'
import { useHold } from './use-hold.ts'
import { useReadOn } from './use-read-on.ts'

const isAtRest = (state: AppState): boolean =>
  answerHere(state) ? isAnswerShown(state) : sideOfStep(state) !== 'before'

const isAtEnd = (state: AppState): boolean =>
  (isAtTakeaway(state) ? !reviewLabel(state) : isAtRest(state) && leavesPart(state)) &&
  !hasSuccessor(state)

/** A frame, a presentation and a teacher's own lesson stay on their last page. */
const leadsToGallery = (state: AppState): boolean =>
  isAtEnd(state) && !(state.embed || state.presenting || state.authored)

function nextLabel(state: AppState): string {
  if (leadsToGallery(state)) return 'All lessons'
  if (isAtTakeaway(state)) return successorLabel(state)
  if (!hasBegun(state)) return 'Start'
  if (!isAtRest(state)) return state.playing ? 'Skip' : 'Next'
  return questionHere(state) && !answerHere(state) ? 'Reveal' : 'Next'
}

/** Whether one press too many would reveal a question that has no choice yet, or pass over its answer. */
function isQuestionAtStake(state: AppState): boolean {
  if (state.presenting || isAtTakeaway(state)) return false
  if (answerHere(state)) return true
  const choice = state.answers[questionHere(state)?.id ?? '']?.choice
  return nextLabel(state) === 'Reveal' && typeof choice !== 'number'
}

function PageText(): ReactElement {
  const hasNoticeBelow = useApp((s) => hasNoticeUnderSlider(besideSlider(s)))
  return (
    <HeldBesideSlider>
      <Progress />
      {hasNoticeBelow ? null : <KeptValues />}
      <Step />
    </HeldBesideSlider>
  )
}

export function StoryPane(): ReactElement {
  const { storyStep, reveal, gallery, applySuggestion } = useAppStore().getState()
  const progress = useApp((s) => progressLabel(besideSlider(s)))
  const next = useApp((s) => reviewLabel(s) ?? nextLabel(s))
  const isLast = useApp((s) => isAtEnd(s) && !leadsToGallery(s))
  const isExit = useApp(leadsToGallery)
  const replaying = useApp((s) => answerHere(s) !== null)
  const finished = useApp((s) => isAtTakeaway(s))
  const comparing = useApp((s) => s.other !== null)
  const isOnWay = useApp(awaitsLaterPage)
  const opening = useOpening()
  const hasTour = useApp((s) => lessonSteps(inStory(s)).length > 1 && stepNumber(inStory(s)) <= 1)
  const asking = next === 'Reveal'
  const isNarrow = useIsNarrow()
  const isAboveRules = useApp(introducesRules) && isNarrow
  const foot = useRef<HTMLDivElement>(null)
  const readOn = useReadOn(foot)
  const isOver = isLast && !readOn
  const isAtStake = useApp(isQuestionAtStake) && !readOn
  const [isHeld, extendHold] = useHold(isAtStake ? `${progress} ${next}` : null)
  // A press that waited for a run would act on a page that nobody has seen.
  const isWaiting = useApp((s) => s.waiting.length > 0 && !s.presenting)
  const goOn = (): void => {
    if (isHeld && asking) extendHold()
    if (isHeld || isWaiting) return
    if (readOn) readOn()
    else if (asking) reveal()
    else if (isExit) gallery()
    else storyStep(1)
  }
  const suggestions =
    opening || finished || isOnWay ? null : (
      <HeldBesideSlider>
        <StepSuggestions />
      </HeldBesideSlider>
    )
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls on a small screen */}
      <div className="step-text" key={`${progress} ${replaying}`} tabIndex={0}>
        <PageText />
        {isOnWay ? null : <SliderPlace />}
        {opening ? (
          <p className="tour-choice">
            <span>
              {hasTour ? 'A short tour follows. Or try it yourself:' : 'Try it yourself:'}
            </span>
            <Button look="line" onClick={movingFocus(() => applySuggestion(opening))}>
              {opening.label}
            </Button>
          </p>
        ) : null}
        {comparing && !asking && !finished ? <Results /> : null}
      </div>
      <div className="foot step-buttons" ref={foot}>
        <Button look="line" onClick={() => storyStep(-1)}>
          Back
        </Button>
        {asking || finished ? null : <PlayButton />}
        <Button
          look={isOver ? 'line' : 'solid'}
          className="next"
          aria-disabled={isOver || isHeld || isWaiting}
          onClick={goOn}
        >
          {readOn ? 'Read on' : isLast ? 'Finished' : next}
        </Button>
      </div>
      {isNarrow ? suggestions : null}
      <InvariantList failedOnly={asking || finished || isAboveRules} />
      {replaying ? null : <Done />}
      {isNarrow ? null : suggestions}
      <SkipRules />
      {finished ? <TakeawayOffers /> : <RulesButton />}
    </>
  )
}
