/** Runs a scenario with part of its mechanism removed, to show that a check can fail. */
import type { BoundScenario } from '../../scenario/document/binding/bound.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import type { Mutation } from '../../scenario/document/library-entry.ts'
import { defaultInputs, type RunOptions } from '../../scenario/runner/run.ts'
import { parseIntervention } from '../../sharing/links/interventions.ts'
import { BadInput } from '../../simulation/engine/assert.ts'
import type { Intervention, RunInputs } from '../../simulation/trace/run-inputs.ts'
import { Check } from './check.ts'
import { fixesOn } from './random/parameters.ts'
import { CHECK_RUNS } from './results/check.ts'
import { runSeed, swarmInputs } from './swarm.ts'

export function applyMutation(
  bound: BoundScenario,
  { args = {}, kernel, network }: Mutation,
): BoundScenario {
  for (const name of Object.keys(args))
    if (!bound.processes.some(({ program, identity }) => name === program || name === identity))
      throw new BadInput(
        `The mutant names “${name}”, which is not a program or process of this run.`,
      )
  return {
    ...bound,
    kernel: { ...bound.kernel, options: { ...bound.kernel.options, ...kernel } },
    network: { ...bound.network, options: { ...bound.network.options, ...network } },
    processes: bound.processes.map((process) => ({
      ...process,
      args: { ...process.args, ...args[process.program], ...args[process.identity] },
    })),
  }
}

export interface Catch {
  /** How many seeds it took. */
  readonly seeds: number
  /** The run that violates the mutant's check. */
  readonly inputs: RunInputs
}

/** Tries the seeds from `first` on. Null if `most` were not enough. */
export function catchMutant(
  document: ScenarioDocument,
  mutant: Mutation,
  first: number,
  most: number,
): Catch | null {
  const parameters = { ...fixesOn(document), ...mutant.parameters }
  if (document.protocol !== undefined && !mutant.faults) {
    const start = { ...defaultInputs(document), seed: mutant.seed ?? first, parameters }
    const check = new Check(document, start)
    const index = check.firstFailing(CHECK_RUNS)
    const found = index === null ? null : check.attempt(index, 0)
    return found?.violation?.check === mutant.check
      ? { seeds: found.run, inputs: found.inputs }
      : null
  }
  const violates = (inputs: RunInputs, options: Partial<RunOptions> = {}): boolean => {
    const until = mutant.untilMs === undefined ? {} : { untilNs: mutant.untilMs * 1e6 }
    const { failures, alarms } = runSeed(document, inputs, { ...options, ...until })
    return [...failures, ...alarms].some(({ check }) => check === mutant.check)
  }
  // An override is caught only if the same run passes without it.
  const overrides = mutant.args ?? mutant.kernel ?? mutant.network
  const catches = (inputs: RunInputs): boolean =>
    violates(inputs, { mutate: (bound) => applyMutation(bound, mutant) }) &&
    !(overrides && violates(inputs))
  if (mutant.faults) {
    const base = defaultInputs(document)
    const interventions = mutant.faults.map(parseFault)
    const inputs = { ...base, seed: mutant.seed ?? base.seed, parameters, interventions }
    return catches(inputs) ? { seeds: 1, inputs } : null
  }
  for (let seeds = 1; seeds <= most; seeds++) {
    const inputs = swarmInputs(document, first + seeds - 1, parameters)
    if (catches(inputs)) return { seeds, inputs }
  }
  return null
}

export function parseFault(text: string): Intervention {
  const parsed = parseIntervention(text)
  if (!parsed.ok) throw new BadInput(parsed.sentence)
  return parsed.intervention
}
