/** What a valid scenario's run shows to be a likely mistake. */
import type { ScenarioDocument } from '../../document/document.ts'
import { written } from '../../trace/run-inputs.ts'
import type { AppState } from '../store/app-state.ts'
import { storyOf } from '../store/asking.ts'
import { endedWords } from '../transport/end-reason.ts'
import { type Problem, problemAt, scriptFailures } from './problem.ts'

export function warningsOf(
  text: string,
  state: Pick<AppState, 'run' | 'inputs' | 'storySteps'> & { readonly document: ScenarioDocument },
): readonly Problem[] {
  const { run, storySteps } = state
  if (!run?.summary) return []
  const { summary, interventions = [], given } = run
  const warn = (place: string, sentence: string): Problem =>
    problemAt(text, place, sentence, 'warning')
  const steps = storyOf(state)
    .filter((_, i) => storySteps[i] === null)
    .map(({ id }) => warn(`story "${id}": at`, 'This step does not occur: no event matches it.'))
  const faults = interventions
    .slice(0, given)
    .filter((fault) => summary.didNotApply.includes(written(fault)))
    .map(({ target }) => warn('interventions', `The fault on “${target}” has no effect.`))
  const unanswered = summary.unanswered?.length ? [warn('until', `${endedWords(summary)}.`)] : []
  return [...scriptFailures(text, summary, 'warning'), ...steps, ...faults, ...unanswered]
}
