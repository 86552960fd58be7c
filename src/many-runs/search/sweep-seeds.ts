/** Runs a range of seeds into a tally and minimises those that fail. */
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { changedParameters } from '../../scenario/document/parameters.ts'
import { encodeLink } from '../../sharing/links/link.ts'
import { USUAL_VIEW } from '../../sharing/links/state.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import { drawParameters } from './random/parameters.ts'
import {
  countExercised,
  countHit,
  emptyTally,
  type FailedSeed,
  type Tally,
} from './random/tally.ts'
import { shrink } from './shrink.ts'
import { type Failure, runSeed, swarmInputs } from './swarm.ts'

export interface Slice {
  readonly from: number
  readonly count: number
  /** Distance between seeds. */
  readonly step: number
}

export function sweepSeeds(document: ScenarioDocument, { from, count, step }: Slice): Tally {
  const tally = emptyTally(document.id)
  for (let seed = from; seed < from + count; seed += step) {
    const result = runSeed(document, swarmInputs(document, seed, drawParameters(document, seed)))
    tally.seeds++
    tally.events += result.events
    if (result.alarms.length > 0) tally.alarms++
    for (const { fault, phase } of result.hits) countHit(tally, fault, phase)
    for (const check of result.exercised) countExercised(tally, check)
    const [failure] = result.failures
    if (failure) tally.failed.push(failedSeed(document, seed, result.inputs, failure))
  }
  return tally
}

function failedSeed(
  document: ScenarioDocument,
  seed: number,
  inputs: RunInputs,
  failure: Failure,
): FailedSeed {
  const fails = (interventions: RunInputs['interventions']): boolean =>
    runSeed(document, { ...inputs, interventions }).failures.some(
      ({ check }) => check === failure.check,
    )
  const short = { ...inputs, interventions: shrink(inputs.interventions, fails) }
  const its = runSeed(document, short).failures.find(({ check }) => check === failure.check)
  return { seed, ...(its ?? failure), link: linkOf(document, short, its ?? failure) }
}

export function linkOf(document: ScenarioDocument, inputs: RunInputs, { time }: Failure): string {
  return encodeLink({
    inputs: { ...inputs, parameters: changedParameters(document, inputs.parameters) },
    cursor: { time, ordinal: -1 },
    selection: null,
    view: USUAL_VIEW,
  })
}
