/** Check's runs of a Python protocol: the same cluster as in an ordinary run, without a recorder. */

import type { BoundScenario } from '../../scenario/document/binding/bound.ts'
import { protocolOf } from '../../scenario/runner/protocol-run.ts'
import { AssertionFailure, BudgetExceeded } from '../../simulation/engine/assert.ts'
import { DEFAULT_LIMITS, Simulation } from '../../simulation/engine/simulation.ts'
import { Adversary } from '../../simulation/protocol/adversary.ts'
import { lengthNs } from '../../simulation/protocol/by-hand.ts'
import { Cluster } from '../../simulation/protocol/cluster.ts'
import { Faults } from '../../simulation/protocol/faults.ts'
import { ForgottenTimeout } from '../../simulation/protocol/forgotten-timeout.ts'
import { FurtherFaults } from '../../simulation/protocol/further-faults.ts'
import { LateCopies } from '../../simulation/protocol/late-copies.ts'
import {
  inGrains,
  LONG_RUN_EVENTS,
  longOutage,
  outageEndNs,
  runLengthNs,
  SURE_OUTAGE_NS,
} from '../../simulation/protocol/long-outage.ts'
import { PROTOCOL_LIMITS, type Protocol } from '../../simulation/protocol/model.ts'
import { HORIZON_NS, Overtime } from '../../simulation/protocol/overtime.ts'
import { claimedPowers, type Powers } from '../../simulation/protocol/powers.ts'
import { isOnMessage, Rebinder } from '../../simulation/protocol/rebinder.ts'
import {
  canCrashBetweenSends,
  SendCrashAdversary,
} from '../../simulation/protocol/send-crash-adversary.ts'
import { evaluateAside } from '../../simulation/protocol/side-evaluation.ts'
import { canBurst, StaleBurst } from '../../simulation/protocol/stale-burst.ts'
import { TrueTimeRule } from '../../simulation/protocol/true-time.ts'
import { notClaimed } from '../../simulation/protocol/unclaimed-faults.ts'
import { isCall } from '../../simulation/trace/calls.ts'
import { EndReason } from '../../simulation/trace/kinds.ts'
import type { Episode, Intervention } from '../../simulation/trace/run-inputs.ts'
import type { Failing, Trials } from './check.ts'
import { faultsTried } from './faults-tried.ts'
import { EMPTY_TALLY, type Tally, WORKLOAD } from './results/check.ts'
import { withoutIdleHeals, withPlainCrashes } from './shrink.ts'
import { WorkWatch } from './work-watch.ts'

const STOP = new BudgetExceeded(EndReason.assertion)
const GOAL = 'the goal'
/** With `faults(late=True)`, one run in so many has faults to its end. */
const LATE_RUNS = 4
/** Where messages can outlive a partition, one run in so many is a stale burst. */
const BURST_RUNS = 7
/** Where machines may fail, one run in so many has crashes between sends. */
const SEND_CRASH_RUNS = 9
/** In an exercise that asks for them, one run in so many has late copies. */
const COPY_RUNS = 13
/** In an exercise with reboots, one clean run in so many is repeated with a reboot after a timeout. */
const TIMEOUT_RUNS = 17

const STEPS_PER_EVENT = 30

const hasEnded = (reason: number): boolean =>
  reason === EndReason.time || reason === EndReason.quiescent

const byTime = (a: Intervention, b: Intervention): number => a.time - b.time

const isLive = (cluster: Cluster): boolean =>
  cluster.protocol.invariants.every(
    (each) => each.kind !== 'liveness' || evaluateAside(cluster, each, { steps: 0 }),
  )

/** Without another fault, a crash between sends may strike after its reboot. Its machine would then stay down, which nobody has claimed. */
const missesReboot = (episodes: readonly Episode[], { all, sentNs }: Faults): boolean =>
  episodes.some(
    ([fault, reboot]) =>
      fault?.action === 'crash-before' &&
      reboot &&
      (sentNs.get(all.indexOf(fault)) ?? -1) >= reboot.time,
  )

export class ProtocolTrials implements Trials {
  latest: Tally = EMPTY_TALLY
  /** The steps and events of all runs with a long outage or workload so far. */
  longWork = 0
  readonly protocol: Protocol
  readonly powers: Powers
  /** The values of the parameter that lengthens an exercise's workload, the default first. */
  readonly workloads: readonly string[]
  /** This protocol has one of the longer workloads. */
  private readonly isBusy: boolean
  private readonly locked: readonly string[]
  private readonly trueTime: TrueTimeRule | undefined
  private readonly hasLateCopies: boolean
  private readonly rebootsAtTimeouts: boolean
  private readonly work: WorkWatch
  private readonly parameters: BoundScenario['parameters']
  /** The length of a run without further faults. Calls lengthen it. */
  private readonly runNs: number
  private readonly given: readonly Intervention[]
  /** The invariants that a challenge asks to violate. */
  private readonly goal: readonly string[] | undefined

  /** Check uses the protocol's claims; Show me gives a challenge's powers and goal. */
  constructor(bound: BoundScenario, powers?: Powers, goal?: readonly string[]) {
    this.goal = goal
    this.protocol = protocolOf(bound)
    this.work = new WorkWatch(bound, this.protocol)
    this.parameters = bound.parameters
    this.given = bound.interventions
    this.runNs = this.given.some(isCall) ? this.lengthWith(this.given) : this.protocol.runNs
    const { parameters, longOutageNs } = this.protocol
    const workload = parameters.find(({ key }) => key === WORKLOAD && longOutageNs > 0)
    this.workloads = workload?.choices.map(({ word }) => word) ?? []
    this.isBusy = this.workloads.indexOf(String(bound.parameters[WORKLOAD])) > 0
    this.locked = bound.exercise?.locked ?? []
    const hasClocks = this.protocol.clocks.size > 0
    this.trueTime = bound.exercise && hasClocks ? new TrueTimeRule(bound.exercise) : undefined
    const { duplication, reordering } = this.protocol.claims
    this.hasLateCopies = !powers && duplication && reordering && bound.exercise?.lateCopies === true
    const holdsAndStalls = !bound.exercise || bound.exercise.holdsAndStalls === true
    this.powers = powers ?? claimedPowers(this.protocol, this.given, holdsAndStalls)
    this.rebootsAtTimeouts = !powers && !!bound.exercise && this.powers.victims.reboot.length > 0
  }

  get tried(): string[] {
    return faultsTried(this.protocol, this.powers, this.hasLateCopies, this.workloads.length > 1)
  }

  get faultsNotTried(): string[] {
    return notClaimed(this.protocol)
  }

  get canLose(): boolean {
    return this.powers.lose
  }

  /** `draw` seeds the adversary, so that Show me can try many on one seed. */
  explore(seed: number, draw = seed): Failing | null {
    const { cluster, faults } = this.build(seed, [])
    const { runNs } = this
    const isLate = this.protocol.claims.late && !this.goal && draw % LATE_RUNS === 0
    const powers = isLate ? { ...this.powers, endNs: runNs } : this.powers
    const isBurst = draw % BURST_RUNS === 0 && canBurst(powers)
    const isCopying = this.hasLateCopies && draw % COPY_RUNS === 0
    const Usual =
      draw % SEND_CRASH_RUNS === 0 && canCrashBetweenSends(powers) ? SendCrashAdversary : Adversary
    const Strategy = isCopying ? LateCopies : isBurst ? StaleBurst : Usual
    const adversary = new Strategy(cluster, faults, powers, draw)
    cluster.listener = adversary
    const failure = this.failureOf(cluster)
    const reached = cluster.invariants.goals.filter(({ holds }) => holds)
    if (reached.length > 0) {
      const interventions = adversary.episodes().flat().sort(byTime)
      const examples = reached.map(({ goal, time }) => [goal.id, { seed, interventions, time }])
      this.latest = { ...this.latest, examples: Object.fromEntries(examples) }
    }
    if (this.trueTime?.isBroken(this.protocol, this.powers, seed))
      this.latest = { ...this.latest, actsOnTrueTime: true }
    if (failure === null || (isLate && this.isLiveness(failure)))
      return this.rebootsAtTimeouts && draw % TIMEOUT_RUNS === 0 ? this.exploreTimeout(seed) : null
    return { failure, episodes: adversary.episodes() }
  }

  /** Such a run is outside the tally, and so outside the budget of steps. */
  private exploreTimeout(seed: number): Failing | null {
    const { latest } = this
    const { cluster, faults } = this.build(seed, [])
    const adversary = new ForgottenTimeout(cluster, faults, this.powers, seed)
    cluster.listener = adversary
    const failure = this.failureOf(cluster)
    this.latest = latest
    return failure === null ? null : { failure, episodes: adversary.episodes() }
  }

  /** Runs under random faults, but only up to a time. */
  exploreUntil(seed: number, untilNs: number): Failing | null {
    const { cluster, faults } = this.build(seed, [])
    const endNs = Math.min(this.powers.endNs, untilNs)
    const adversary = new Adversary(cluster, faults, { ...this.powers, endNs }, seed)
    cluster.listener = adversary
    const failure = this.failureOf(cluster, untilNs)
    return failure === null ? null : { failure, episodes: adversary.episodes() }
  }

  /** Runs with an outage that ends by `latestNs`, and often with further faults. Such a run is outside the budget of steps. */
  exploreOutage(seed: number, latestNs: number): Failing | null {
    const { protocol, powers } = this
    const plain = this.build(seed, []).cluster
    // With a long workload, most requests should follow the beginning of the outage.
    this.failureOf(plain, this.isBusy ? latestNs / 20 : powers.endNs)
    const deliveries = plain.deliveries(Number.POSITIVE_INFINITY)
    const outageUntil = (ns: number): Episode[] =>
      longOutage(protocol, powers, deliveries, seed, ns)
    const isSure = latestNs <= SURE_OUTAGE_NS || this.isBusy
    const endNs = isSure ? latestNs : this.affordableNs(seed, outageUntil(latestNs), latestNs)
    const outage = outageUntil(endNs)
    const { cluster, faults } = this.build(seed, outage.flat())
    // Faults that begin earlier in the longest outages could last for hours, and exhaust the run.
    const stagesNs = isSure ? [0, endNs * 0.6, endNs] : [endNs]
    const lastNs = this.isBusy ? powers.endNs : endNs + (isSure ? endNs : protocol.runNs)
    const room = { ...claimedPowers(protocol, faults.all, powers.stall), endNs: lastNs }
    const adversary = new Adversary(cluster, faults, room, seed)
    const isMixed = Math.floor(seed / 10) % 3 > (isSure && !this.isBusy ? 0 : 1)
    if (isMixed) cluster.listener = new FurtherFaults(cluster, adversary, stagesNs)
    const first = this.failureOfWhole(cluster, faults)
    if (first === null) return null
    if (this.isLiveness(first)) adversary.healAsPlanned()
    const episodes = [...outage, ...adversary.episodes()]
    const failure = this.replay(seed, episodes)
    return failure === null ? null : { failure, episodes }
  }

  /** When the run has had enough events. An answer that backs off thus meets a far longer outage than one that polls. */
  private affordableNs(seed: number, outage: readonly Episode[], latestNs: number): number {
    const { cluster } = this.build(seed, outage.flat())
    const { sim, protocol } = cluster
    cluster.start()
    sim.run({ ...DEFAULT_LIMITS, untilNs: SURE_OUTAGE_NS })
    const limits = { ...DEFAULT_LIMITS, untilNs: latestNs, eventsMax: LONG_RUN_EVENTS }
    if (!cluster.error && hasEnded(sim.run(limits))) return latestNs
    const reachedNs = cluster.hasHitLimit ? sim.now / 2 : sim.now
    return Math.min(latestNs, inGrains(Math.max(reachedNs, 2 * protocol.runNs)))
  }

  /** In an exercise with long outages: whether this run is merely unfinished. If that stays open, the answer is too slow. */
  recoversLater(seed: number, { failure, episodes }: Failing): boolean {
    const { protocol, latest } = this
    if (protocol.longOutageNs === 0 || !this.isLiveness(failure)) return false
    const { cluster, faults } = this.build(seed, episodes.flat())
    const overtime = new Overtime(cluster)
    const fromNs = runLengthNs(protocol, faults.all) - protocol.runNs
    const isClean = this.failureOf(cluster, HORIZON_NS, fromNs, overtime) === null
    const isCut = cluster.hasHitLimit || (this.isBusy && cluster.hasHitCallLimit)
    const isOver = isCut || cluster.sim.now === HORIZON_NS
    const isOnItsWay = isOver && (cluster.hasHitCallLimit || overtime.isProgressing)
    // A long workload may outgrow the simulator, which shows nothing about the answer.
    const hasRecovered = isClean ? isLive(cluster) : isOnItsWay && this.isBusy
    const isWaiting =
      ((isClean || isCut) && overtime.hasLongTimer) || (isCut && overtime.watchesClock(this.locked))
    const isOpen = !hasRecovered && (isOnItsWay || isWaiting)
    const isCounted = hasRecovered && !this.isBusy && !this.isLong(episodes)
    const { mostSteps } = isCounted ? this.latest : latest
    this.latest = { ...latest, mostSteps: isOpen ? PROTOCOL_LIMITS.steps + 1 : mostSteps }
    return hasRecovered || isOpen
  }

  isLong(episodes: readonly Episode[]): boolean {
    return outageEndNs(this.protocol, [...this.given, ...episodes.flat()]) > 0
  }

  replay(seed: number, episodes: readonly Episode[]): string | null {
    const { cluster, faults } = this.build(seed, episodes.flat())
    const failure = this.failureOfWhole(cluster, faults)
    const endNs = this.isLong(episodes)
      ? runLengthNs(this.protocol, faults.all) / 2
      : this.powers.endNs
    if (missesReboot(episodes, faults)) return null
    if (faults.beforeEpoch.some((i) => i >= this.given.length)) return null
    // Without another fault, a message may be sent later, and its fault would then leave too little time to recover.
    const isLate = faults.endedNs.some((ns, i) => i >= this.given.length && ns > endNs)
    return this.isLiveness(failure) && isLate && !this.goal ? null : failure
  }

  /**
   * Replays faults that may name a message by its kind alone, up to a time. Returns those that took effect, with the
   * names and times of their messages. Only `replay` decides whether that is a counterexample.
   */
  replayLoosely(
    seed: number,
    episodes: readonly Episode[],
    untilNs = this.runNs,
  ): { failure: string | null; timeNs: number; episodes: Episode[] } {
    const others = episodes.filter((each) => !isOnMessage(each))
    const { cluster, faults } = this.build(seed, others.flat())
    const rebinder = new Rebinder(cluster, faults, episodes.filter(isOnMessage))
    cluster.listener = rebinder
    const failure = this.failureOf(cluster, Math.min(Math.ceil(untilNs), this.runNs))
    const timeNs = this.isLiveness(failure) ? this.runNs : cluster.sim.now
    const begun = others.filter(([fault]) => fault && fault.time <= timeNs)
    return { failure, timeNs, episodes: [...rebinder.bound, ...begun] }
  }

  isLiveness(failure: string | null): boolean {
    return this.protocol.invariants.some(({ id, kind }) => id === failure && kind === 'liveness')
  }

  /** Each fault on a message is injected when that message is sent. */
  finish(seed: number, episodes: readonly Episode[]): Intervention[] {
    const placed = episodes.flat()
    const { cluster, faults } = this.build(seed, placed)
    const failure = this.failureOfWhole(cluster, faults)
    const timed = placed
      .map((what, i) => ({ ...what, time: faults.sentNs.get(this.given.length + i) ?? what.time }))
      .sort(byTime)
    // A message without latency has arrived by the end of the instant in which it is sent.
    const fails = (some: Episode): boolean => this.replay(seed, [some]) === failure
    // A challenge may allow a crash between sends, and no plain crash.
    const plainest = (): Intervention[] => (this.goal ? timed : withPlainCrashes(timed, fails))
    const all = fails(timed) ? plainest() : placed.sort(byTime)
    const fewer = withoutIdleHeals(all)
    return fewer.length < all.length && fails(fewer) ? fewer : all
  }

  private build(
    seed: number,
    placed: readonly Intervention[],
  ): { cluster: Cluster; faults: Faults } {
    const cluster = new Cluster(new Simulation(seed, 'nothing', null, false), this.protocol, seed)
    const faults = new Faults(cluster)
    faults.place(this.given)
    faults.place(placed)
    return { cluster, faults }
  }

  private lengthWith(actions: readonly Intervention[]): number {
    return lengthNs(this.protocol, this.parameters, actions)
  }

  /** A long run that reaches a limit of the simulator shows nothing about the answer. */
  private failureOfWhole(cluster: Cluster, { all }: Faults): string | null {
    const repairNs = outageEndNs(this.protocol, all)
    if (repairNs === 0 && !this.isBusy) return this.failureOf(cluster, this.lengthWith(all))
    const failure = this.failureOf(cluster, this.lengthWith(all), repairNs || undefined)
    this.longWork += this.latest.mostSteps + STEPS_PER_EVENT * cluster.sim.events
    this.latest = { ...EMPTY_TALLY, linesNeverRun: this.latest.linesNeverRun }
    return cluster.hasHitLimit || (this.isBusy && cluster.hasHitCallLimit) ? null : failure
  }

  /**
   * Runs until the first violation or error; with a goal, until all its invariants are violated. After the repair of a long
   * outage, it stops when the protocol has recovered.
   */
  private failureOf(
    cluster: Cluster,
    untilNs = this.runNs,
    repairNs = untilNs,
    overtime?: Overtime,
  ): string | null {
    const { runNs } = this
    const left = new Set(this.goal)
    let failure: string | null = this.goal?.length === 0 ? GOAL : null
    cluster.invariants.onViolation = ({ id }) => {
      if (this.goal && !(left.delete(id) && left.size === 0)) return
      failure = this.goal ? GOAL : id
      throw STOP
    }
    const { interpreter } = this.protocol
    const firstStep = interpreter.steps
    this.work.coverage.clear()
    cluster.start()
    try {
      for (let waitNs = runNs; ; waitNs *= 2) {
        const nextNs = Math.min(untilNs, repairNs + waitNs)
        if (!hasEnded(cluster.sim.run({ ...DEFAULT_LIMITS, untilNs: nextNs }))) break
        if (nextNs === untilNs && untilNs >= runNs) cluster.invariants.checkLiveness()
        if (nextNs === untilNs || isLive(cluster) || overtime?.isSpent()) break
      }
    } catch (error) {
      if (error !== STOP && !(error instanceof AssertionFailure)) throw error
    }
    const reached = cluster.invariants.goals.map(({ goal, holds }) => [goal.id, Number(holds)])
    this.latest = {
      sometimes: Object.fromEntries(reached),
      linesNeverRun: this.work.coverage.neverRun,
      operationsNotTried: this.work.coverage.operationsNotTried,
      mostSteps: interpreter.steps - firstStep,
      hasWorked: this.work.hasWorked(cluster),
    }
    if (!cluster.error) return failure
    return this.goal ? null : `line ${cluster.error.line}`
  }
}
