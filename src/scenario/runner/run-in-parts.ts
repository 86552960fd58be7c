/**
 * One run from a document and a run’s inputs, by a simulator that knows some programs, checks and metrics: the whole one
 * (run.ts), or the small one that a link begins with. What it finds out leaves through the sink as it goes.
 */

import { LruCache } from '../../base/lru-cache.ts'
import { atOnce } from '../../base/parts.ts'
import { BadInput } from '../../simulation/engine/assert.ts'
import { DEFAULT_LIMITS, type Limits, Simulation } from '../../simulation/engine/simulation.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import type { FoldContext } from '../../simulation/trace/fold.ts'
import { EndReason, Kind } from '../../simulation/trace/kinds.ts'
import {
  type Chunk,
  type EntityId,
  NONE,
  type RecordingLevel,
} from '../../simulation/trace/record.ts'
import {
  type Intervention,
  interventionName,
  type ParameterValue,
  type RunInputs,
  scriptEnd,
} from '../../simulation/trace/run-inputs.ts'
import type { RunSetup, RunSummary } from '../../simulation/trace/setup.ts'
import { SHELL_PROGRAM } from '../../simulation/trace/terminal.ts'
import { TraceWriter } from '../../simulation/trace/writer.ts'
import { bindDocument } from '../document/binding/bind.ts'
import type { BoundScenario } from '../document/binding/bound.ts'
import { earliestEndNs } from '../document/by-hand.ts'
import type { ScenarioDocument } from '../document/document.ts'
import { cutOffNs, horizonProblem, withHorizonOf } from '../document/horizon.ts'
import { latestEnd } from '../document/latest-end.ts'
import { valuesOf } from '../document/parameters.ts'
import { rulesOfRun } from '../document/rules/rule-wording.ts'
import { contextOf, type Watching, watch } from './folding.ts'
import { horizonGuard } from './horizon-guard.ts'
import { machineSystem } from './machine-run.ts'
import { settleNotJudged } from './not-judged.ts'
import { protocolSystem } from './protocol-run.ts'
import type { Registry } from './registry.ts'
import type { SimulatedSystem } from './simulated-system.ts'
import { watchTouches } from './touches.ts'
import { withUnreached } from './unreached.ts'

/** Parts between two signs of life: a few tens of milliseconds. */
const PARTS_PER_STEP = 128

export interface RunSink {
  setup?(setup: RunSetup): void
  chunk?(chunk: Chunk): void
  /** The run goes on and has come so far, ns: also where nothing of it is recorded. */
  heartbeat?(simulatedNs: number): void
  /** A run with a shell has come to rest or to its horizon, and can be continued once. */
  resumable?(resume: Resume): void
}

/**
 * Continues a run whose inputs have gained interventions after its end, or a later horizon, with the same result as
 * running it afresh. The sink gets the chunks from the previous last one on. Null if the inputs differ in any other way.
 */
export type Resume = (inputs: RunInputs, sink: RunSink) => Generator<void, RunSummary> | null

export interface RunOptions {
  readonly level: RecordingLevel
  readonly limits?: Partial<Limits>
  /** Checkers run at every level but `nothing`, unless asked for. */
  readonly checks?: boolean
  /** Leaves out a protocol's figures and what its handlers read, which take up to half of a run's time and change no event. */
  readonly isBare?: boolean
  /** Ends the run earlier than its document does, ns. */
  readonly untilNs?: number
  /** Runs the other side of each pair metric too; usual where metrics alone are asked for. */
  readonly derived?: boolean
  /** The machine whose changes the summary lists. */
  readonly touched?: string
  /** For tests: alters the bound scenario before it is built. */
  readonly mutate?: (bound: BoundScenario) => BoundScenario
  /** Whatever else looks on: it sees every emission and changes nothing. */
  readonly observer?: (context: FoldContext) => void
}

/**
 * Runs a little of it at a time: between two parts whoever runs it may do something else, or stop. Bad input
 * is thrown as BadInput: one sentence, and the place.
 */
export function* runInParts(
  registry: Registry,
  document: ScenarioDocument,
  inputs: RunInputs,
  options: RunOptions,
  sink: RunSink = {},
): Generator<void, RunSummary> {
  return yield* finish(begin(registry, document, inputs, options, sink), inputs)
}

/** Adds what only the picture needs. */
function withPicture(
  document: ScenarioDocument,
  setup: RunSetup & Required<Pick<RunSetup, 'parameters'>>,
): RunSetup {
  const stage = document.view?.stage
  const rules = rulesOfRun(document, setup.parameters)
  return { ...(stage && { stage }), ...(rules && { rules }), ...setup }
}

/** Builds the machines and places the interventions. No event has run yet. `later` are those that the caller will place. */
export function begin(
  registry: Registry,
  document: ScenarioDocument,
  inputs: RunInputs,
  options: RunOptions,
  sink: RunSink,
  later: readonly Intervention[] = [],
): Running {
  const bind = bindDocument(document, inputs.parameters)
  if (!bind.ok) throw new BadInput(bind.sentence, bind.place)
  const tooLong = horizonProblem(document, inputs)
  if (tooLong) throw new BadInput(tooLong, 'horizonNs')
  const bound = options.mutate?.(bind.bound) ?? bind.bound
  const output = { sink }
  const writer =
    options.level === 'nothing'
      ? null
      : new TraceWriter(sink.chunk ? (chunk) => output.sink.chunk?.(chunk) : null)
  const sim = new Simulation(inputs.seed, options.level, writer, true)
  const run = sim.entity(EntityType.run, NONE, 'run')
  const system =
    bound.protocol === undefined
      ? machineSystem(sim, run, document, bound, inputs.seed, registry)
      : protocolSystem(sim, run, bound, inputs, registry, options.isBare)
  const { interventions } = system
  const setup = { ...system.setup, parameters: valuesOf(document, inputs.parameters) }
  sink.setup?.(withPicture(document, setup))
  const context = contextOf(sim, setup, bound.parameters, bound.warmUpNs)
  const checkers = runsChecks(bound, options) ? system.checkers : []
  const watching = watch(sim, context, system.metrics, checkers, system.entities)
  const touches = options.touched === undefined ? null : watchTouches(sim, context, options.touched)
  options.observer?.(context)
  const users = [...inputs.interventions, ...later]
  interventions.place(bound.interventions, scriptEnd(bound.interventions, users))
  interventions.place(inputs.interventions)
  sim.emit(Kind.runStart, run)
  system.begin(context)
  const untilNs =
    options.untilNs ?? (system.untilNs && Math.max(system.untilNs, earliestEndNs(document, inputs)))
  const atMostNs = latestEnd(bound, inputs)
  const most = atMostNs === undefined ? {} : { atMostNs }
  const limits = { ...DEFAULT_LIMITS, ...options.limits, untilNs, ...most }
  const pairs: Running['pairs'] = (its, metrics) =>
    pairMetrics(registry, document, its, options, metrics)
  const isInteractive =
    untilNs === null && bound.processes.some(({ program }) => program === SHELL_PROGRAM)
  return { sim, run, system, writer, output, watching, touches, limits, pairs, isInteractive }
}

export interface Running {
  readonly sim: Simulation
  readonly run: EntityId
  readonly system: SimulatedSystem
  readonly writer: TraceWriter | null
  readonly output: { sink: RunSink }
  readonly watching: Watching
  readonly touches: RunSummary['touches'] | null
  readonly limits: Limits
  readonly pairs: (
    inputs: RunInputs,
    metrics: RunSummary['metrics'],
  ) => Generator<void, RunSummary['metrics']>
  readonly isInteractive: boolean
}

/** Call before the end of the run is recorded. */
function resumeFrom(running: Running, before: RunInputs): Resume {
  const { sim, writer, watching } = running
  const { setup } = running.system
  const restoreFingerprint = sim.fingerprint.save()
  const undos = [watching.save(), ...(writer ? [writer.save()] : [])]
  return (inputs, sink) => {
    const known = before.interventions.length
    const added = inputs.interventions.slice(known)
    const past = { ...inputs, interventions: inputs.interventions.slice(0, known) }
    const [now, earlier] = [past, before].map((each) =>
      JSON.stringify(setup.otherUsers ? withHorizonOf(each, undefined) : each),
    )
    if (
      now !== earlier ||
      cutOffNs(setup, inputs) < sim.now ||
      added.some(({ time, cut }) => time < sim.now || cut !== undefined) ||
      !undos.every((undo) => undo())
    )
      return null
    restoreFingerprint()
    running.output.sink = sink
    running.system.interventions.place(added)
    return finish(running, inputs)
  }
}

/** Limits that stop a run at an instant, unless it ends earlier by itself. */
export function upTo(limits: Limits, ns: number): Limits {
  const isEarlier = ns < (limits.untilNs ?? limits.atMostNs ?? Number.POSITIVE_INFINITY)
  if (!isEarlier) return limits
  return limits.untilNs === null ? { ...limits, atMostNs: ns } : { ...limits, untilNs: ns }
}

export function* finish(running: Running, inputs: RunInputs): Generator<void, RunSummary> {
  const { sim, run, system, writer, watching, touches, limits } = running
  const { sink } = running.output
  const { all, missing } = system.interventions
  const heartbeat = (): void => sink.heartbeat?.(sim.now)
  const { horizonNs, ...withoutHorizon } = inputs
  const settledNs = horizonNs && system.untilNsWith?.(withoutHorizon)
  const guard = settledNs ? horizonGuard(sim, settledNs, horizonNs) : undefined
  const cutOff = cutOffNs(system.setup, inputs)
  const stopped = yield* withHeartbeat(inParts(sim, upTo(limits, cutOff), guard), heartbeat)
  const reason = system.end?.(stopped) ?? stopped
  const goesOn = reason === EndReason.time && sim.now === cutOff
  if (running.isInteractive && (goesOn || reason === EndReason.quiescent))
    sink.resumable?.(resumeFrom(running, inputs))
  sim.cause = NONE
  sim.emit(Kind.runEnd, run, reason)
  const metrics = watching.end(reason)
  const notJudged = settleNotJudged(watching, system.setup.checks, reason, sim.now)
  writer?.flush(sim.now, true, {
    checks: watching.notes,
    dependencies: system.dependencies ?? null,
    timers: system.timers,
    deliveries: system.deliveries?.(),
    stageStates: system.stageStates,
    // A shell's run goes on, and adds to the lists.
    work: {
      operations: [...(sim.work?.operations ?? [])],
      decisions: [...(sim.work?.decisions ?? [])],
    },
  })
  const summary: RunSummary = {
    fingerprint: `${system.setup.setupFingerprint}·${sim.fingerprint}`,
    simulatedNs: sim.now,
    events: sim.events,
    records: sim.records,
    endReason:
      sim.failure ??
      (Object.entries(EndReason).find(([, value]) => value === reason)?.[0] as string),
    metrics: {
      ...metrics,
      ...(yield* withHeartbeat(running.pairs(inputs, metrics), heartbeat)),
      invariantViolations: watching.violationCount(),
    },
    violations: watching.violations,
    ...(watching.limits.length > 0 ? { limits: watching.limits } : {}),
    ...(notJudged.length > 0 ? { notJudged } : {}),
    exercised: watching.exercised,
    didNotApply: [...missing].map((i) => interventionName(all[i] as Intervention)),
    ...system.summary(
      { limits: watching.limits, metrics },
      reason === EndReason.time && limits.untilNs === null && !goesOn,
    ),
    ...(touches ? { touches } : {}),
  }
  return withUnreached(summary, inputs.interventions)
}

function* inParts(sim: Simulation, limits: Limits, guard?: () => void): Generator<void, number> {
  for (;;) {
    const reason = sim.advance(limits)
    if (reason !== null) return reason
    guard?.()
    yield
  }
}

function* withHeartbeat<T>(parts: Generator<void, T>, heartbeat: () => void): Generator<void, T> {
  for (let part = 1; ; part++) {
    const { done, value } = parts.next()
    if (done) return value
    if (part % PARTS_PER_STEP === 0) heartbeat()
    yield
  }
}

function derives({ derived, level }: RunOptions): boolean {
  return derived ?? level === 'nothing'
}

/** The same in one go. */
export function runToEnd(
  registry: Registry,
  document: ScenarioDocument,
  inputs: RunInputs,
  options: RunOptions,
  sink: RunSink = {},
): RunSummary {
  return atOnce(runInParts(registry, document, inputs, options, sink))
}

/** This run's figure over that of the same run with some parameters turned otherwise. */
function* pairMetrics(
  registry: Registry,
  document: ScenarioDocument,
  inputs: RunInputs,
  options: RunOptions,
  metrics: RunSummary['metrics'],
): Generator<void, RunSummary['metrics']> {
  if (!derives(options)) return {}
  const { limits } = options
  const pairs: Record<string, number | null> = {}
  for (const { name, pair } of document.metrics) {
    if (!pair) continue
    const against = { ...inputs, parameters: { ...inputs.parameters, ...pair.against } }
    const silent = { level: 'nothing', derived: false, ...(limits ? { limits } : {}) } as const
    // A run that is its own companion gives the same again.
    const other = isSame(document, inputs, pair.against)
      ? metrics
      : yield* companion(registry, document, against, silent)
    const [own, theirs] = [metrics[pair.metric], other?.[pair.metric]]
    const known = typeof own === 'number' && typeof theirs === 'number' && theirs !== 0
    pairs[name] = known ? own / theirs : null
  }
  return pairs
}

function isSame(
  { switches: parameters }: ScenarioDocument,
  inputs: RunInputs,
  against: Readonly<Record<string, ParameterValue>>,
): boolean {
  return Object.entries(against).every(
    ([key, value]) =>
      (inputs.parameters[key] ?? parameters.find((each) => each.key === key)?.default) === value,
  )
}

/**
 * The metrics of the latest companion runs. A companion is the run by which a `pair` metric divides, such as the build on
 * one processor for a speed-up. All points of a sweep over the processors have the same one, which is simulated once.
 */
const companions = new LruCache<string, RunSummary['metrics'] | null>(8)

/** Null where it cannot be run: a fault may strike a machine that it does not have. */
function* companion(
  registry: Registry,
  document: ScenarioDocument,
  inputs: RunInputs,
  options: RunOptions,
): Generator<void, RunSummary['metrics'] | null> {
  const key = JSON.stringify([document, inputs, options])
  const known = companions.get(key)
  if (known !== undefined) return known
  const found = yield* ran(registry, document, inputs, options)
  companions.set(key, found)
  return found
}

function* ran(
  registry: Registry,
  document: ScenarioDocument,
  inputs: RunInputs,
  options: RunOptions,
): Generator<void, RunSummary['metrics'] | null> {
  try {
    return (yield* runInParts(registry, document, inputs, options, {})).metrics
  } catch (error) {
    if (error instanceof BadInput) return null
    throw error
  }
}

/** A document that measures violations needs its checks even in an unrecorded run, such as a question's. */
function runsChecks({ metrics }: BoundScenario, { checks, level }: RunOptions): boolean {
  return checks ?? (level !== 'nothing' || metrics.includes('invariantViolations'))
}
