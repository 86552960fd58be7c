/** Writes the trace of a protocol's run. */

import type { Simulation } from '../engine/simulation.ts'
import type { LazyArguments } from '../python/objects.ts'
import type { Instance, Value } from '../python/values.ts'
import { type Call, handlerFor } from '../trace/calls.ts'
import { EntityType } from '../trace/entities.ts'
import { Field } from '../trace/fields.ts'
import { Action, FrameOutcome, Kind, LossReason } from '../trace/kinds.ts'
import { MAIN_NETWORK } from '../trace/networks.ts'
import { type EntityId, NONE, type RecordIndex } from '../trace/record.ts'
import type { Intervention } from '../trace/run-inputs.ts'
import type { PrintedLine, ProtocolError } from '../trace/setup.ts'
import type { StageState } from '../trace/stage-plan.ts'
import type { TimerSpan } from '../trace/timers.ts'
import type { Cluster, Listener, Machine } from './cluster.ts'
import { Tracker } from './dependencies/tracker.ts'
import { Drawing, safeRepr, shortenText } from './drawing.ts'
import { erasedBy } from './erased.ts'
import type { Timer } from './machine.ts'
import type { Display, NodeId, RemarkName } from './model.ts'
import type { Delivery, Isolation, Message } from './network.ts'
import { eventWords, fieldsOf, textOf } from './record-texts.ts'
import { Remarks } from './remarks.ts'

/** The timers of one node that the page can offer. */
const PENDING_MAX = 64
const VALUE_MAX = 400
/** For the table of variables and the console, which are no part of the fingerprint. */
const SHOWN_MAX = 2000

export interface RecordedHost {
  readonly entity: EntityId
  readonly processor: EntityId
  readonly interface: EntityId
  readonly variables: Map<string, { readonly entity: EntityId; text: number }>
  /** The `repr` of each variable, as last reported. */
  readonly values: Map<string, string>
  /** The same after its first boot. */
  initial?: ReadonlyMap<string, string>
  /** The texts of its variables have read nothing else, such as the time. */
  hasLastingTexts: boolean
  readonly pending: Map<Timer, TimerSpan>
  incarnation: number
  /** Its last crash or reboot. */
  power: RecordIndex
  /** The last loss of a message from it or to it. */
  loss: RecordIndex
}

export class Recorder implements Listener {
  readonly cable: EntityId
  readonly hosts: readonly RecordedHost[]
  /** The record of the handler that runs, or ran last. */
  handler: RecordIndex = NONE
  /** The latest event in words, such as “S1 receives VOTE from S2”. */
  event = ''
  settled: () => void = () => {}
  readonly tracker: Tracker | null
  readonly remarks: Remarks | null
  readonly stageStates: StageState[] = []
  readonly timers: TimerSpan[] = []
  readonly printed: PrintedLine[] = []
  private readonly sim: Simulation
  private readonly cluster: Cluster
  private readonly run: EntityId
  private readonly drawing: Drawing | null
  private readonly lines = new Set<number>()
  private readonly noteLine = (line: number): void => void this.lines.add(line)
  private readonly queued = new Map<Message, RecordIndex>()
  private readonly arrivals = new Map<Delivery, RecordIndex>()
  private isBooting = false

  constructor(cluster: Cluster, run: EntityId, figures: Display['figures']) {
    const { sim } = cluster
    this.sim = sim
    this.cluster = cluster
    this.run = run
    this.cable = sim.entity(EntityType.cable, run, MAIN_NETWORK)
    this.hosts = cluster.machines.map(({ id }) => {
      const entity = sim.entity(EntityType.host, run, id.name)
      return {
        entity,
        processor: sim.entity(EntityType.processor, entity, 'cpu'),
        interface: sim.entity(EntityType.interface, entity, 'interface'),
        variables: new Map(),
        values: new Map(),
        hasLastingTexts: false,
        pending: new Map(),
        incarnation: 0,
        power: NONE,
        loss: NONE,
      }
    })
    this.drawing = sim.level === 'nothing' ? null : new Drawing(cluster, run, figures)
    const { probe } = cluster.protocol
    this.tracker = probe && new Tracker(cluster, probe)
    this.remarks =
      sim.work && new Remarks(cluster, sim.work, this.tracker, ({ id }) => this.hostOf(id).entity)
  }

  private hostOf({ place }: NodeId): RecordedHost {
    return this.hosts[place] as RecordedHost
  }

  advancing(): void {
    this.drawing?.sampleUntilNow()
  }

  accepted(delivery: Delivery): void {
    const { message, receiver, lastFault } = delivery
    this.sim.follow(this.queued.get(message) ?? NONE)
    const host = this.hostOf(receiver).entity
    this.arrivals.set(delivery, this.sim.emit(Kind.accepted, message.entity, host, 0, lastFault))
  }

  handlerBegins(machine: Machine, handler: string, delivery: Delivery | null, asked?: Call): void {
    const { sim } = this
    const { id } = machine
    const host = this.hostOf(id)
    const arrival = delivery ? this.arrivals.get(delivery) : undefined
    sim.follow(arrival ?? NONE)
    if (delivery) this.arrivals.delete(delivery)
    // A timer fires because something did not arrive; any handler acts on what a reboot left.
    const isTimeout = !delivery && !asked && host.loss !== NONE && host.loss > sim.cause
    const values = {
      handler: asked ? handlerFor(asked) : handler,
      message: delivery?.message.entity ?? -1,
    }
    this.handler = sim.record('handlerRan', host.entity, values, isTimeout ? host.loss : host.power)
    this.event = asked
      ? `${id.name} is asked for “${asked.text}”`
      : eventWords(id, handler, delivery, this.cluster.protocol.display)
    if (asked) this.drawing?.allowForOperation()
    const isBoot = handler === 'start' && !asked
    this.isBooting = isBoot
    const trigger = arrival ?? (isBoot && host.power !== NONE ? host.power : this.handler)
    this.tracker?.begin({ machine, host: host.entity, trigger, record: this.handler }, isBoot)
    this.remarks?.handlerBegins({ machine, record: this.handler, name: handler, delivery, asked })
    this.lines.clear()
    if (this.drawing) this.cluster.protocol.interpreter.onLine = this.noteLine
  }

  initialized(): void {
    this.tracker?.initialized()
  }

  recorded(history: string, value: Value): void {
    this.tracker?.recorded(history, value)
    this.remarks?.recorded(history, value)
  }

  returned(result: Value): void {
    if (result !== null) this.remarks?.returned(textOf(result))
  }

  private noteTimers({ id, timers }: Machine): void {
    if (!this.sim.work) return
    const { pending } = this.hostOf(id)
    for (const [timer, span] of pending) {
      if (timers.get(timer.key) === timer) continue
      span.to = this.handler
      pending.delete(timer)
    }
    for (const timer of timers.values()) {
      if (pending.size === PENDING_MAX) break
      if (pending.has(timer)) continue
      const { name, dueNs, line } = timer
      const span = { machine: id.name, name, dueNs, line, from: this.handler, to: NONE }
      pending.set(timer, span)
      this.timers.push(span)
    }
  }

  remarked(name: RemarkName, evaluate: LazyArguments, line: number, node: Instance): void {
    this.remarks?.make(name, evaluate, line, node)
  }

  handlerEnds(machine: Machine): void {
    const host = this.hostOf(machine.id)
    this.stopNoting()
    const last = this.sim.records
    const changes = new Map<string, RecordIndex>()
    const hasChanged = this.isBooting || machine.watchers.hasChanged
    // Most handlers, such as a heartbeat's, leave the variables as they were.
    if (hasChanged || !host.hasLastingTexts) this.recordVariables(machine, changes)
    else this.reportLines(host.entity, '{}')
    const rows = this.drawing?.drawNode(machine, host.entity, hasChanged)
    this.noteTimers(machine)
    if (rows) this.stageStates.push({ at: this.handler, machine: machine.id.name, rows })
    if (this.isBooting) this.drawing?.drawFigures()
    else this.drawing?.drawFiguresAfterHandler(machine)
    this.tracker?.end(changes, last)
    this.remarks?.handlerEnds(hasChanged)
  }

  /** `changes` gets the record of each variable that looks different. */
  private recordVariables(machine: Machine, changes: Map<string, RecordIndex>): void {
    const { cluster } = this
    const host = this.hostOf(machine.id)
    cluster.read = 0
    for (const [name, text] of this.reportHandler(machine)) {
      const change = this.assign(host, name, shortenText(text, VALUE_MAX))
      if (change !== NONE) changes.set(name, change)
    }
    host.initial ??= new Map(host.values)
    host.hasLastingTexts = cluster.read === 0
  }

  private stopNoting(): void {
    this.cluster.protocol.interpreter.onLine = null
    this.tracker?.stop()
  }

  private reportLines(host: EntityId, changedValues: string): void {
    if (!this.drawing) return
    const { sim } = this
    const report = sim.string(changedValues)
    sim.report(Kind.linesExecuted, host, sim.string([...this.lines].join()), NONE, report)
  }

  /** Reports the lines that a handler executed and the values that it changed, and gives the text of each variable. */
  private reportHandler({ id, state }: Machine): [name: string, text: string][] {
    const { entity, values } = this.hostOf(id)
    const variables = [...state.fields].filter(([name]) => name !== 'id' && name !== 'index')
    const texts = variables.map(([name, value]): [string, string] => [name, textOf(value)])
    if (!this.drawing) return texts
    const changed = variables.flatMap(([name, value], i) => {
      const text = typeof value === 'string' ? safeRepr(value) : (texts[i]?.[1] ?? '')
      if (values.get(name) === text) return []
      values.set(name, text)
      return [[name, shortenText(text, SHOWN_MAX)]]
    })
    const erased = [...values.keys()].filter((name) => !state.fields.has(name))
    for (const name of erased) values.delete(name)
    const all = [...changed, ...erased.map((name) => [name, null])]
    this.reportLines(entity, JSON.stringify(Object.fromEntries(all)))
    return texts
  }

  private assign(host: RecordedHost, name: string, value: string): RecordIndex {
    const { sim } = this
    const text = sim.string(value)
    const known = host.variables.get(name)
    if (known) {
      const change = sim.change(known.entity, Field.text, known.text, text)
      known.text = text
      return change
    }
    const entity = sim.entity(EntityType.variable, host.entity, name)
    host.variables.set(name, { entity, text })
    return sim.begin(entity, Field.text, text)
  }

  sending(message: Message, receivers: readonly NodeId[]): void {
    const { sim, drawing } = this
    const { sender, name, ordinal } = message
    const { line } = this.cluster.protocol.interpreter
    const frame = sim.entity(EntityType.frame, this.hostOf(sender).entity, `${name}.`, ordinal)
    message.entity = frame
    const fields = shortenText(fieldsOf(message), VALUE_MAX)
    const first = sim.record('messageSent', frame, { message: name, fields })
    const to = receivers.map((each) => each.name).join()
    sim.report(Kind.messageAddressed, frame, sim.string(to), NONE, line)
    drawing?.labelMessage(message)
    this.queued.set(message, sim.emit(Kind.frameQueued, frame))
    this.tracker?.emitted(first)
  }

  sent(message: Message): void {
    this.remarks?.sent(message)
    this.sim.follow(this.handler)
  }

  unsent(message: Message, receivers: readonly NodeId[], because: RecordIndex): void {
    const { sim, drawing } = this
    if (!drawing) return
    const to = sim.string(receivers.map(({ name }) => name).join())
    const label = sim.string(drawing.styleOf(message).label)
    const { line } = this.cluster.protocol.interpreter
    const fields = shortenText(fieldsOf(message), VALUE_MAX)
    this.tracker?.unsent.set(sim.records, { name: message.name.toUpperCase(), fields, line })
    sim.report(Kind.messageUnsent, this.hostOf(message.sender).entity, to, because, label)
  }

  marked({ id }: Machine, label: string, tone: string, isPrint: boolean): void {
    const values = { label: shortenText(label, 80), tone }
    const mark = this.sim.record('nodeMarked', this.hostOf(id).entity, values)
    this.tracker?.emitted(mark)
    if (isPrint) {
      const text = shortenText(label, SHOWN_MAX)
      this.printed.push({ time: this.sim.now, node: id.name, text, record: mark })
    }
    this.sim.follow(this.handler)
  }

  lost(delivery: Delivery, reason: number, because: RecordIndex): void {
    const { message, receiver } = delivery
    const host = this.hostOf(receiver)
    this.sim.follow(this.queued.get(message) ?? NONE)
    const why = reason === LossReason.powerOff ? host.power : because
    host.loss = this.sim.emit(Kind.lost, message.entity, host.entity, reason, why)
    this.hostOf(message.sender).loss = host.loss
    if (delivery.state === 'lost') this.remarks?.lost(delivery, host.loss)
    this.drawing?.drawFigures()
  }

  finished(message: Message): void {
    const queued = this.queued.get(message) ?? NONE
    this.queued.delete(message)
    this.sim.emit(Kind.frameDone, message.entity, FrameOutcome.sent, 0, NONE, queued)
  }

  powerChanged(machine: Machine): void {
    const { id, isRunning } = machine
    const { sim } = this
    const host = this.hostOf(id)
    if (isRunning) sim.change(host.entity, Field.incarnation, host.incarnation, ++host.incarnation)
    if (!isRunning || host.incarnation > 1)
      host.power = sim.emit(isRunning ? Kind.reboot : Kind.crash, host.entity, host.incarnation)
    else sim.follow(0)
    sim.change(host.entity, Field.power, Number(!isRunning), Number(isRunning))
    if (isRunning) return
    this.handler = host.power
    this.event = `${id.name} crashes`
    this.remarks?.crashed(machine, host.power)
    this.noteTimers(machine)
    this.stateLoss(machine)
    this.drawing?.forgetCard(host.entity)
    this.drawing?.drawFigures()
  }

  private stateLoss({ id }: Machine): void {
    const { entity: host, power: at, values, initial = values } = this.hostOf(id)
    const loss = erasedBy(id.kind, this.cluster.protocol.display, values, initial)
    if (loss) this.sim.work?.decisions.push({ at, host, ...loss, rule: 'crash', restsOn: [] })
  }

  failed({ line, message, where }: ProtocolError): void {
    const node = this.cluster.protocol.nodes.find(({ name }) => name === where)
    const entity = node ? this.hostOf(node).entity : this.run
    if (node) {
      this.stopNoting()
      this.reportHandler(this.cluster.machines[node.place] as Machine)
    }
    this.sim.record('protocolFailed', entity, { line, error: message })
  }

  injected({ action, amount = 0 }: Intervention, index: number): RecordIndex {
    const entity = this.sim.entity(EntityType.intervention, this.run, `${action}@`, index + 1)
    const code = Action[action]
    return this.sim.emit(Kind.intervention, entity, code, Math.round(amount))
  }

  isolated(side: ReadonlySet<NodeId>): RecordIndex {
    const machines = [...side].map(({ name }) => name).join()
    return this.sim.record('isolated', this.cable, { machines })
  }

  healed({ record }: Isolation): void {
    this.sim.emit(Kind.isolationEnded, this.cable, 0, 0, record)
  }

  partitionChanged(): void {
    this.drawing?.drawFigures()
  }

  /** A stall names its injection, and the message before which it begins. */
  paused({ id }: Machine, isPaused: boolean, because = NONE, before?: Message): void {
    const host = this.hostOf(id)
    if (before) this.sim.follow(this.queued.get(before) ?? NONE)
    host.power = this.sim.record('nodePaused', host.entity, { isPaused }, because)
  }

  linkChanged(link: string, isUp: boolean): RecordIndex {
    return this.sim.record('linkChanged', this.cable, { link, isUp })
  }

  clockChanged({ id }: Machine, action: 'drift' | 'jump', amount: number): void {
    const { entity } = this.hostOf(id)
    if (action === 'drift') this.sim.record('clockDrifted', entity, { ppm: Math.round(amount) })
    else this.sim.record('clockJumped', entity, { us: Math.round(amount) })
    this.drawing?.drawFigures()
  }
}
