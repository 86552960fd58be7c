/**
 * One run from a document and a run’s inputs by the whole simulator: the same code in the page's worker, in the headless
 * command and in tests.
 */

import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import type { RunSummary } from '../../simulation/trace/setup.ts'
import type { ScenarioDocument } from '../document/document.ts'
import { WHOLE } from '../registry/simulation.ts'
import { type RunOptions, type RunSink, runToEnd } from './run-in-parts.ts'

export { defaultInputs } from '../document/default-inputs.ts'
export type { RunOptions, RunSink } from './run-in-parts.ts'

/** Runs to the end. Bad input is thrown as BadInput: one sentence, and the place. */
export function runScenario(
  document: ScenarioDocument,
  inputs: RunInputs,
  options: RunOptions,
  sink: RunSink = {},
): RunSummary {
  return runToEnd(WHOLE, document, inputs, options, sink)
}
