/** Puts a simulated run into the form that the page reads. */

import { ownInterventions } from '../../../scenario/document/binding/placed-faults.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import type { Chunk } from '../../../simulation/trace/record.ts'
import type { RunInputs } from '../../../simulation/trace/run-inputs.ts'
import type { RunSetup, RunSummary } from '../../../simulation/trace/setup.ts'
import { Trace } from '../../../simulation/trace/trace.ts'
import type { RunListener } from '../../../worker/client.ts'
import type { RunView } from '../app-state.ts'
import { whenIdle, workOn } from './slices.ts'

export function runViewOf(
  inputs: RunInputs,
  document: ScenarioDocument,
  { setup, trace, summary }: Pick<RunView, 'setup' | 'trace' | 'summary'>,
): RunView {
  const own = ownInterventions(document, inputs.parameters)
  const interventions = [...own, ...inputs.interventions]
  return { inputs, setup, trace, summary, interventions, given: own.length }
}

/** Collects a run that is shown only when it is complete. It may have its past in common with `earlier`. */
export function collect(
  inputs: RunInputs,
  document: ScenarioDocument,
  done: (run: RunView) => void,
  failed: (sentence: string) => void,
  earlier?: Trace,
): RunListener {
  let setup: RunSetup | null = null
  let trace = new Trace()
  let waiting: Chunk[] = []
  let whole: RunSummary | null = null
  const next = (): boolean => {
    const chunk = waiting.shift()
    if (chunk) trace.append(chunk)
    if (waiting.length > 0) return true
    if (setup && whole) done(runViewOf(inputs, document, { setup, trace, summary: whole }))
    whole = null
    return false
  }
  return {
    setup: (its, past) => {
      setup = its
      waiting = []
      trace = new Trace(past, earlier)
    },
    chunk: (chunk) => {
      waiting.push(chunk)
      workOn(next)
      return whenIdle()
    },
    done: (summary) => {
      whole = summary
      workOn(next)
    },
    failed,
    died: (_, __, last) => last && failed('The second run failed: the simulator stopped.'),
  }
}
