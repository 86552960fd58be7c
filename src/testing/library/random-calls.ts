/** Draws calls from what a scenario's machines offer, and runs them without and with faults. */

import { type Baseline, watchBaseline } from '../../many-runs/search/random/baseline.ts'
import { drawSwarm } from '../../many-runs/search/random/draw.ts'
import { fixesOn } from '../../many-runs/search/random/parameters.ts'
import { pick, within } from '../../many-runs/search/random/sampling.ts'
import { runSeed } from '../../many-runs/search/swarm.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { defaultInputs } from '../../scenario/runner/run.ts'
import { formatIntervention } from '../../sharing/links/interventions.ts'
import { RandomStream } from '../../simulation/engine/random.ts'
import type { OfferedArgument, Offers } from '../../simulation/trace/calls.ts'
import type { Intervention } from '../../simulation/trace/run-inputs.ts'
import { REQUIREMENTS } from '../audit/audit.ts'
import type { Requirement } from '../audit/evidence.ts'
import { auditedByHand } from '../experiment-sweep/examine.ts'
import { trial } from '../runs/trial.ts'

const MOST_CALLS = 8
/** From calls at one instant to calls that do not overlap. */
const GAPS_NS = [0, 1e4, 1e6, 2e7, 2e8]

export function drawCalls(offers: Offers, seed: number): Intervention[] {
  const random = new RandomStream(seed, 'calls')
  const wordOf = ({ choices, range, usual }: OfferedArgument): string =>
    range && random.below(2) === 0
      ? String(within(random, ...range))
      : (pick(random, choices ?? [usual]) ?? usual)
  const all = Object.entries(offers).flatMap(([target, own]) =>
    own.map((offer) => ({ target, offer })),
  )
  const names = [...new Set(all.map(({ offer }) => offer.name))]
  let time = 0
  return Array.from({ length: 1 + random.below(MOST_CALLS) }).flatMap(() => {
    const name = pick(random, names)
    const drawn = pick(
      random,
      all.filter(({ offer }) => offer.name === name),
    )
    if (!drawn) return []
    time += pick(random, GAPS_NS) ?? 0
    return {
      time,
      action: 'call',
      target: drawn.target,
      text: [name, ...drawn.offer.args.map(wordOf)].join(' '),
    }
  })
}

/**
 * One seed in four calls beside the lesson's workload. Each problem ends with the arguments that reproduce it. The actions of
 * the faults that take effect are added to `applied`.
 */
export async function callProblems(
  document: ScenarioDocument,
  seed: number,
  requirements: readonly Requirement[] = REQUIREMENTS,
  applied = new Set<string>(),
): Promise<string[]> {
  const parameters = { ...fixesOn(document), byHand: seed % 4 === 0 ? 'off' : 'on' }
  const { offers } = trial(document, { parameters }, 'nothing').setup
  if (!offers) return ['No machine offers an operation.']
  const calls = drawCalls(offers, seed)
  const inputs = { ...defaultInputs(document), seed, parameters, interventions: calls }
  const told = (says: string, interventions: readonly Intervention[]): string =>
    [
      `${says} --seed ${seed}`,
      ...Object.entries(parameters).map(([key, value]) => `--set ${key}=${value}`),
      ...interventions.map((each) => `--at '${formatIntervention(each)}'`),
    ].join(' ')
  let baseline: (() => Baseline) | undefined
  const calm = runSeed(document, inputs, {
    observer: (context) => {
      baseline = watchBaseline(context)
    },
  })
  if (!baseline) return ['The run was not observed.']
  const { faults, healing } = drawSwarm(seed, document.tolerates ?? [], baseline())
  const interventions = [...calls, ...faults, ...healing].sort((a, b) => a.time - b.time)
  const faulty = runSeed(document, { ...inputs, interventions })
  for (const { fault } of faulty.hits) if (fault !== 'call') applied.add(fault)
  const problems = [calm, faulty].flatMap((run) =>
    run.failures.map(({ check, says }) => told(`${check}: ${says}`, run.inputs.interventions)),
  )
  if (parameters.byHand === 'off') return problems
  // A screen has room for the few faults that a user enters, but not for a swarm.
  const few = interventions.filter((each) => [...calls, ...faults.slice(0, 2)].includes(each))
  for (const entries of [calls, few]) {
    const { run, findings } = await auditedByHand(
      document,
      { ...inputs, interventions: entries },
      requirements,
    )
    if (entries === calls && run.model.work().operations.length < calls.length)
      findings.push('A call has no operation.')
    problems.push(...findings.map((each) => told(each, entries)))
  }
  return problems
}
