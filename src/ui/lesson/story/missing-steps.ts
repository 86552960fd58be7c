/** The notice about steps that do not occur in this run. */
import type { AppState } from '../../store/app-state.ts'
import { occurringSteps, storyOf } from '../../store/story/steps.ts'

/** So many are named. */
const NAMED = 3

/** A title could give an answer away, so only the author sees titles while a question is open. */
export function missingWords(state: AppState): string | null {
  const { storySteps, stepsLocated, authored, hiddenFrom } = state
  const order = occurringSteps(state)
  const missing = storyOf(state).filter((_, i) => storySteps[i] === null && !order.includes(i))
  if (!stepsLocated || missing.length === 0) return null
  const what =
    missing.length === 1
      ? 'One step of this lesson does not occur in this run'
      : `${missing.length} steps of this lesson do not occur in this run`
  const isNamed = missing.length <= NAMED && (authored || hiddenFrom === null)
  return isNamed ? `${what}: ${missing.map(({ title }) => `“${title}”`).join(', ')}.` : `${what}.`
}
