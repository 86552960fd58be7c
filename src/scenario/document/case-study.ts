/** A case study of the library: a protocol, a paragraph, and a run in which it fails. */
import { loadProtocol } from '../../simulation/protocol/load.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import type { ScenarioDocument } from './document.ts'
import { protocolDocument } from './protocol.ts'

type Described = NonNullable<ScenarioDocument['caseStudy']> &
  Required<Pick<ScenarioDocument, 'asks' | 'from' | 'protocolDisplay'>> &
  Pick<RunInputs, 'seed' | 'interventions'>

/** The protocol's only parameter is the repair, which its second value turns on. */
export function caseStudyDocument(
  id: string,
  protocol: string,
  { asks, from, protocolDisplay, seed, interventions, ...caseStudy }: Described,
): ScenarioDocument {
  const { title, parameters } = loadProtocol({ protocol })
  const repair = parameters[0]?.choices[1]
  if (!parameters[0] || !repair)
    throw new Error(`The case study ${id} needs a parameter for its repair.`)
  const overrides = { [parameters[0].key]: repair.word }
  return protocolDocument({
    ...{ id, revision: 1, title: title ?? id, section: 'Famous bugs', minutes: 10 },
    ...{ asks, from, protocol, protocolDisplay, caseStudy, story: [], predictions: [] },
    runs: [
      { id: 'failure', title: 'Play the failure', seed, interventions },
      { id: 'repaired', title: 'Repeat it with the repair', seed, interventions, overrides },
    ],
  })
}
