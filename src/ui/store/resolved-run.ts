/** Whether the run on screen is the one to which a scenario's text has resolved. */
import { cached } from '../../base/cached.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { withHorizonOf } from '../../scenario/document/horizon.ts'
import type { ResolvedRun } from '../../scenario/text/resolved-text.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import type { AppState } from './app-state.ts'
import { isSameRun } from './changes/values.ts'

/** The page asks in every frame. The horizon moves on by itself, and so does not count. */
const isRunOf = cached((document: ScenarioDocument) =>
  cached((run: ResolvedRun) =>
    cached((inputs: RunInputs) =>
      isSameRun(document, withHorizonOf(inputs, run.inputs), run.inputs),
    ),
  ),
)

/** What the text has resolved to. Undefined if the user has since changed the run in another way. */
export function resolvedRunHere({
  document,
  inputs,
  ownScenario,
}: Pick<AppState, 'document' | 'inputs' | 'ownScenario'>): ResolvedRun | undefined {
  const run = ownScenario?.resolved?.main
  return document && inputs && run && isRunOf(document)(run)(inputs) ? run : undefined
}
