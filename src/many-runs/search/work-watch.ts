/** Tells whether a run of a protocol has done any work. Invariants hold in an idle run, whatever the code says. */
import type { BoundScenario } from '../../scenario/document/binding/bound.ts'
import { protocolOf } from '../../scenario/runner/protocol-run.ts'
import { DEFAULT_LIMITS, Simulation } from '../../simulation/engine/simulation.ts'
import { Cluster } from '../../simulation/protocol/cluster.ts'
import { Coverage } from '../../simulation/protocol/coverage.ts'
import { safeRepr } from '../../simulation/protocol/drawing.ts'
import type { Protocol } from '../../simulation/protocol/model.ts'
import { isCall } from '../../simulation/trace/calls.ts'

function ranUntil(protocol: Protocol, untilNs: number): Cluster {
  const cluster = new Cluster(new Simulation(1, 'nothing', null, false), protocol, 1)
  cluster.start()
  cluster.sim.run({ ...DEFAULT_LIMITS, untilNs })
  return cluster
}

const eventsOf = (protocol: Protocol): number => ranUntil(protocol, protocol.runNs).sim.events

const isAtRest = ({ machines, network }: Cluster): boolean =>
  network.inFlight.size === 0 &&
  machines.every(({ isRunning, timers }) => isRunning && timers.size === 0)

const variablesOf = ({ machines }: Cluster): string =>
  machines.flatMap(({ state }) => [...state.fields.values()].map((value) => safeRepr(value))).join()

export class WorkWatch {
  readonly coverage: Coverage
  private readonly bound: BoundScenario
  private hasOwnWorkload: boolean | undefined
  private variablesAtStart: string | undefined

  constructor(bound: BoundScenario, { module, nodes }: Protocol) {
    const methods = new Map<string, string[]>()
    for (const { offer, method } of nodes.flatMap(({ services }) => services))
      methods.set(offer.name, [...(methods.get(offer.name) ?? []), method.name])
    this.bound = bound
    this.coverage = new Coverage(module, methods)
    // An exercise has a workload, because its starter fails. An operation that a student adds does not replace it.
    if (bound.exercise || bound.interventions.some(isCall)) this.hasOwnWorkload = true
  }

  /** Where there are operations, heartbeats alone are no work. Call it after reading the coverage. */
  hasWorked(cluster: Cluster): boolean {
    const { hasHandled } = cluster
    const { hasRunOperation } = this.coverage
    if (hasRunOperation !== false) return hasRunOperation ?? hasHandled
    this.hasOwnWorkload ??= this.differsByHand()
    return hasHandled && (this.hasOwnWorkload || !this.hasOnlyHeartbeats(cluster))
  }

  /** Heartbeats never end, and leave nothing behind for an invariant to judge. */
  private hasOnlyHeartbeats(cluster: Cluster): boolean {
    if (isAtRest(cluster) || cluster.histories.size > 0) return false
    const variables = variablesOf(cluster)
    this.variablesAtStart ??= variablesOf(ranUntil(protocolOf(this.bound), 0))
    return variables === this.variablesAtStart
  }

  /** Whatever the parameter `byHand` turns off is a workload. */
  private differsByHand(): boolean {
    const { bound } = this
    if (bound.parameters.byHand !== 'off') return false
    const byHand = { ...bound, parameters: { ...bound.parameters, byHand: 'on' } }
    return eventsOf(protocolOf(bound)) !== eventsOf(protocolOf(byHand))
  }
}
