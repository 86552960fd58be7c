/** The one command that a step offers as a way round the tour. */
import type { Suggestion } from '../../../scenario/document/document.ts'
import type { AppState } from '../app-state.ts'
import { sideOfStep, stepHere } from './steps.ts'

/** It is typed at the start of the run, where there is nothing to break yet. A step that shows a later instant says so with `at`. */
export function openingCommand(state: AppState): Suggestion | undefined {
  const [first, second] = stepHere(state)?.suggestions ?? []
  if (!first || second || !('text' in first) || first.when) return undefined
  const goesBack = first.at !== undefined && 'ms' in first.at && first.at.ms === 0
  return state.cursor.time === 0 || (goesBack && sideOfStep(state) !== 'after') ? first : undefined
}
