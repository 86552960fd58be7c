/** Check: runs a scenario many times under the faults that it tolerates, and shrinks a run that fails. */
import { bindDocument } from '../../scenario/document/binding/bind.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { runScenario } from '../../scenario/runner/run.ts'
import { fitsLink } from '../../sharing/links/interventions.ts'
import { BadInput } from '../../simulation/engine/assert.ts'
import { claimedEpisodes } from '../../simulation/protocol/claimed-faults.ts'
import {
  scheduledOutageNs,
  scheduledWorkload,
  shortestOutage,
} from '../../simulation/protocol/long-outage.ts'
import { PROTOCOL_LIMITS } from '../../simulation/protocol/model.ts'
import { isCall } from '../../simulation/trace/calls.ts'
import type { Episode, Intervention, RunInputs } from '../../simulation/trace/run-inputs.ts'
import { MachineTrials } from './machine-trials.ts'
import { entriesOf, failingNearby, shorterAfresh, shorterNearby } from './nearby.ts'
import { ProtocolTrials } from './protocol-trials.ts'
import {
  budgetOf,
  type CheckResult,
  type Counterexample,
  checkedParameters,
  EMPTY_TALLY,
  NEARBY_RUNS,
  sumOfTallies,
  type Tally,
  WORKLOAD,
} from './results/check.ts'
import { fewestFaults, roundFaults } from './shrink.ts'
import { runSeed } from './swarm.ts'

export interface Failing {
  /** Names the way in which the run fails, so that shrinking keeps it. */
  readonly failure: string
  readonly episodes: readonly Episode[]
}

/** The runs that Check can make of one scenario. */
export interface Trials {
  /** The kinds of fault that it injects. */
  readonly tried: readonly string[]
  readonly faultsNotTried: readonly string[]
  /** Whether a loss may stand for a delay. */
  readonly canLose: boolean
  /** The tally of the latest run. */
  readonly latest: Tally
  readonly longWork?: number
  /** Runs under random faults. */
  explore(seed: number): Failing | null
  /** Runs under these faults alone, and returns the failure. */
  replay(seed: number, episodes: readonly Episode[]): string | null
  /** The faults as the counterexample lists them, in the order of their times. */
  finish(seed: number, episodes: readonly Episode[]): Intervention[]
}

export interface Found extends Failing {
  readonly seed: number
}

export interface Scan {
  readonly tally: Tally
  /** The number after that of the last run made. */
  readonly end: number
  /** Whether that run failed. */
  readonly hasFailed: boolean
}

/** After the first failure, further runs are tried for a shorter one, until so many are made (replays included) or fail. */
const FURTHER_RUNS = 1500
const FURTHER_FAILURES = 12
/** Long failures may use up those runs. So a protocol gets some more, of which only short failures are shrunk. */
const SPARSE = { runs: 500, entries: 20 }
/** Shrinking stops when its runs with a long outage or workload have taken so many steps. */
const LONG_SHRINK_STEPS = 40_000_000
/** The searches of two seeds are this far apart, so that they share no run. */
const SEED_STRIDE = 1_000_000
/** Of every five runs, two make the user's calls. Five shares no factor with the periods of the adversary's strategies. */
const CALL_RUNS = { period: 5, share: 2 }

const fits = ({ episodes }: Failing): boolean => fitsLink(episodes.flat())

export class Check {
  readonly trials: Trials
  /** Of the runs that `attempt` has been asked for. */
  tally: Tally = EMPTY_TALLY
  private readonly document: ScenarioDocument
  private readonly start: RunInputs
  /** By their workloads. */
  private readonly longer = new Map<string, Check>()
  /** Makes the runs with the user's calls, if there are any. */
  private readonly withCalls: Check | undefined
  private hasOwnWork: boolean | undefined
  private replays = 0

  /**
   * `given` has the parameters, the first seed and the user's calls; its faults are ignored. A part of another Check
   * takes its inputs as they are.
   */
  constructor(document: ScenarioDocument, given: RunInputs, isPart = false) {
    const parameters = checkedParameters(document, given.parameters)
    const start = isPart ? given : { ...given, parameters, interventions: [] }
    const bind = bindDocument(document, start.parameters)
    if (!bind.ok) throw new BadInput(bind.sentence, bind.place)
    this.document = document
    this.start = start
    this.trials =
      document.protocol === undefined
        ? new MachineTrials(document, start)
        : new ProtocolTrials({
            ...bind.bound,
            interventions: [...bind.bound.interventions, ...start.interventions],
          })
    const calls = given.interventions.filter(isCall)
    // An answer to an exercise is marked without calls, and the page must give the same verdict.
    if (!isPart && calls.length > 0 && document.protocol !== undefined && !document.exercise)
      this.withCalls = new Check(document, { ...given, interventions: calls }, true)
  }

  /** Runs are numbered from 0, and each depends only on its number, so workers can divide them. */
  attempt(index: number, furtherRuns = FURTHER_RUNS): Counterexample | null {
    const first = this.counted(index)
    if (!first) return null
    const own = this.checkOf(index)
    if (own === this || own === this.withCalls) return own.shortest(index, first, furtherRuns)
    return own.finished(index + 1, own.shrunk(first), 0)
  }

  private shortest(index: number, first: Found, furtherRuns: number): Counterexample {
    this.replays = 0
    let best = this.shrunk(first)
    for (let i = 1, found = 0; i <= furtherRuns && entriesOf(best) > 1; i++) {
      const isSpent = i + this.replays > furtherRuns || found >= FURTHER_FAILURES
      if (isSpent && fits(best)) break
      const other = this.failing(index + i)
      // The search goes on for a failure that has a link, but long ones take too many replays to shrink.
      if (other?.failure !== first.failure || (isSpent && !fits(other))) continue
      found++
      const short = this.shrunk(other)
      if (this.isBetter(short, best)) best = short
    }
    return this.finished(index + 1, best, furtherRuns)
  }

  /** After an edit: searches near an earlier counterexample, with those of its faults that are still claimed. */
  near(earlier: RunInputs): Counterexample | null {
    const { seed, interventions } = earlier
    if (this.withCalls && interventions.some(isCall)) return this.withCalls.near(earlier)
    const { trials } = this
    if (!(trials instanceof ProtocolTrials)) return null
    const episodes = claimedEpisodes(interventions, trials.powers, trials.protocol)
    if (episodes.length === 0) return null
    const found = failingNearby(trials, seed, episodes, NEARBY_RUNS)
    const isCutShort = trials.latest.mostSteps > PROTOCOL_LIMITS.steps
    return found && !isCutShort && !trials.recoversLater(found.seed, found)
      ? this.finished(0, this.shrunk(found), 0)
      : null
  }

  private finished(run: number, found: Found, furtherRuns: number): Counterexample {
    const { trials } = this
    let best = found
    if (trials instanceof ProtocolTrials && furtherRuns > 0 && !this.isLong(found)) {
      best = this.shrunk(shorterNearby(trials, found, (each) => this.shrunk(each)))
      for (let i = 0; i < SPARSE.runs && entriesOf(best) > 2; i++) {
        const other = this.failing(run + furtherRuns + i)
        if (other?.failure !== best.failure || entriesOf(other) > SPARSE.entries) continue
        const short = this.shrunk(other)
        if (this.isBetter(short, best)) best = short
      }
      if (fits(best)) best = shorterAfresh(trials, best, (each) => this.shrunk(each))
    }
    const { seed, failure } = best
    const faults = trials.finish(seed, roundFaults(best.episodes, this.test(best)))
    const interventions = this.besideCalls(faults)
    return this.confirmed(run, { ...this.start, seed, interventions }, failure)
  }

  private besideCalls(faults: RunInputs['interventions']): Intervention[] {
    return [...this.start.interventions, ...faults].sort((a, b) => a.time - b.time)
  }

  /** An example needs the parameters and calls of its run, which may differ from those on screen. */
  private latestTally(): Tally {
    const { latest } = this.trials
    if (!latest.examples) return latest
    const { parameters } = this.start
    const examples = Object.entries(latest.examples).map(([goal, example]) => [
      goal,
      { ...example, parameters, interventions: this.besideCalls(example.interventions) },
    ])
    return { ...latest, examples: Object.fromEntries(examples) }
  }

  private isLong({ episodes }: Failing): boolean {
    return this.trials instanceof ProtocolTrials && this.trials.isLong(episodes)
  }

  private isBetter(one: Failing, other: Failing): boolean {
    if (fits(one) !== fits(other)) return fits(one)
    return this.isLong(one) === this.isLong(other)
      ? entriesOf(one) < entriesOf(other)
      : this.isLong(other)
  }

  get isTooSlow(): boolean {
    return this.tally.mostSteps > budgetOf(this.document)
  }

  search(runs: number): Counterexample | null {
    return this.result(runs).found
  }

  result(runs: number, furtherRuns = FURTHER_RUNS): CheckResult {
    this.tally = EMPTY_TALLY
    let found: Counterexample | null = null
    let made = 0
    while (made < runs && !found && !this.isTooSlow) found = this.attempt(made++, furtherRuns)
    return { ...this.tally, runs: made, found, isTooSlow: !found && this.isTooSlow }
  }

  /** Makes the runs from one number up to another, until one fails or exceeds the budget. It shrinks nothing. */
  scan(from: number, to: number): Scan {
    this.tally = EMPTY_TALLY
    let [end, hasFailed] = [from, false]
    while (end < to && !hasFailed && !this.isTooSlow) hasFailed = this.counted(end++) !== null
    return { tally: this.tally, end, hasFailed }
  }

  private counted(index: number): Found | null {
    const found = this.failingInOutage(index)
    const own = this.checkOf(index)
    const { trials } = own
    const isExcused =
      found && trials instanceof ProtocolTrials && trials.recoversLater(found.seed, found)
    this.tally = sumOfTallies(this.tally, own.latestTally())
    if (isExcused) return null
    // A run that is cut short for its steps shows that an answer is slow, not that it is wrong.
    return this.isTooSlow && this.tally.mostSteps > PROTOCOL_LIMITS.steps ? null : found
  }

  firstFailing(runs: number): number | null {
    for (let index = 0; index < runs; index++) if (this.failing(index)) return index
    return null
  }

  private seedOf(index: number): number {
    const { seed } = this.start
    return index === 0 ? seed : ((seed + SEED_STRIDE - 1) % SEED_STRIDE) * SEED_STRIDE + index + 1
  }

  /** A run with the user's calls or a long workload has other inputs, and so belongs to another Check. */
  private checkOf(index: number): Check {
    const { trials, longer, withCalls, start } = this
    if (withCalls) {
      this.hasOwnWork ??= trials.replay(start.seed, []) !== null || trials.latest.hasWorked
      return this.hasOwnWork && index % CALL_RUNS.period >= CALL_RUNS.share ? this : withCalls
    }
    const place = scheduledWorkload(index)
    const workload = place > 0 && trials instanceof ProtocolTrials && trials.workloads[place]
    if (!workload) return this
    const parameters = { ...start.parameters, [WORKLOAD]: workload }
    const check = longer.get(workload) ?? new Check(this.document, { ...start, parameters }, true)
    longer.set(workload, check)
    return check
  }

  /** Some of an exercise's runs have a long outage or workload. The search for a shorter failure leaves those out. */
  private failingInOutage(index: number): Found | null {
    const own = this.checkOf(index)
    const { trials } = own
    if (own === this.withCalls || !(trials instanceof ProtocolTrials)) return own.failing(index)
    // A workload's outage leaves the last part of the time for faults to further ones.
    const endNs =
      trials === this.trials
        ? scheduledOutageNs(trials.protocol, index)
        : Math.round(trials.powers.endNs * 0.8)
    if (endNs === 0) return this.failing(index)
    const seed = this.seedOf(index)
    const found = trials.exploreOutage(seed, endNs)
    return found && { ...found, seed }
  }

  /** The first run has no faults. */
  private failing(index: number): Found | null {
    const { trials } = this
    const seed = this.seedOf(index)
    const plain = index === 0 ? trials.replay(seed, []) : null
    const found = plain === null ? trials.explore(seed) : { failure: plain, episodes: [] }
    return found && trials.replay(seed, found.episodes) === found.failure
      ? { ...found, seed }
      : null
  }

  private test({ seed, failure }: Found): (some: readonly Episode[]) => boolean {
    const { trials } = this
    const workMax = (trials.longWork ?? 0) + LONG_SHRINK_STEPS
    return (some) => {
      this.replays++
      return (trials.longWork ?? 0) <= workMax && trials.replay(seed, some) === failure
    }
  }

  private shrunk(found: Found): Found {
    const { trials } = this
    const fails = this.test(found)
    const early = (some: readonly Episode[]): readonly Episode[] =>
      trials instanceof ProtocolTrials ? shortestOutage(trials.protocol, some, fails) : some
    // Faults near the end of an outage keep it from being shortened until they have been left out.
    return { ...found, episodes: early(fewestFaults(early(found.episodes), fails, trials.canLose)) }
  }

  /** What is reported comes from an ordinary run. */
  private confirmed(run: number, inputs: RunInputs, failure: string): Counterexample {
    const { document } = this
    const { failures, alarms } = runSeed(document, inputs)
    const violation = [...failures, ...alarms].find(({ check }) => check === failure) ?? null
    const error = violation
      ? null
      : (runScenario(document, inputs, { level: 'nothing', derived: false }).error ?? null)
    if (!violation && !error)
      throw new Error(`Run ${run} of Check does not fail when it is replayed.`)
    return { run, inputs, violation, error }
  }
}
