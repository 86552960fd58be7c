/**
 * One run of a protocol on the engine. An ordinary run attaches a recorder and Check attaches an adversary; the
 * protocol's meaning is here, for both.
 */

import { NS_PER_MS } from '../../base/time-units.ts'
import { AssertionFailure } from '../engine/assert.ts'
import { RandomStream } from '../engine/random.ts'
import type { Simulation } from '../engine/simulation.ts'
import { CallLimitError, LimitError, PythonError } from '../python/errors.ts'
import { state as execution, groupDigits } from '../python/limits.ts'
import { Instance, type Keywords, PyFunction, type Value } from '../python/values.ts'
import { Watchers } from '../python/watch.ts'
import type { Call } from '../trace/calls.ts'
import type { RecordIndex } from '../trace/record.ts'
import type { ProtocolError } from '../trace/setup.ts'
import { ANY_STEP, EVERYTHING, historyBit, Invariants } from './invariants.ts'
import type { NonLinearizable } from './linearizability/judge.ts'
import type { Listener } from './listener.ts'
import { describeError } from './load.ts'
import {
  copyFields,
  handlerOf,
  type Machine,
  machineOf,
  needHandler,
  type Timer,
  timerKey,
} from './machine.ts'
import { type NodeClass, type NodeId, PROTOCOL_LIMITS, type Protocol } from './model.ts'
import { type Delivery, type Message, Network, newMessage } from './network.ts'
import { RunLimits } from './run-limits.ts'
import { SendCrashes } from './send-crashes.ts'

export type { Listener, Machine }

const FIXED_FIELDS: ReadonlySet<string> = new Set(['id', 'index'])

export class Cluster {
  readonly sim: Simulation
  readonly protocol: Protocol
  readonly machines: readonly Machine[]
  readonly network: Network
  readonly invariants: Invariants
  readonly sendCrashes = new SendCrashes(this)
  listener: Listener = {}
  /** Offers each new message to the faults that wait for one. */
  intercept: ((message: Message) => void) | null = null
  /** Replaces what true_time() returns to a handler. */
  trueTimeFor: ((machine: Machine, ms: number) => number) | null = null
  /** Hears that the state or the end of a delivery is read, which are all that can change in it. */
  onFateRead: ((delivery: Delivery) => void) | null = null
  isObserving = false
  /** The handler that runs is the method of a user's call. */
  isAsked = false
  /** The last history that linearizable() rejected. It is cleared before each invariant. */
  nonLinearizable: NonLinearizable | null = null
  /** The author's error that ended the run. */
  error: ProtocolError | null = null
  /** That error is a limit of the simulator or of its numbers, and not a mistake in the algorithm. */
  hasHitLimit = false
  /** That error is the limit on the steps or the depth of one call. */
  hasHitCallLimit = false
  /** A message, a timer or a call has been handled. */
  hasHandled = false
  /** What has been read since this was last cleared, as a set of bits. */
  read = 0
  private changed = EVERYTHING
  private current: Machine | null = null
  private messages = 0
  private marks = 0
  private readonly seed: number
  private readonly limits: RunLimits
  readonly log: Message[] = []
  private readonly counts = new Map<string, number>()
  readonly histories = new Map<string, Value[]>()

  constructor(sim: Simulation, protocol: Protocol, seed: number) {
    this.sim = sim
    this.protocol = protocol
    this.seed = seed
    this.limits = new RunLimits(protocol.interpreter)
    this.network = new Network(sim, protocol, seed, this)
    this.invariants = new Invariants(this)
    this.machines = protocol.nodes.map((id) => ({
      id,
      state: new Instance(id.kind.cls),
      isRunning: false,
      watchers: new Watchers(),
      timers: new Map(),
      sent: new Map(),
      random: null,
      backlog: null,
      clock: protocol.clocks.get(id) ?? { offsetMs: 0, rate: 1 },
      clockReadNs: 0,
    }))
  }

  /** Invariants are first checked when every node has its variables. */
  start(): void {
    this.sim.at(0, () => this.boot(this.machines), undefined)
  }

  boot(machines: readonly Machine[]): void {
    for (const machine of machines) {
      const { id, state: old } = machine
      const state = new Instance(id.kind.cls)
      state.host = machine
      state.identity = id
      state.watchers = machine.watchers
      state.readOnlyFields = FIXED_FIELDS
      state.fields.set('id', id).set('index', id.index)
      machine.state = state
      machine.isRunning = true
      this.changed |= id.kind.bit
      this.listener.powerChanged?.(machine)
      this.begin(machine, 'start', null)
      this.callIfDefined(machine, 'init')
      for (const name of id.kind.durable) {
        const saved = old.fields.get(name)
        if (saved !== undefined) state.fields.set(name, saved)
      }
      // A durable object may refer to its node, and must not find the variables that the crash has lost.
      old.fields = state.fields
      this.listener.initialized?.()
      this.callIfDefined(machine, 'start')
      this.listener.handlerEnds?.(machine)
    }
    if (!this.sendCrashes.crashSenders()) this.settle()
  }

  crash(machine: Machine): void {
    machine.isRunning = false
    machine.backlog = null
    for (const { handle } of machine.timers.values()) this.sim.cancel(handle)
    machine.timers.clear()
    this.changed |= machine.id.kind.bit
    this.listener.powerChanged?.(machine)
    this.settle()
  }

  /** Executes code that only reads the run. */
  observe<T>(work: () => T): T {
    const { binding, interpreter } = this.protocol
    const before = this.isObserving
    binding.world = this
    this.isObserving = interpreter.readOnly = true
    try {
      return work()
    } finally {
      this.isObserving = interpreter.readOnly = before
    }
  }

  /** Ends the run with an author's error. */
  fail(error: unknown, where: string, remedy = ''): never {
    if (!(error instanceof PythonError)) throw error
    const { line, message, variables, calls } = error
    this.error = { line, message, variables, calls, where, time: this.sim.now }
    this.hasHitLimit = error instanceof LimitError || error.type === 'OverflowError'
    this.hasHitCallLimit = error instanceof CallLimitError
    this.listener.failed?.(this.error)
    // The remedy is not recorded, so that released runs keep their checksums.
    if (remedy) this.error = { ...this.error, message: `${message} ${remedy}` }
    throw new AssertionFailure(describeError(error))
  }

  private settle(): void {
    const { changed } = this
    this.changed = 0
    this.invariants.checkSafety(changed)
    this.listener.settled?.()
  }

  private begin(machine: Machine, handler: string, delivery: Delivery | null, asked?: Call): void {
    this.protocol.binding.world = this
    this.current = machine
    this.isAsked = asked !== undefined
    this.changed |= ANY_STEP
    this.listener.handlerBegins?.(machine, handler, delivery, asked)
  }

  private callIfDefined(machine: Machine, name: string): void {
    const method = machine.id.kind.cls.find(name)
    if (method instanceof PyFunction) this.call(machine, method, [machine.state], null)
  }

  private call(
    machine: Machine,
    method: PyFunction,
    args: Value[],
    fields: Keywords | null,
  ): Value {
    // The usual backoff, min(200, 10 * 2 ** tries), outgrows the integers during a long outage.
    execution.roundsIntegers = this.protocol.longOutageNs > 0
    try {
      this.limits.checkTime(this.sim.now)
      const result = this.protocol.interpreter.call(method, args, fields)
      this.limits.checkMemory(this.machines, this.log, this.histories)
      return result
    } catch (error) {
      if (error instanceof PythonError) error.line ||= method.line
      return this.fail(error, machine.id.name)
    } finally {
      execution.roundsIntegers = false
    }
  }

  handle(
    machine: Machine,
    method: PyFunction,
    delivery: Delivery | null,
    fields: Keywords | null,
    asked?: Call,
  ): void {
    if (machine.backlog)
      return void machine.backlog.push(() => this.handle(machine, method, delivery, fields, asked))
    this.hasHandled = true
    this.begin(machine, method.name, delivery, asked)
    machine.watchers.begin()
    const args = delivery ? [machine.state, delivery.message.sender] : [machine.state]
    const result = this.call(machine, method, args, delivery ? copyFields(fields) : fields)
    if (asked) this.listener.returned?.(result)
    this.invariants.outdate(machine.watchers.end(), machine.id.kind)
    this.listener.handlerEnds?.(machine)
    if (!this.sendCrashes.crashSenders()) this.settle()
  }

  /** Returns false if the receiver is down. */
  deliver(delivery: Delivery): boolean {
    const machine = this.machines[delivery.receiver.place] as Machine
    if (!machine.isRunning) return false
    this.listener.advancing?.()
    delivery.state = 'delivered'
    delivery.endedNs = this.sim.now
    this.listener.accepted?.(delivery)
    const { name, fields } = delivery.message
    this.handle(machine, handlerOf(machine, name), delivery, fields)
    return true
  }

  lose(delivery: Delivery, reason: number, because: RecordIndex): void {
    this.listener.advancing?.()
    if (delivery.endedNs === null) {
      delivery.state = 'lost'
      delivery.endedNs = this.sim.now
    }
    this.listener.lost?.(delivery, reason, because)
  }

  send(from: Instance, to: readonly NodeId[], name: string, fields: Keywords | null): void {
    if (to.length === 0) return
    const { id: sender, sent } = machineOf(from)
    for (const receiver of to) needHandler(receiver.kind, name, 'message', fields)
    this.messages += to.length
    if (this.messages > PROTOCOL_LIMITS.messages)
      throw new LimitError(`A run sends at most ${groupDigits(PROTOCOL_LIMITS.messages)} messages.`)
    const ordinal = (sent.get(name) ?? 0) + 1
    sent.set(name, ordinal)
    const message = newMessage(sender, name, ordinal, fields, this.sim.now)
    this.listener.aboutToSend?.(message, to)
    const leaving = this.sendCrashes.leaving(message, to)
    if (leaving.length > 0) this.transmit(message, leaving)
    if (leaving.length < to.length) this.sendCrashes.reportUnsent(message, to, leaving)
  }

  private transmit(message: Message, to: readonly NodeId[]): void {
    const { sender, name } = message
    let remote = 0
    for (const receiver of to) if (receiver !== sender) remote++
    this.counts.set(name, (this.counts.get(name) ?? 0) + remote)
    this.log.push(message)
    this.listener.sending?.(message, to)
    this.network.transmit(message, to)
    this.intercept?.(message)
    this.listener.sent?.(message)
  }

  setTimer(state: Instance, name: string, ms: number, fields: Keywords | null): void {
    const machine = machineOf(state)
    needHandler(machine.id.kind, name, 'timer', fields)
    const key = timerKey(name, fields)
    this.sim.cancel(machine.timers.get(key)?.handle ?? -1)
    machine.timers.delete(key)
    const dueNs = this.sim.now + Math.round((ms * NS_PER_MS) / machine.clock.rate)
    const setNs = this.sim.now
    const { line } = this.protocol.interpreter
    const timer: Timer = { machine, name, key, fields, setNs, line, dueNs, handle: -1 }
    timer.handle = this.sim.at(dueNs, this.fire, timer)
    machine.timers.set(key, timer)
    this.listener.timerSet?.(dueNs - this.sim.now)
  }

  readonly fire = (timer: Timer): void => {
    const { machine, name, key, fields } = timer
    // A timer that fell due during a pause may be cancelled before its turn comes.
    if (machine.timers.get(key) !== timer) return
    if (machine.backlog) return void machine.backlog.push(() => this.fire(timer))
    this.listener.advancing?.()
    machine.timers.delete(key)
    this.handle(machine, handlerOf(machine, name), null, fields)
  }

  cancelTimer(state: Instance, key: string): void {
    const { timers } = machineOf(state)
    const timer = timers.get(key)
    if (!timer) return
    this.sim.cancel(timer.handle)
    timers.delete(key)
  }

  timeLeft(state: Instance, key: string): number | null {
    this.read = EVERYTHING
    const timer = machineOf(state).timers.get(key)
    return timer ? Math.max(0, timer.dueNs - this.sim.now) / NS_PER_MS : null
  }

  random(state: Instance, below: number): number {
    const machine = machineOf(state)
    machine.random ??= new RandomStream(this.seed, machine.id.name)
    return machine.random.below(below)
  }

  /** The node's clock, or the true time; ms. */
  now(state: Instance | null): number {
    this.read = EVERYTHING
    const ms = this.sim.now / NS_PER_MS
    if (state) {
      const machine = machineOf(state)
      machine.clockReadNs = this.sim.now
      return machine.clock.offsetMs + ms * machine.clock.rate
    }
    return this.current && !this.isObserving ? (this.trueTimeFor?.(this.current, ms) ?? ms) : ms
  }

  mark(state: Instance | null, text: string, tone: string): void {
    const machine = state ? machineOf(state) : this.current
    if (!machine || this.isObserving) return
    if (++this.marks > PROTOCOL_LIMITS.marks)
      throw new LimitError(`A run prints at most ${groupDigits(PROTOCOL_LIMITS.marks)} lines.`)
    this.listener.marked?.(machine, text, tone, !state)
  }

  states(kind: NodeClass, withCrashed: boolean): Instance[] {
    this.read |= kind.bit
    const states: Instance[] = []
    for (const { place } of kind.nodes) {
      const { state, isRunning } = this.machines[place] as Machine
      if (isRunning || (withCrashed && state.host)) states.push(state)
    }
    return states
  }

  record(name: string, value: Value): void {
    const owners = this.protocol.reserved.get(name)
    if (owners && !owners.includes(this.current?.id.kind.cls.name ?? ''))
      throw new PythonError(
        `Only the locked classes may record “${name}”. Give your own history another name.`,
      )
    this.changed |= historyBit(name)
    this.listener.recorded?.(name, value)
    const entries = this.histories.get(name)
    if (entries) entries.push(value)
    else this.histories.set(name, [value])
  }

  history(name: string): readonly Value[] {
    this.read |= historyBit(name)
    return this.histories.get(name) ?? []
  }

  /** The last deliveries, less those of the messages that `without` names. */
  deliveries(last: number, without: readonly string[] = []): Delivery[] {
    this.read = EVERYTHING
    // Figures ask after every handler, so the cost must not grow with the run.
    const found: Delivery[] = []
    for (let i = this.log.length - 1, left = last; i >= 0 && left > 0; i--) {
      const { name, deliveries } = this.log[i] as Message
      const first = without.includes(name) ? deliveries.length : deliveries.length - left
      for (let j = deliveries.length - 1; j >= 0 && j >= first; j--)
        found.push(deliveries[j] as Delivery)
      left -= deliveries.length
    }
    return found.reverse()
  }

  areConnected(a: NodeId, b: NodeId): boolean {
    this.read = EVERYTHING
    return !this.network.obstacle(a, b, this.sim.now)
  }

  /** Counts each receiver, but not the sender itself. */
  sent(name: string | null): number {
    this.read = EVERYTHING
    if (name !== null) return this.counts.get(name) ?? 0
    return [...this.counts.values()].reduce((sum, count) => sum + count, 0)
  }
}
