/** Builds the ordinary, recorded run of a scenario whose machines are a Python protocol. */

import { AssertionFailure, BadInput } from '../../simulation/engine/assert.ts'
import type { Simulation } from '../../simulation/engine/simulation.ts'
import { lengthNs } from '../../simulation/protocol/by-hand.ts'
import { Cluster } from '../../simulation/protocol/cluster.ts'
import { deliveryNotes } from '../../simulation/protocol/delivery-notes.ts'
import { Faults, METRES_APART } from '../../simulation/protocol/faults.ts'
import { awaitsRelease, violatedAfterRelease } from '../../simulation/protocol/held-messages.ts'
import { describeError, loadProtocol } from '../../simulation/protocol/load.ts'
import type { Invariant, NodeClass, Protocol } from '../../simulation/protocol/model.ts'
import { offeredBy } from '../../simulation/protocol/offers.ts'
import { Recorder } from '../../simulation/protocol/recorder.ts'
import { evaluateAside, leftOutBy } from '../../simulation/protocol/side-evaluation.ts'
import { Violation, violationSentence } from '../../simulation/protocol/violation.ts'
import { PythonError } from '../../simulation/python/errors.ts'
import { str, toNumber } from '../../simulation/python/operations.ts'
import type { Value } from '../../simulation/python/values.ts'
import { isByHand } from '../../simulation/trace/calls.ts'
import type { Checker, Metric, Verdict } from '../../simulation/trace/fold.ts'
import { MESSAGE_HELD } from '../../simulation/trace/fold.ts'
import { EndReason } from '../../simulation/trace/kinds.ts'
import { type EntityId, NONE } from '../../simulation/trace/record.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import type { BetweenSends, RunSetup } from '../../simulation/trace/setup.ts'
import type { BoundScenario } from '../document/binding/bound.ts'
import { setupFingerprint } from '../document/binding/setup-fingerprint.ts'
import { stageOfProtocol } from '../document/schema/stage-schema.ts'
import { checkEntities } from './folding.ts'
import type { Registry } from './registry.ts'
import type { SimulatedSystem } from './simulated-system.ts'

/** With these parameters, a file may fail that loads with its defaults. */
export function protocolOf(
  { protocol = '', protocolDisplay, exercise, parameters }: BoundScenario,
  notesReads = false,
): Protocol {
  try {
    return loadProtocol({ protocol, protocolDisplay, exercise }, parameters, notesReads)
  } catch (error) {
    if (error instanceof PythonError) throw new BadInput(describeError(error), 'protocol')
    throw error
  }
}

/** A metric that cannot be computed has no value. */
function metricsOf(cluster: Cluster): Metric[] {
  const own = cluster.protocol.display.metrics.map(({ name, call }): Metric => {
    const read = (): number | string | null => {
      try {
        const value = cluster.error ? null : cluster.observe(() => call([]))
        return value === null ? null : (toNumber(value) ?? str(value))
      } catch (error) {
        if (error instanceof PythonError) return `error: ${describeError(error)}`
        throw error
      }
    }
    return { name, start: () => read }
  })
  return [{ name: 'messagesSent', start: () => () => cluster.sent(null) }, ...own]
}

/** The cluster evaluates the invariants, so a checker only hands over its verdict. */
function checkersOf({ invariants }: Protocol, verdicts: Map<string, Verdict>): Checker[] {
  return invariants.map(({ id, label, kind }) => ({
    ...{ id, label, kind },
    says: `${kind === 'safety' ? 'After every handler' : 'At the end of the run'}: ${label.replace(/\.$/, '')}.`,
    start(_, verdict) {
      verdicts.set(id, verdict)
    },
  }))
}

const GOAL_STEPS = 3_000_000

/** Tells whether each liveness goal is met for now. Only the end of the run decides it. */
function goalWatcher(cluster: Cluster, verdicts: ReadonlyMap<string, Verdict>): () => void {
  const goals = cluster.protocol.invariants.filter(({ kind }) => kind === 'liveness')
  const budget = { steps: GOAL_STEPS }
  return () => {
    for (const goal of goals)
      verdicts.get(goal.id)?.met(budget.steps > 0 && evaluateAside(cluster, goal, budget) === true)
  }
}

function betweenSendsOf({ claims, nodes }: Protocol, code = ''): BetweenSends {
  const namesOf = (has: (kind: NodeClass) => boolean): string[] =>
    nodes.filter(({ kind }) => has(kind)).map(({ name }) => name)
  const reliable = namesOf((kind) => claims.reliable.includes(kind))
  const victims = (kinds: readonly NodeClass[]): string[] =>
    namesOf((kind) => kinds.includes(kind) && !claims.reliable.includes(kind))
  const crash = victims([...claims.crash.keys(), ...claims.reboot])
  return {
    crash,
    reboot: victims(claims.reboot),
    reliable,
    readsCrashed: /\bcrashed\s*=/.test(code),
  }
}

function describe(
  bound: BoundScenario,
  seed: number,
  protocol: Protocol,
  until: number,
  recorder: Recorder,
  checks: RunSetup['checks'],
): RunSetup {
  const { nodes, display } = protocol
  const offers = offeredBy(protocol)
  return {
    ...(offers && { offers }),
    scenario: { id: bound.id, revision: bound.revision, title: bound.title },
    setupFingerprint: setupFingerprint(bound, seed),
    cable: {
      entity: recorder.cable,
      preset: 'links',
      label: 'A link between any two nodes',
      metres: (nodes.length + 1) * METRES_APART,
      ...{ bitNs: 100, nsPerMetre: 5, gapBits: 0, slotBits: 0, preambleBits: 0, jamBits: 0 },
    },
    hosts: nodes.map(({ name, kind, place }) => {
      const { entity, processor, interface: device } = recorder.hosts[place] as Recorder['hosts'][0]
      return {
        ...{ entity, name, processor, interface: device, role: 'server' },
        roleLabel: kind.cls.name.replace(/(?<=[a-z])(?=[A-Z])/g, ' ').toLowerCase(),
        metre: (place + 1) * METRES_APART,
        address: (place + 1).toString(16).toUpperCase().padStart(2, '0'),
        ...{ processorLabel: 'none', buffers: 0, processes: [] },
      }
    }),
    ...{ formats: [], costs: [], groups: [], checks },
    protocol: {
      lanes: display.lanes.map(({ name }) => name),
      hasCards: display.cards.size > 0 || display.stage !== null,
      ...(!protocol.claims.atomicHandlers && {
        betweenSends: betweenSendsOf(protocol, bound.protocol),
      }),
    },
    ...stageOfProtocol(protocol),
    until,
  }
}

function summaryOf(
  { protocol, error }: Cluster,
  { remarks, printed }: Recorder,
  { byHand }: Faults,
): ReturnType<SimulatedSystem['summary']> {
  const problems = { protocol: remarks?.problem, protocolDisplay: protocol.display.problem }
  const warnings = Object.entries(problems).flatMap(([place, says]) =>
    says ? [{ place, says }] : [],
  )
  for (const says of byHand.warnings) warnings.push({ place: 'call', says })
  return {
    ...(error && { error }),
    ...(printed.length > 0 && { printed }),
    ...(warnings.length > 0 && { warnings }),
    ...(byHand.refused.length > 0 && { refusedCalls: byHand.refused }),
  }
}

/** Passes the cluster's findings to the verdicts. Returns the function that reports a violation. */
function reportFailures(
  cluster: Cluster,
  recorder: Recorder,
  verdicts: ReadonlyMap<string, Verdict>,
): (invariant: Invariant, result: Value) => void {
  const { sim } = cluster
  const report = (invariant: Invariant, result: Value): void => {
    const because = invariant.kind === 'safety' ? recorder.handler : NONE
    const reason = result instanceof Violation ? result.text : cluster.nonLinearizable?.sentence
    const told = reason ? new Violation(reason) : result
    const sentence = violationSentence(invariant, told, recorder.event)
    const record = sim.records
    if (!reason) verdicts.get(invariant.id)?.returned(result === null ? 'None' : 'False')
    verdicts.get(invariant.id)?.broken(sentence, because)
    if (invariant.kind === 'safety') verdicts.get(invariant.id)?.met(false)
    if (sim.records > record) recorder.tracker?.violated(invariant, record)
  }
  cluster.invariants.onViolation = (invariant) => report(invariant, cluster.invariants.result)
  cluster.invariants.onFailedAssumption = (invariant, limit) => {
    const says = violationSentence(invariant, cluster.invariants.result, recorder.event)
    verdicts.get(invariant.id)?.assumptionFailed({ limit, says, because: recorder.handler })
    if (invariant.kind === 'safety') verdicts.get(invariant.id)?.met(false)
  }
  cluster.invariants.onRecovery = ({ id }) => verdicts.get(id)?.met(true)
  return report
}

/** A goal may be met only because it does not look at the nodes that have crashed. */
function noteLeftOutNodes(cluster: Cluster, verdicts: ReadonlyMap<string, Verdict>): void {
  for (const goal of cluster.protocol.invariants)
    if (goal.kind === 'liveness') verdicts.get(goal.id)?.leavesOut(leftOutBy(cluster, goal))
}

/** Reports the invariants that are still violated when the held messages have been released. */
function reportOnly(
  violated: ReturnType<typeof violatedAfterRelease>,
  report: ReturnType<typeof reportFailures>,
  verdicts: Map<string, Verdict>,
): (invariant: Invariant) => void {
  return (invariant) => {
    const result = violated.get(invariant.id)
    if (result !== undefined) return report(invariant, result)
    verdicts.get(invariant.id)?.notJudged(MESSAGE_HELD)
    // Without its verdict, the invariant does not count as exercised.
    verdicts.delete(invariant.id)
  }
}

function endOf(protocol: Protocol, bound: BoundScenario, inputs: RunInputs): number {
  const all = [...bound.interventions, ...inputs.interventions]
  return Math.max(inputs.horizonNs ?? 0, lengthNs(protocol, bound.parameters, all))
}

export function protocolSystem(
  sim: Simulation,
  run: EntityId,
  bound: BoundScenario,
  inputs: RunInputs,
  { common }: Registry,
  isBare = false,
): SimulatedSystem {
  const { seed } = inputs
  const isShown = sim.level === 'everything' && !isBare
  const protocol = protocolOf(bound, isShown)
  const cluster = new Cluster(sim, protocol, seed)
  const verdicts = new Map<string, Verdict>()
  const checkers = checkersOf(protocol, verdicts)
  const entities = checkEntities(sim, run, checkers)
  sim.fingerprintFromHere()
  const recorder = new Recorder(cluster, run, isShown ? protocol.display.figures : [])
  const faults = new Faults(cluster)
  cluster.listener = faults.listener = recorder
  const report = reportFailures(cluster, recorder, verdicts)
  if (recorder.tracker) recorder.settled = goalWatcher(cluster, verdicts)
  const exercise = (wanted: string): void => {
    for (const { id, kind } of checkers) if (kind === wanted) verdicts.get(id)?.exercised()
  }
  const checks = protocol.invariants.map(({ id, label, kind }, i) => {
    return { id, label, kind, says: checkers[i]?.says ?? '' }
  })
  const untilNs = endOf(protocol, bound, inputs)
  const excuseHeldMessages = (): void => {
    const violated = violatedAfterRelease(protocolOf(bound), seed, faults.all, sim.now)
    cluster.invariants.onViolation = reportOnly(violated, report, verdicts)
  }
  return {
    setup: describe(bound, seed, protocol, untilNs, recorder, checks),
    checkers,
    entities,
    metrics: [...common.metrics, ...metricsOf(cluster)],
    interventions: faults,
    dependencies: recorder.tracker?.dependencies,
    timers: recorder.timers,
    deliveries: () => deliveryNotes(cluster, faults, recorder),
    stageStates: recorder.stageStates,
    untilNs,
    untilNsWith: (other) => endOf(protocol, bound, other),
    begin() {
      exercise('safety')
      cluster.start()
    },
    end(reason) {
      if (reason !== EndReason.time && reason !== EndReason.quiescent) return reason
      try {
        recorder.advancing()
        const users = faults.all.slice(bound.interventions.length)
        if (isByHand(bound.parameters) && awaitsRelease(cluster, users)) excuseHeldMessages()
        cluster.invariants.checkLiveness()
        exercise('liveness')
        if (recorder.tracker) noteLeftOutNodes(cluster, verdicts)
        return reason
      } catch (error) {
        if (!(error instanceof AssertionFailure)) throw error
        sim.failure = error.message
        return EndReason.assertion
      }
    },
    summary: () => summaryOf(cluster, recorder, faults),
  }
}
