/** The faults and parameter changes that the lesson suggests. */

import type { ReactElement } from 'react'
import type { Suggestion } from '../../document/document.ts'
import { holds, valuesOf } from '../../document/parameters.ts'
import { MenuButton } from '../act/menu-button.tsx'
import { Button } from '../controls/button.tsx'
import { movingFocus } from '../controls/focus.ts'
import { useApp, useAppStore } from '../store/context.ts'
import { isAnswerShown, questionHere, stepHere } from '../store/predictions.ts'
import { Makefiles } from './makefiles.tsx'
import { ByHandButton } from './pane-buttons.tsx'

export function useSuggestions(): Suggestion[] {
  const document = useApp((s) => s.document)
  const parameters = useApp((s) => s.run?.inputs.parameters)
  const suggestions = useApp((s) => stepHere(s)?.suggestions) ?? document?.suggestions ?? []
  if (!document || !parameters) return []
  const values = valuesOf(document, parameters)
  return suggestions
    .filter(({ when = [] }) => when.every((condition) => holds(condition, values)))
    .filter(
      (each) =>
        !('set' in each) || Object.entries(each.set).some(([key, value]) => values[key] !== value),
    )
    .filter((each, i) => i < 3 || 'scene' in each)
}

/** At the start of a run there is nothing to break yet, so a step's one suggested command is its main action. */
export function useOpening(): Suggestion | undefined {
  return useApp((s) => {
    const [first, second] = (s.cursor.time === 0 && stepHere(s)?.suggestions) || []
    return first && !second && 'text' in first && !first.when ? first : undefined
  })
}

function SuggestionButtons(): ReactElement[] {
  const { applySuggestion } = useAppStore().getState()
  const suggestions = useSuggestions()
  // Suggestions wait for a question's answer, which they could give away.
  const isAsking = useApp((s) => questionHere(s) !== null && !isAnswerShown(s))
  return (isAsking ? [] : suggestions).map((suggestion) => (
    <Button
      key={suggestion.label}
      look="line"
      data-suggestion
      onClick={movingFocus(() => applySuggestion(suggestion))}
    >
      {suggestion.label}
    </Button>
  ))
}

/** Only a step's own suggestions stand under its caption. Those of the whole lesson are under Try it. */
export function StepSuggestions(): ReactElement | null {
  return useApp((s) => stepHere(s)?.suggestions) ? (
    <div className="try-it">
      <SuggestionButtons />
    </div>
  ) : null
}

export function TryIt(): ReactElement | null {
  const document = useApp((s) => s.run && s.document)
  const left = useApp((s) => s.leftExperiment)
  if (!document) return null
  return (
    <div className="try-it">
      {left?.document === document ? (
        <Button look="line" onClick={movingFocus(left.run)}>
          Return to your experiment
        </Button>
      ) : null}
      <SuggestionButtons />
      <MenuButton look="line" />
      <ByHandButton look="line" />
      <Makefiles />
      <small>You can also click any machine or message.</small>
    </div>
  )
}
