/**
 * The remarks of a protocol: the calls with which its handlers and observers state reasons and operations. They lie beside
 * the trace, so they only read, have a budget of their own, and are evaluated only if someone will read the trace.
 */

import type { Simulation } from '../engine/simulation.ts'
import { PythonError } from '../python/errors.ts'
import { aside, state as execution, MAX_STEPS } from '../python/limits.ts'
import type { LazyArguments } from '../python/objects.ts'
import { iterate, truthy } from '../python/operations.ts'
import { strOf } from '../python/text.ts'
import type { Builtin, Instance, Value } from '../python/values.ts'
import type { EntityId, RecordIndex } from '../trace/record.ts'
import type { Fate } from '../trace/work.ts'
import type { Cluster } from './cluster.ts'
import type { Tracker } from './dependencies/tracker.ts'
import { shortenText } from './drawing.ts'
import { type Machine, machineOf } from './machine.ts'
import { NodeId, type Observer, PROTOCOL_LIMITS, type RemarkName } from './model.ts'
import type { Delivery, Message } from './network.ts'
import { copyOfNode, NodeEvent } from './observers.ts'
import { type Handled, OperationLedger, type Speaker } from './operation-ledger.ts'
import { builtin, textOf, wrong } from './signature.ts'

const STEPS_PER_REMARK = 50
const TEXT_MAX = 300

type Work = NonNullable<Simulation['work']>

const words = (value: Value = null): string => shortenText(strOf(value), TEXT_MAX)
const optional = (value: Value = null): string | undefined =>
  value === null ? undefined : words(value)

export class Remarks {
  /** The first error in a remark or an observer. It must not end the run, because Check would not meet it. */
  problem: string | null = null
  private readonly cluster: Cluster
  private readonly work: Work
  private readonly tracker: Tracker | null
  private readonly hostOf: (machine: Machine) => EntityId
  private readonly ledger: OperationLedger
  private event!: NodeEvent
  private speaker!: Speaker
  /** By record and machine. */
  private readonly waits = new Map<string, EntityId[]>()
  /** A node's copy serves its observers until its variables change. */
  private readonly copies = new Map<Machine, { readonly node: Instance; readonly steps: number }>()
  private isObserving = false
  /** For each run. */
  private steps: number = PROTOCOL_LIMITS.steps
  private line = 0
  private readonly methods: Record<RemarkName, Builtin> = {
    because: builtin('because', ['act', 'reason'], (act, reason) =>
      reason === null
        ? undefined
        : this.decide(words(textOf(act, 'The act')), words(textOf(reason, 'The reason'))),
    ),
    waits_for: builtin('waits_for', ['nodes'], (nodes = null) => {
      const isOne = typeof nodes !== 'object' || nodes === null || nodes instanceof NodeId
      for (const node of isOne ? [nodes] : iterate(nodes)) {
        if (!(node instanceof NodeId))
          throw wrong('Its argument', 'a node or a list of nodes', node)
        this.waitedFor.push(this.hostOf(this.cluster.machines[node.place] as Machine))
      }
      return null
    }),
    begins: builtin(
      'begins',
      ['label', 'plural?', 'durable?', 'shared?', 'key?'],
      (label, plural = 'operations', durable = false, shared = false, key = label) => {
        const isShared = truthy(shared)
        const kind = { plural: words(plural), isShared, durable: isShared || truthy(durable) }
        if (label !== null) this.ledger.begin(this.speaker, words(label), words(key), kind)
        return null
      },
    ),
    detaches: builtin('detaches', ['label', 'key'], (label, key) => {
      this.ledger.detach(this.speaker, words(label), words(key))
      return null
    }),
    awaits: builtin(
      'awaits',
      ['what', 'headline?', 'label?', 'cause?'],
      (what, headline, label, cause) => {
        const fate: Fate = { state: 'waiting', result: words(what), sentence: optional(headline) }
        this.ledger.describe(this.speaker, optional(label), fate, optional(cause))
        return null
      },
    ),
    reports: builtin('reports', ['words', 'label?'], (text, label) => {
      this.ledger.report(this.speaker, optional(label), words(text))
      return null
    }),
    completes: this.fateMethod('completes', 'done', [
      'result',
      'headline?',
      'label?',
      'wrong?',
      'words?',
    ]),
    fails: this.fateMethod('fails', 'failed', ['result', 'headline?', 'label?']),
  }

  constructor(cluster: Cluster, work: Work, tracker: Tracker | null, hostOf: Remarks['hostOf']) {
    this.cluster = cluster
    this.work = work
    this.tracker = tracker
    this.hostOf = hostOf
    this.ledger = new OperationLedger(work.operations)
  }

  handlerBegins(at: Omit<Handled, 'host' | 'timers' | 'sent'>): void {
    const { machine, record, name, delivery, asked } = at
    const timers = new Set(machine.timers.keys())
    const host = this.hostOf(machine)
    const handled = { machine, record, name, delivery, asked, host, timers, sent: [] }
    this.event = new NodeEvent(handled)
    if (asked) this.ledger.ask(handled, asked)
    const isBoot = name === 'start' && !asked
    if (isBoot || this.observers.length === 0) return
    const known = this.copies.get(machine)
    if (known && this.steps >= 0) {
      this.event.before = known.node
      this.steps -= known.steps
      return
    }
    this.attempt('An observer', () => {
      const node = copyOfNode(machine)
      this.event.before = node
      this.copies.set(machine, { node, steps: MAX_STEPS - execution.steps })
    })
  }

  sent(message: Message): void {
    this.event.handled.sent.push(message)
  }

  recorded(history: string, value: Value): void {
    const { recorded } = this.event
    recorded.set(history, [...(recorded.get(history) ?? []), value])
  }

  returned(result: string): void {
    this.event.handled.result = shortenText(result, TEXT_MAX)
  }

  handlerEnds(hasChanged: boolean): void {
    if (hasChanged) this.copies.delete(this.event.handled.machine)
    this.observe()
    this.ledger.handlerEnds(this.event.handled)
  }

  crashed(machine: Machine, record: RecordIndex): void {
    this.handlerBegins({ machine, record, name: 'crash', delivery: null, asked: undefined })
    this.observe()
    this.ledger.crashed(machine)
  }

  /** The observers of its sender hear of it. */
  lost(delivery: Delivery, record: RecordIndex): void {
    const { event } = this
    const machine = this.cluster.machines[delivery.message.sender.place] as Machine
    this.handlerBegins({ machine, record, name: 'lost', delivery, asked: undefined })
    this.observe()
    this.event = event
  }

  make(name: RemarkName, evaluate: LazyArguments, line: number, node: Instance): void {
    const call = (): Value => this.methods[name].call(...evaluate())
    const { handled } = this.event
    // An invariant or a figure may call a function that makes remarks.
    if (!this.isObserving && execution.writableFrom !== 0) return
    this.line = line
    if (this.isObserving) {
      const machine = machineOf(node)
      this.speaker = { ...handled, machine, host: this.hostOf(machine), isObserver: true }
      return void call()
    }
    this.speaker = handled
    this.steps -= STEPS_PER_REMARK
    this.attempt(`${name}()`, () => {
      // The tracker must see what the arguments read.
      execution.isAside = false
      call()
    })
  }

  /** The speaker's decisions in one event share this list, so `waits_for` may come before or after `because`. */
  private get waitedFor(): EntityId[] {
    const key = `${this.speaker.record} ${this.speaker.host}`
    const hosts = this.waits.get(key) ?? []
    this.waits.set(key, hosts)
    return hosts
  }

  /** The observers of the current event. */
  private get observers(): Observer[] {
    const { machine, name } = this.event.handled
    const all = this.cluster.protocol.display.observers.get(machine.id.kind) ?? []
    return all.filter(({ handlers }) => handlers.length === 0 || handlers.includes(name))
  }

  private observe(): void {
    const { state } = this.event.handled.machine
    this.isObserving = true
    for (const { name, call } of this.observers)
      this.attempt(`The observer ${name}`, () => call([state, this.event]))
    this.isObserving = false
  }

  private attempt(what: string, work: () => void): void {
    if (this.steps < 0) {
      this.problem ??= `Line ${this.line}: The run has too many operations and reasons, so the later ones are left out.`
      return
    }
    aside(MAX_STEPS, () => {
      try {
        this.cluster.observe(work)
      } catch (error) {
        // A RangeError is a full stack.
        if (!(error instanceof PythonError || error instanceof RangeError)) throw error
        const readOnly = this.isObserving ? 'It may only read.' : 'Its arguments may only read.'
        const cause = /nvariants only read/.test(error.message) ? readOnly : error.message
        // An observer's lines may be those of another file.
        const place = this.isObserving ? '' : `Line ${this.line}: `
        this.problem ??= `${place}${what} is left out. ${cause}`
      }
      this.steps -= MAX_STEPS - execution.steps
    })
  }

  private decide(act: string, reason: string): undefined {
    const { machine, host, record: at, isObserver } = this.speaker
    // An observer also hears of a message that is lost after its sender has crashed.
    if (!machine.isRunning && this.event.handled.name !== 'crash') return
    const code = isObserver ? `observer of ${this.event.handled.name}` : machine.id.kind.cls.name
    const rule = `${code}:${this.line}`
    const restsOn = isObserver
      ? this.tracker?.dependencies.reads.get(at)?.map(({ record }) => record)
      : this.tracker?.grounds
    const stated = isObserver ? undefined : { line: this.line, before: this.cluster.sim.records }
    this.work.decisions.push({
      at,
      host,
      act,
      reason,
      rule,
      stated,
      restsOn: restsOn ?? [],
      waitsFor: this.waitedFor,
    })
  }

  private fateMethod(name: RemarkName, state: Fate['state'], parameters: string[]): Builtin {
    return builtin(name, parameters, (result, headline, label, harmful = false, shown = null) => {
      const fate = { state, result: words(result), sentence: optional(headline) }
      const isWrong = truthy(harmful)
      const harm = isWrong && typeof harmful === 'string' && { harm: words(harmful) }
      const own = shown !== null && { words: words(shown) }
      this.ledger.describe(this.speaker, optional(label), { ...fate, isWrong, ...harm, ...own })
      return null
    })
  }
}
