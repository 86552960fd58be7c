/** Evaluates a protocol's invariants during one run. */
import { hashText } from '../engine/random.ts'
import { PythonError } from '../python/errors.ts'
import { state as execution } from '../python/limits.ts'
import { truthy } from '../python/operations.ts'
import type { Value } from '../python/values.ts'
import type { Cluster } from './cluster.ts'
import type { Goal, Invariant, NodeClass } from './model.ts'
import { crashedNodeRemedy } from './side-evaluation.ts'
import { Violation } from './violation.ts'

/** What an invariant can depend on, besides the 16 bits of the classes. Histories may share a bit. */
export const historyBit = (name: string): number => 1 << (16 + ((hashText(name, 0) >>> 0) % 13))
export const ANY_STEP = 1 << 29
export const EVERYTHING = -1

/** Beyond so many, invariants and goals share their bits as watchers. */
export const WATCHERS_MAX = 30

interface Watched<T extends Goal> {
  readonly goal: T
  readonly bit: number
  /** What its last evaluation read. It keeps its value until some of that changes. */
  read: number
  holds: boolean
  /** It is false, and so far only because of a failed assumption. */
  isExcused: boolean
  /** Of its last evaluation. */
  time: number
}

export class Invariants {
  onViolation: (invariant: Invariant) => void = () => {}
  onFailedAssumption: (invariant: Invariant, assumption: string) => void = () => {}
  /** A safety invariant that was false is true again. */
  onRecovery: (invariant: Invariant) => void = () => {}
  /** What the latest invariant returned. */
  result: Value = null
  /** In the protocol's order. A goal that holds is not evaluated again. */
  readonly goals: readonly Watched<Goal>[]
  private readonly cluster: Cluster
  private readonly safety: readonly Watched<Invariant>[]
  private readonly all: Watched<Goal>[] = []

  constructor(cluster: Cluster) {
    const { goals, invariants } = cluster.protocol
    this.cluster = cluster
    this.goals = goals.map((goal) => this.watch(goal, false))
    this.safety = invariants
      .filter(({ kind }) => kind === 'safety')
      .map((invariant) => this.watch(invariant, true))
  }

  private watch<T extends Goal>(goal: T, holds: boolean): Watched<T> {
    const bit = 1 << (this.all.length % WATCHERS_MAX)
    const watched = { goal, bit, read: EVERYTHING, holds, isExcused: false, time: 0 }
    this.all.push(watched)
    return watched
  }

  /** A handler of this class has changed variables that these watchers have read. */
  outdate(watchers: number, kind: NodeClass): void {
    if (watchers === 0) return
    for (const each of this.all)
      if (each.bit & watchers && each.read & kind.bit) each.read = EVERYTHING
  }

  checkSafety(changed: number): void {
    for (const watched of this.safety) {
      if ((watched.read & changed) === 0) continue
      const held = watched.holds
      this.evaluate(watched)
      const wasExcused = watched.isExcused
      watched.isExcused = (held || wasExcused) && !watched.holds && this.assumption !== null
      if (watched.holds) {
        if (!held) this.onRecovery(watched.goal)
      } else if (held || (wasExcused && !watched.isExcused)) this.report(watched.goal)
    }
    // A long outage is no place to reach a goal, and its histories would make the goals slow.
    if (this.cluster.sim.now > this.cluster.protocol.runNs) return
    for (const watched of this.goals)
      if (!watched.holds && (watched.read & changed) !== 0) this.evaluate(watched)
  }

  private evaluate(watched: Watched<Goal>): void {
    execution.watcher = watched.bit
    try {
      watched.holds = this.holds(watched.goal)
    } finally {
      execution.watcher = 0
    }
    watched.time = this.cluster.sim.now
    watched.read = this.cluster.read
  }

  /** Call at the end of the run. */
  checkLiveness(): void {
    for (const invariant of this.cluster.protocol.invariants)
      if (invariant.kind === 'liveness' && !this.holds(invariant)) this.report(invariant)
  }

  /** The assumption that the latest invariant blamed. */
  private get assumption(): string | null {
    return (this.result instanceof Violation && this.result.assumption) || null
  }

  private report(invariant: Invariant): void {
    const { assumption } = this
    if (assumption) this.onFailedAssumption(invariant, assumption)
    else this.onViolation(invariant)
  }

  private holds(goal: Goal): boolean {
    const { id, test, marking } = goal
    const { cluster } = this
    cluster.read = 0
    cluster.nonLinearizable = null
    try {
      const result = cluster.observe(() => cluster.protocol.interpreter.call(test, []))
      this.result = result
      return truthy(result)
    } catch (error) {
      // Marking's lines are not in the editor.
      if (marking && error instanceof PythonError) error.line = 1
      const isMistake = !marking && error instanceof PythonError && error.type !== null
      return cluster.fail(error, id, isMistake ? crashedNodeRemedy(cluster, goal) : '')
    }
  }
}
