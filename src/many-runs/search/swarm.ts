/** Runs one seed of a sweep and classifies its violations. */

import { cached } from '../../base/cached.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { defaultInputs, type RunOptions, runScenario } from '../../scenario/runner/run.ts'
import type { FoldContext } from '../../simulation/trace/fold.ts'
import {
  interventionName,
  type ParameterValue,
  type RunInputs,
} from '../../simulation/trace/run-inputs.ts'
import type { LimitReached, RunSummary } from '../../simulation/trace/setup.ts'
import { type Baseline, watchBaseline } from './random/baseline.ts'
import { drawSwarm } from './random/draw.ts'
import { type Hit, watchPhases } from './random/phases.ts'

type ParameterValues = Readonly<Record<string, ParameterValue>>

/** A run with more events counts as not terminating. */
const EVENTS_MAX = 5_000_000

export interface Failure {
  /** A check's id, or the way in which the run itself failed. */
  readonly check: string
  /** ns */
  readonly time: number
  readonly says: string
}

export interface SeedResult {
  readonly inputs: RunInputs
  /** Violations of invariants that these parameters guarantee. */
  readonly failures: readonly Failure[]
  /** Violations of invariants that they do not guarantee. */
  readonly alarms: readonly Failure[]
  readonly limits: readonly LimitReached[]
  readonly exercised: readonly string[]
  /** Each fault that struck, and the phase in which it did. */
  readonly hits: readonly { readonly fault: string; readonly phase: string }[]
  readonly events: number
}

const baselinesOf = cached((_: ScenarioDocument) => new Map<string, Baseline>())

/** Cached per parameter setting. */
function baselineOf(document: ScenarioDocument, parameters: ParameterValues): Baseline {
  const key = JSON.stringify(Object.entries(parameters).sort())
  const own = baselinesOf(document)
  const known = own.get(key)
  if (known) return known
  let ask: (() => Baseline) | undefined
  const observer: Parameters<typeof runScenario>[2]['observer'] = (context) => {
    ask = watchBaseline(context)
  }
  const options = { level: 'nothing', derived: false, observer } as const
  runScenario(document, { ...defaultInputs(document), parameters }, options)
  const baseline = (ask as () => Baseline)()
  own.set(key, baseline)
  return baseline
}

export function swarmInputs(
  document: ScenarioDocument,
  seed: number,
  parameters: ParameterValues,
): RunInputs {
  const baseline = baselineOf(document, parameters)
  const { faults, healing } = drawSwarm(seed, document.tolerates ?? [], baseline)
  const interventions = [...faults, ...healing]
  return { ...defaultInputs(document), seed, parameters, interventions }
}

export function runSeed(
  document: ScenarioDocument,
  inputs: RunInputs,
  options: Partial<RunOptions> = {},
): SeedResult {
  let guaranteed: Readonly<Record<string, boolean>> = {}
  let hits: readonly Hit[] = []
  let crashed: readonly Failure[] = []
  const summary = runScenario(document, inputs, {
    level: 'nothing',
    checks: true,
    derived: false,
    limits: { eventsMax: EVENTS_MAX },
    ...options,
    mutate: (bound) => {
      guaranteed = bound.promised
      // Sweeps read no metrics.
      return { ...(options.mutate?.(bound) ?? bound), metrics: [] }
    },
    observer: (context) => {
      options.observer?.(context)
      hits = watchPhases(context, document.phases)
      crashed = watchPrograms(context)
    },
  })
  const promised = (check: string): boolean => guaranteed[check] ?? true
  const broken = [...summary.violations, ...crashed, ...unended(summary)]
  return {
    inputs,
    failures: broken.filter(({ check }) => promised(check)),
    alarms: broken.filter(({ check }) => !promised(check)),
    limits: summary.limits ?? [],
    exercised: summary.exercised,
    hits: struck(hits, inputs, summary),
    events: summary.events,
  }
}

/** The run survives a program that throws, so the bug would otherwise look like a crash. */
function watchPrograms(context: FoldContext): readonly Failure[] {
  const failures: Failure[] = []
  context.on('processDestroyed', ({ entity, reason, time }) => {
    if (reason !== 'failure') return
    const says = `The program of ${context.nameOf(entity)} failed.`
    failures.push({ check: 'programs-run', time, says })
  })
  return failures
}

/** Reports a run that reached neither quiescence nor its time limit. */
function unended({ endReason, simulatedNs }: RunSummary): readonly Failure[] {
  if (endReason === 'quiescent' || endReason === 'time') return []
  return [{ check: 'ends', time: simulatedNs, says: `The run did not end: ${endReason}.` }]
}

/** The inputs's faults that took effect. The document's own faults precede them in the list. */
function struck(hits: readonly Hit[], inputs: RunInputs, summary: RunSummary): SeedResult['hits'] {
  const { interventions } = inputs
  const missed = new Set(summary.didNotApply)
  const given = hits.reduce((most, { place }) => Math.max(most, place + 1), 0)
  const own = Math.max(0, given - interventions.length)
  return hits.flatMap(({ place, phase }) => {
    const what = interventions[place - own]
    if (!what || missed.has(interventionName(what))) return []
    return [{ fault: what.action, phase }]
  })
}
