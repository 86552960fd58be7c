/** A lesson of the library ends with its rules, which the short course does not require. */
import type { ReactElement } from 'react'
import { RULES_FIGURE } from '../../../simulation/trace/run-rules.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { movingFocus } from '../../drawing/controls/focus.ts'
import type { AppState } from '../../store/app-state.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { showText } from '../../store/modes/story.ts'
import { finishApproach } from '../../store/playback/lesson-playback.ts'
import { showTakeaway } from '../../store/story/step-runs.ts'
import { stepHere } from '../../store/story/steps.ts'

export const introducesRules = (state: AppState): boolean =>
  state.mode.kind === 'story' &&
  state.pane === 'story' &&
  !state.authored &&
  !!stepHere(state)?.figures?.includes(RULES_FIGURE)

export function SkipRules(): ReactElement | null {
  const store = useAppStore()
  const skip = (): void => {
    finishApproach(store)
    showText(store)
    showTakeaway(store)
  }
  return useApp((s) => s.nextCoursePage !== null && introducesRules(s)) ? (
    <div className="suggestions step-suggestions">
      <Button look="line" onClick={movingFocus(skip)}>
        Skip the rules
      </Button>
    </div>
  ) : null
}
