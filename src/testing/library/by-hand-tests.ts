/** Compares what a lesson declares in `byHand` with its runs: when it is ready, and which parameters apply. */
import { expect, test } from 'vitest'
import { nowAt } from '../../analysis/lesson/figure.ts'
import { namedEventsOf } from '../../analysis/lesson/lane-events.ts'
import { NS_PER_MS } from '../../base/time-units.ts'
import { parseFault } from '../../many-runs/search/mutants.ts'
import { pick } from '../../many-runs/search/random/sampling.ts'
import { applicableParameters } from '../../scenario/document/by-hand.ts'
import type { Parameter, ScenarioDocument } from '../../scenario/document/document.ts'
import { BadInput } from '../../simulation/engine/assert.ts'
import { RandomStream } from '../../simulation/engine/random.ts'
import { usualCall } from '../../simulation/trace/calls.ts'
import type { ParameterValue, RunInputs } from '../../simulation/trace/run-inputs.ts'
import { explainedOnce } from '../experiments/experiments.ts'
import { trial } from '../runs/trial.ts'
import { SETTINGS } from './all-settings.ts'
import { drawCalls } from './random-calls.ts'

type Experiment = Pick<RunInputs, 'parameters' | 'interventions'>

/** The parameters with which the page opens the sandbox. */
const openingValues = ({ byHand }: ScenarioDocument): RunInputs['parameters'] => ({
  ...byHand?.values,
  byHand: 'on',
})
/** The number of random experiments in which a parameter may show its effect, and in which an unused one must show none. */
const TRIES = { offered: 24, unused: 2 }

const otherValues = (each: Parameter, present = each.default): ParameterValue[] =>
  (each.kind === 'choice' ? each.values.map(({ value }) => value) : [each.min, each.max]).filter(
    (value) => value !== present,
  )

/** The lesson's own experiments, and then random calls, every second time with a fault. */
function experimentsOf(document: ScenarioDocument, count: number): Experiment[] {
  const { offers, hosts } = trial(
    document,
    { parameters: openingValues(document) },
    'nothing',
  ).setup
  const startNs = (document.byHand?.readyMs ?? 0) * NS_PER_MS
  const own = (SETTINGS.get(document.id)?.byHand ?? []).map(({ parameters, faults = [] }) => ({
    parameters: { ...openingValues(document), ...parameters },
    interventions: faults.map(parseFault),
  }))
  const drawn = Array.from({ length: count }, (_, seed): Experiment => {
    const random = new RandomStream(seed, 'fault')
    const calls = drawCalls(offers, seed + 1).map((each) => ({
      ...each,
      time: startNs + each.time,
    }))
    const action = pick(random, ['lose', 'crash', 'reboot'] as const)
    const target = action === 'lose' ? '*' : pick(random, hosts).name
    const faults = seed % 2 ? [{ time: pick(random, calls).time, action, target }] : []
    return {
      parameters: openingValues(document),
      interventions: [...calls, ...faults].sort((a, b) => a.time - b.time),
    }
  })
  return [...own, ...drawn]
}

/** What a user can see of a run, or null if the lesson's constraints refuse its parameters. */
async function appearance(
  document: ScenarioDocument,
  experiment: Experiment,
): Promise<string | null> {
  try {
    const { model, summary } = await explainedOnce(document, experiment)
    const events = namedEventsOf(model).map(({ time, words }) => ({ time, words }))
    const now = nowAt(model.trace.length, events.at(-1)?.time ?? 0)
    return JSON.stringify([
      events,
      model.setup.offers,
      model.cards.map(({ name }) => name),
      model.work().operations.map(({ result }) => result),
      summary.violations.map(({ check }) => check),
      summary.refusedCalls,
      (document.view?.figuresByHand ?? [...model.figures.keys()]).map((name) =>
        model.figures.get(name)?.(now),
      ),
    ])
  } catch (error) {
    if (error instanceof BadInput) return null
    throw error
  }
}

/** The keys of those parameters that change none of the experiments. */
async function withoutEffect(
  document: ScenarioDocument,
  parameters: readonly Parameter[],
  count: number,
): Promise<string[]> {
  const left = new Set(parameters)
  for (const experiment of experimentsOf(document, count)) {
    if (left.size === 0) break
    const usual = await appearance(document, experiment)
    expect(usual).not.toBeNull()
    for (const each of left)
      for (const value of otherValues(each, experiment.parameters[each.key])) {
        if (!left.has(each)) break
        const values = { ...experiment.parameters, [each.key]: value }
        const changed = await appearance(document, { ...experiment, parameters: values })
        if (changed !== null && changed !== usual) left.delete(each)
      }
  }
  return [...left].map(({ key }) => key)
}

/** How long the lesson's first operation takes, if it is asked for at that time. */
async function durationMs(document: ScenarioDocument, atMs: number): Promise<number> {
  const { offers } = trial(document, { parameters: openingValues(document) }, 'nothing').setup
  const [target, [offer]] = Object.entries(offers)[0]
  const call = parseFault(`${atMs}ms:call:${target}:${usualCall(offer)}`)
  const { model } = await explainedOnce(document, {
    parameters: openingValues(document),
    interventions: [call],
  })
  const { trace } = model
  const { end } = model.work().operations.find(({ start }) => trace.time(start) >= call.time)
  return trace.time(end) / NS_PER_MS - atMs
}

export function testByHand(document: ScenarioDocument): void {
  const { readyMs = 0, unused = [] } = document.byHand ?? {}
  test('by hand, serves the first operation as fast as a later one', async () => {
    // Latencies are random, so the two durations differ by a little.
    const limitMs = (await durationMs(document, readyMs + 2000)) + 3
    expect(await durationMs(document, readyMs)).toBeLessThan(limitMs)
  })
  test('by hand, offers exactly the parameters that have an effect', {
    timeout: 120_000,
  }, async () => {
    const offered = applicableParameters(document, openingValues(document))
    const hidden = document.switches.filter((each) => !offered.includes(each))
    const variable = offered.filter(({ key }) => key !== 'byHand')
    expect({
      offered: await withoutEffect(document, variable, TRIES.offered),
      hidden: (await withoutEffect(document, hidden, TRIES.unused)).sort(),
    }).toEqual({ offered: [], hidden: unused.toSorted() })
  })
}
