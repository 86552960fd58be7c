/** The actions with which a user steers a protocol: `call` asks for an operation, and `fire` ends a timer early. */

import { NS_PER_US } from '../../base/time-units.ts'
import {
  downSentence,
  either,
  isByHand,
  isCall,
  parseCall,
  type RefusedCall,
} from '../trace/calls.ts'
import { type Intervention, interventionName, type RunInputs } from '../trace/run-inputs.ts'
import type { Cluster, Machine } from './cluster.ts'
import { runLengthNs } from './long-outage.ts'
import { LATEST_NS, type Protocol, type Service } from './model.ts'
import { offeredBy } from './offers.ts'

/** Calls may queue, so each is allowed this share of the declared length of a run. */
const SHARE_PER_CALL = 0.1

/** Work has the declared length of a run to settle in, counted from the end of the user's last action. */
function settledByNs({ runNs }: Protocol, all: readonly Intervention[]): number {
  const actions = all.filter(({ time }) => time <= LATEST_NS)
  const busyNs = actions
    .toSorted((a, b) => a.time - b.time)
    .reduce((ns, each) => Math.max(ns, each.time) + (isCall(each) ? runNs * SHARE_PER_CALL : 0), 0)
  // A held message waits for the user, so it does not count.
  const waits = actions.filter(({ action }) => ['delay', 'pause', 'stall'].includes(action))
  const ends = waits.map(({ time, amount = 0 }) => time + amount * NS_PER_US)
  return Math.round(Math.max(busyNs, Math.min(Math.max(...ends), LATEST_NS))) + runNs
}

/** The length of a run with these faults and calls. Check and an ordinary run must agree on it. */
export function lengthNs(
  protocol: Protocol,
  parameters: RunInputs['parameters'],
  actions: readonly Intervention[],
): number {
  const isSteered = (isByHand(parameters) || actions.some(isCall)) && offeredBy(protocol)
  return Math.max(runLengthNs(protocol, actions), isSteered ? settledByNs(protocol, actions) : 0)
}

/** Each method returns whether the action took place. */
export class ByHand {
  readonly refused: RefusedCall[] = []
  readonly warnings = new Set<string>()
  private readonly cluster: Cluster

  constructor(cluster: Cluster) {
    this.cluster = cluster
  }

  /** This is known before the run, which may end long before such an action. */
  isInTime(what: Intervention): boolean {
    const says = `“${what.text ?? what.target}” comes too late: a protocol takes operations only in the first hour of its run.`
    return what.time <= LATEST_NS || this.refuse(what, says, false)
  }

  call(what: Intervention, machine: Machine | undefined): boolean {
    const target = machine?.id.name ?? what.target
    const call = parseCall(offeredBy(this.cluster.protocol), { ...what, target })
    if (typeof call === 'string') return this.refuse(what, call, true)
    if (!machine?.isRunning) return this.refuse(what, downSentence(target, call), false)
    if (call.warning) this.warnings.add(call.warning)
    const service = machine.id.services.find(({ offer }) => offer.name === call.name) as Service
    this.cluster.handle(machine, service.method, null, service.fieldsOf(call.args), call)
    return true
  }

  /** Of several timers with one name, the one that is due first fires. */
  fire(what: Intervention, machine: Machine | undefined): boolean {
    const [node, name = ''] = what.target.split('/')
    if (!machine) {
      const names = either(this.cluster.machines.map(({ id }) => id.name))
      return this.refuse(what, `There is no machine “${node}”. Choose ${names}.`, true)
    }
    const pending = [...machine.timers.values()].sort((a, b) => a.dueNs - b.dueNs)
    const timer = pending.find((each) => each.name === name)
    if (timer) {
      this.cluster.sim.cancel(timer.handle)
      timer.dueNs = this.cluster.sim.now
      this.cluster.fire(timer)
      return true
    }
    const others = [...new Set(pending.map((each) => `${node}/${each.name}`))]
    const none = machine.isRunning ? 'It has no other either.' : 'It has crashed.'
    const says = `${node} has no pending timer “${name}” at that time. ${others.length > 0 ? `Fire ${either(others)}.` : none}`
    return this.refuse(what, says, !machine.id.kind.handlers.has(name))
  }

  private refuse(what: Intervention, says: string, isInvalid: boolean): false {
    this.refused.push({ call: interventionName(what), says, isInvalid })
    return false
  }
}
