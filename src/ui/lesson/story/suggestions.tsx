/** The faults and parameter changes that the lesson suggests: those of the step, and on request all of them. */

import type { ReactElement } from 'react'
import { useShallow } from 'zustand/react/shallow'
import type { Suggestion } from '../../../scenario/document/document.ts'
import { holds, valuesOf } from '../../../scenario/document/parameters.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { movingFocus } from '../../drawing/controls/focus.ts'
import { bringIntoView } from '../../drawing/controls/keep-in-view.ts'
import { MenuButton } from '../../experimenting/act/menu-button.tsx'
import { QuestionList } from '../../experimenting/sandbox/questions.tsx'
import type { AppState } from '../../store/app-state.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { leftExperiment, returnToExperiment } from '../../store/modes/experiment.ts'
import { experimentHere, isAtTakeaway, placeOf } from '../../store/modes/mode.ts'
import { otherUsersQuestions, sessionQuestions } from '../../store/modes/sandbox-answer.ts'
import { sceneHere } from '../../store/modes/shell.ts'
import { hasStory, showsCode } from '../../store/scenario.ts'
import { openingCommand } from '../../store/story/opening-command.ts'
import { isAsking } from '../../store/story/questions.ts'
import { stepHere, storyOf } from '../../store/story/steps.ts'
import { hasMakefile, Makefiles } from './makefiles.tsx'
import { sliderHere } from './step-slider.tsx'

const MOST_BESIDE_CAPTION = 3

/** A reader of the course meets the steps in order. A teacher may choose to run ahead. */
function isTooEarly(state: AppState, { notBefore }: Suggestion): boolean {
  const { document, nextCoursePage } = state
  if (!document || nextCoursePage === null || placeOf(state) !== 'lesson') return false
  const indexOf = (id?: string): number => document.story.findIndex((step) => step.id === id)
  return !isAtTakeaway(state) && indexOf(storyOf(state)[state.pinned]?.id) < indexOf(notBefore)
}

/** Those that apply to the run on screen, and would change it. */
function applicable(state: AppState, all: readonly Suggestion[] = []): Suggestion[] {
  const { document, run } = state
  if (!document || !run || all.length === 0) return []
  const values = valuesOf(document, run.inputs.parameters)
  return all
    .filter((each) => !isTooEarly(state, each))
    .filter(({ when = [] }) => when.every((condition) => holds(condition, values)))
    .filter(
      (each) =>
        !('set' in each) || Object.entries(each.set).some(([key, value]) => values[key] !== value),
    )
}

/** A step's slider takes the place of those that only set its parameter. */
function stepSuggestions(state: AppState): Suggestion[] {
  const all = isAsking(state) ? [] : applicable(state, stepHere(state)?.suggestions)
  const key = sliderHere(state)?.switch
  const own = all.filter((each) => !('set' in each) || Object.keys(each.set).join() !== key)
  return own.filter((each, i) => i < MOST_BESIDE_CAPTION || 'scene' in each)
}

/** A step's own suggestions take the place of the whole lesson's. New values are meant for the lesson's commands, which a session lacks. */
export const allSuggestions = (state: AppState): Suggestion[] =>
  applicable(
    state,
    isAsking(state) ? [] : (stepHere(state)?.suggestions ?? state.document?.suggestions),
  ).filter((each) => state.mode.kind !== 'shell' || !('set' in each))

export const useOpening = (): Suggestion | undefined => useApp(openingCommand)

interface ListProps {
  readonly select: (state: AppState) => Suggestion[]
}

export function SuggestionButtons({ select }: ListProps): ReactElement[] {
  const chosen = useApp(sceneHere)
  const { applySuggestion } = useAppStore().getState()
  return useApp(useShallow(select)).map((suggestion) => (
    <Button
      key={suggestion.label}
      look={suggestion === chosen ? 'solid' : 'line'}
      aria-current={suggestion === chosen || undefined}
      data-suggestion
      onClick={movingFocus(() => applySuggestion(suggestion))}
    >
      {suggestion.label}
    </Button>
  ))
}

export function StepSuggestions(): ReactElement | null {
  return useApp((s) => s.listsSuggestions) ? null : (
    <div className="suggestions step-suggestions">
      <SuggestionButtons select={stepSuggestions} />
    </div>
  )
}

/** Whether the whole list has more than the step shows. */
const hasMore = (state: AppState): boolean =>
  allSuggestions(state).length > stepSuggestions(state).length ||
  hasMakefile(state) ||
  sessionQuestions(state).length > 0 ||
  leftExperiment(state) !== undefined

/** An experiment and a protocol's code take the place of the step, and so of its suggestions. */
export const hasUnseenSuggestions = (state: AppState): boolean =>
  hasMore(state) ||
  ((!!experimentHere(state) || showsCode(state)) && allSuggestions(state).length > 0)

export const hasSuggestionsButton = (state: AppState): boolean =>
  state.listsSuggestions || (hasStory(state) && hasMore(state))

export function SuggestionsButton({ look }: { readonly look?: 'line' }): ReactElement | null {
  const listSuggestions = useApp((s) => s.listSuggestions)
  const isOpen = useApp((s) => s.listsSuggestions)
  return useApp(hasSuggestionsButton) ? (
    <Button look={look ?? 'quiet'} aria-expanded={isOpen} onClick={() => listSuggestions(!isOpen)}>
      Things to try
    </Button>
  ) : null
}

export function SuggestionList(): ReactElement | null {
  const store = useAppStore()
  const left = useApp(leftExperiment)
  // A scene would send the other users away.
  const hasOthers = useApp((s) => otherUsersQuestions(s).length > 0)
  if (!useApp((s) => s.listsSuggestions && s.run !== null)) return null
  return (
    <div
      // On a phone the list lies below the buttons.
      ref={bringIntoView}
      className="suggestions all-suggestions"
      role="group"
      aria-label="Things to try"
    >
      {left ? (
        <Button look="line" onClick={movingFocus(() => returnToExperiment(store, left))}>
          Back to your experiment
        </Button>
      ) : null}
      <QuestionList select={sessionQuestions} />
      {hasOthers ? null : <SuggestionButtons select={allSuggestions} />}
      <Makefiles />
      <MenuButton look="line" />
      <small>You can also select any machine or message in the picture.</small>
    </div>
  )
}
