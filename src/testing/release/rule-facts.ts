/** What a release showed of a protocol's rules, in terms that outlast their wording and order. */
import { machineName } from '../../analysis/lesson/work.ts'
import { followingsOf } from '../../analysis/rules/followings.ts'
import { recordRun } from '../../many-runs/what-if/recorded-run.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import type { AppState } from '../../ui/store/app-state.ts'
import { demonstrationHere } from '../../ui/store/modes/mode.ts'

export const demonstrationFacts = (state: AppState): object => ({
  demonstration: demonstrationHere(state),
  fingerprint: state.run.summary.fingerprint,
})

/** Sorted, because the order within one handler may change. */
export async function followedIn(document: ScenarioDocument, inputs: RunInputs): Promise<string[]> {
  const { model } = await recordRun(document, inputs)
  const lines = followingsOf(model).map(
    ({ record, host, rule }) => `${model.trace.time(record)} ${machineName(model, host)} ${rule}`,
  )
  return [...new Set(lines)].sort()
}
