/** Runs a scenario with part of its mechanism removed, to show that a check can fail. */
import type { BoundScenario } from '../document/binding/bound.ts'
import type { ScenarioDocument } from '../document/document.ts'
import type { Mutation } from '../document/library-entry.ts'
import { BadInput } from '../engine/assert.ts'
import { defaultInputs, type RunOptions } from '../runner/run.ts'
import { parseIntervention } from '../share/interventions.ts'
import type { Intervention, RunInputs } from '../trace/run-inputs.ts'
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

/** How many seeds, from `first` on, it took to catch the mutant; null if `most` were not enough. */
export function seedsToCatch(
  document: ScenarioDocument,
  mutant: Mutation,
  first: number,
  most: number,
): number | null {
  const parameters = { ...fixesOn(document), ...mutant.parameters }
  if (document.protocol !== undefined && !mutant.faults) {
    const start = { ...defaultInputs(document), seed: mutant.seed ?? first, parameters }
    const check = new Check(document, start)
    const index = check.firstFailing(CHECK_RUNS)
    const found = index === null ? null : check.attempt(index, 0)
    return found?.violation?.check === mutant.check ? found.run : null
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
    return catches({ ...base, seed: mutant.seed ?? base.seed, parameters, interventions })
      ? 1
      : null
  }
  for (let n = 1; n <= most; n++)
    if (catches(swarmInputs(document, first + n - 1, parameters))) return n
  return null
}

export function parseFault(text: string): Intervention {
  const parsed = parseIntervention(text)
  if (!parsed.ok) throw new BadInput(parsed.sentence)
  return parsed.intervention
}
