/** Lets an adversary strike only at a few stages of a long run, so that the run has few enough faults to be shrunk. */
import type { Adversary } from './adversary.ts'
import type { Cluster, Listener, Machine } from './cluster.ts'
import type { Message } from './network.ts'

/** The length of a stage, in handler calls. */
const STAGE = 60

export class FurtherFaults implements Listener {
  readonly adversary: Adversary
  private readonly cluster: Cluster
  /** When the remaining stages begin, in order. */
  private readonly stagesNs: number[]
  private left = 0

  constructor(cluster: Cluster, adversary: Adversary, stagesNs: readonly number[]) {
    this.cluster = cluster
    this.adversary = adversary
    this.stagesNs = [...stagesNs]
  }

  handlerBegins(machine: Machine, handler: string): void {
    this.left--
    if (this.cluster.sim.now >= (this.stagesNs[0] ?? Number.POSITIVE_INFINITY)) {
      this.stagesNs.shift()
      this.left = STAGE
    }
    this.adversary.handlerBegins(machine, handler)
  }

  timerSet(ns: number): void {
    if (this.left > 0) this.adversary.timerSet(ns)
  }

  sent(message: Message): void {
    if (this.left > 0) this.adversary.sent(message)
  }

  handlerEnds(machine: Machine): void {
    if (this.left > 0) this.adversary.handlerEnds(machine)
  }
}
