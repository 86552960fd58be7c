/** What a user's own scenario holds, in terms that outlast changes to its list of actions and its pictures. */
import { formatIntervention } from '../../sharing/links/interventions.ts'
import { isOpeningLine } from '../../simulation/trace/run-inputs.ts'
import type { AppState } from '../../ui/store/app-state.ts'
import { recordsHash } from './corpus.ts'

export function scenarioFactsOf({ ownScenario, run }: AppState) {
  const { inputs, setup, summary } = run
  return {
    title: ownScenario?.title,
    instructions: ownScenario?.instructions,
    machines: setup.hosts.map(({ name }) => name),
    actions: inputs.interventions.filter((each) => !isOpeningLine(each)).map(formatIntervention),
    didNotApply: summary.didNotApply,
    records: recordsHash(summary.fingerprint),
  }
}
