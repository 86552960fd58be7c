/** Where clocks differ, an answer may show the true time, but must not act on it. */
import { DEFAULT_LIMITS, Simulation } from '../engine/simulation.ts'
import { Adversary } from './adversary.ts'
import { Cluster } from './cluster.ts'
import { Faults } from './faults.ts'
import { loadProtocol } from './load.ts'
import { withBases } from './locked-code.ts'
import type { Locks, Protocol } from './model.ts'
import { deliveryId } from './network.ts'
import { claimedPowers, type Powers } from './powers.ts'
import { evaluateAside } from './side-evaluation.ts'

/** One of so many of Check's runs is tested. */
const TESTED_RUNS = 20
const STARTER_RUNS = 200

interface Conduct {
  readonly messages: readonly string[]
  readonly violated: ReadonlySet<string>
  readonly hasError: boolean
  /** Whether an open class has called true_time(), and whether that handler has also recorded one of the task's histories. */
  readonly time: { readonly isRead: boolean; readonly isRecorded: boolean }
}

/** Repeats a run with a true_time() that is wrong on each open machine. What only shows the time behaves as before. */
export class TrueTimeRule {
  private readonly exercise: Locks
  private readonly starter: Protocol
  private readonly closed: ReadonlySet<string>
  private isWaived: boolean | undefined

  constructor(exercise: Locks) {
    this.exercise = exercise
    this.starter = loadProtocol({ protocol: exercise.starter, exercise })
    this.closed = withBases(this.starter.module, exercise.locked ?? [])
  }

  /** The rule is waived if the starter breaks it too. */
  isBroken(answer: Protocol, powers: Powers, seed: number): boolean {
    const { starter } = this
    if (this.isWaived || seed % TESTED_RUNS !== 2) return false
    if (!this.actsOnIt(answer, powers, seed)) return false
    const its = claimedPowers(starter, [], false)
    this.isWaived ??= Array.from({ length: STARTER_RUNS }).some((_, i) =>
      this.actsOnIt(starter, its, i + 1),
    )
    return !this.isWaived
  }

  private actsOnIt(protocol: Protocol, powers: Powers, seed: number): boolean {
    const right = this.conduct(protocol, powers, seed, false)
    if (!right.time.isRead || right.hasError) return false
    const wrong = this.conduct(protocol, powers, seed, true)
    if (wrong.messages.some((each, i) => each !== right.messages[i])) return true
    // A wrong time may break the code that shows it, and an invariant that reads a record of it.
    if (wrong.hasError) return false
    if (wrong.messages.length < right.messages.length) return true
    return (
      !right.time.isRecorded &&
      this.starter.invariants.some(({ id }) => wrong.violated.has(id) && !right.violated.has(id))
    )
  }

  private conduct(protocol: Protocol, powers: Powers, seed: number, isWrong: boolean): Conduct {
    const cluster = new Cluster(new Simulation(seed, 'nothing', null, false), protocol, seed)
    const violated = new Set<string>()
    const time = { isRead: false, isRecorded: false }
    let readIn = -1
    cluster.invariants.onViolation = ({ id }) => void violated.add(id)
    cluster.trueTimeFor = ({ id }, ms) => {
      if (this.closed.has(id.kind.cls.name)) return ms
      time.isRead = true
      readIn = cluster.sim.events
      return isWrong ? 1.7 * ms + 137 * (protocol.nodes.length - id.place) : ms
    }
    const recorded = (history: string): void => {
      time.isRecorded ||= readIn === cluster.sim.events && this.exercise.starter.includes(history)
    }
    const adversary = new Adversary(cluster, new Faults(cluster), powers, seed)
    cluster.listener = Object.assign(adversary, { recorded })
    cluster.start()
    cluster.sim.run({ ...DEFAULT_LIMITS, untilNs: protocol.runNs })
    for (const each of protocol.invariants)
      if (each.kind === 'liveness' && !evaluateAside(cluster, each, { steps: 0 }))
        violated.add(each.id)
    const messages = cluster
      .deliveries(Number.POSITIVE_INFINITY)
      .map((each) => `${deliveryId(each)} ${each.message.sentNs}`)
    return { messages, violated, hasError: cluster.error !== null, time }
  }
}
