/** Writes a session as a scenario's text. */
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import { withSetLine } from './headings.ts'
import { rewriteText, type WriteOptions, type WrittenText } from './rewrite.ts'

export function writeText(
  document: ScenarioDocument,
  inputs: RunInputs,
  options?: WriteOptions,
): Promise<WrittenText> {
  const text = withSetLine(document, `system ${document.id}\n\n`, inputs)
  const main = { inputs: { ...inputs, interventions: [] }, lines: [], endNs: 0 }
  return rewriteText(document, text, { main }, inputs, options)
}
