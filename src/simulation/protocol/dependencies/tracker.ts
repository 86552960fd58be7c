/** Builds the table of what each record of an ordinary run depends on. It only watches, and changes no run. */

import { groupBy } from '../../../base/group-by.ts'
import { state as execution } from '../../python/limits.ts'
import type { Instance, Value } from '../../python/values.ts'
import type { Dependencies, Evidence, SendGuard, Unsent } from '../../trace/dependencies.ts'
import { type EntityId, NONE, type RecordIndex } from '../../trace/record.ts'
import type { Cluster, Machine } from '../cluster.ts'
import type { Invariant } from '../model.ts'
import { evaluateAside } from '../side-evaluation.ts'
import { type Note, Shadows, WORK_MAX } from './changes.ts'
import {
  decidingVariables,
  holdsWithout,
  NARROWING_STEPS,
  narrowParts,
  type Part,
} from './narrowing.ts'
import { operationsIn } from './operations.ts'
import type { ReadProbe } from './probe.ts'
import { addWrites, Reads } from './reads.ts'
import { changeWords, recordWords, restartWords, type Words } from './sentences.ts'
import { latestFirst, READS_MAX, Shadow, textOf, type Written } from './shadow.ts'
import { comparisonWords } from './verdict.ts'

/** For each record. It exceeds a majority of the largest cluster. */
const WRITES_MAX = 40

/** A write, a message or a mark, with the writes that led to it. */
interface Effect {
  readonly reads: readonly Written[]
  readonly write: Written | null
}

interface Handler {
  readonly machine: Machine
  readonly host: EntityId
  readonly trigger: RecordIndex
  readonly record: RecordIndex
  readonly reads: Reads
  readonly effects: Effect[]
  readonly isFirstBoot: boolean
  /** While `init` runs: the line that first assigned each variable. */
  firstLines: Map<string, number> | null
}

function merged(effects: readonly Effect[]): Written[] {
  const all: Written[] = []
  for (const { reads } of effects.toReversed()) addWrites(all, reads, WRITES_MAX)
  return all
}

export class Tracker {
  readonly shadows = new Shadows()
  readonly unsent = new Map<RecordIndex, Unsent>()
  private readonly table = new Map<RecordIndex | Written, readonly Written[]>()
  private readonly conditions = new Map<RecordIndex | Written, readonly number[]>()
  private readonly guards = new Map<RecordIndex, readonly SendGuard[]>()
  private readonly kept = new Map<RecordIndex, ReadonlyMap<string, number>>()
  private readonly writes: Written[] = []
  private readonly evidence = new Map<RecordIndex, Evidence>()
  /** While an invariant is evaluated: the lines and the variables that it has read. */
  private judged: { lines: Set<number>; variables: Map<Shadow, [Machine, string]> } | null = null
  private readonly hosts = new Map<Machine, EntityId>()
  private readonly cluster: Cluster
  private readonly probe: ReadProbe
  private readonly variables = new Map<unknown, Map<string, Shadow>>()
  private readonly histories = new Map<string, Shadow[]>()
  private readonly parts = new Map<Written, Part>()
  private readonly equalEntries = new Map<string, Exclude<Part, Machine>>()
  private readonly budget = { steps: NARROWING_STEPS }
  private handler: Handler | null = null
  private handlers = 0
  /** The interpreter's count of writes when the variables were last compared. */
  private compared = 0

  constructor(cluster: Cluster, probe: ReadProbe) {
    this.cluster = cluster
    this.probe = probe
  }

  get dependencies(): Dependencies {
    return {
      reads: this.table,
      writes: this.writes,
      evidence: this.evidence,
      conditions: this.conditions,
      guards: this.guards,
      unsent: this.unsent,
      kept: this.kept,
    }
  }

  /** The records of the earlier handlers' writes that the current statement depends on. */
  get grounds(): RecordIndex[] {
    const records = this.handler?.reads.writes().map(({ record }) => record)
    return [...new Set(records)].filter((record) => record !== NONE)
  }

  private get isExhausted(): boolean {
    return this.shadows.work > WORK_MAX
  }

  variable(node: Instance, name: string): Shadow | undefined {
    const shadow = this.handler?.firstLines ? undefined : this.variables.get(node.host)?.get(name)
    if (shadow && !this.cluster.isObserving) shadow.readBy = this.handlers
    if (shadow) this.judged?.variables.set(shadow, [node.host as Machine, name])
    return shadow
  }

  history(name: string): Shadow[] {
    return this.histories.get(name) ?? []
  }

  begin(at: Pick<Handler, 'machine' | 'host' | 'trigger' | 'record'>, isBoot: boolean): void {
    if (this.isExhausted) return
    const reads = new Reads(this, WRITES_MAX)
    const isFirstBoot = !this.variables.has(at.machine)
    const { machine, host, trigger, record } = at
    const firstLines = isBoot ? new Map() : null
    this.handler = { machine, host, trigger, record, reads, isFirstBoot, effects: [], firstLines }
    this.handlers++
    this.hosts.set(at.machine, at.host)
    this.compared = execution.writes
    this.probe.reads = reads
  }

  /** The node has its first values, and the durable ones have been restored. */
  initialized(): void {
    const { handler } = this
    if (!handler) return
    const { machine, firstLines } = handler
    const before = this.variables.get(machine)
    const variables = new Map<string, Shadow>()
    const { durable } = machine.id.kind
    if (before)
      this.kept.set(
        handler.record,
        new Map(durable.map((name) => [name, firstLines?.get(name) ?? 0])),
      )
    handler.firstLines = null
    handler.reads.stack.length = 0
    handler.reads.lastTest = []
    for (const [name, value] of machine.state.fields) {
      const old = before?.get(name)
      let loss: Written | undefined
      const note: Note = () => {
        const words = restartWords(machine.id.name, name, this.labelOf(machine, name), value)
        loss ??= this.write(handler, name, firstLines?.get(name) ?? 0, words)
        return loss
      }
      const shadow = old ? this.shadows.update(old, value, [], note) : null
      variables.set(name, shadow ?? this.shadows.create(value, null, 0))
    }
    this.variables.set(machine, variables)
    this.compared = execution.writes
  }

  /** Called between statements, with the line that may have changed a variable. */
  executed(line: number): void {
    const { handler } = this
    if (line > 0) this.judged?.lines.add(line)
    if (handler && this.compared !== execution.writes && !this.isExhausted)
      this.compare(handler, line)
  }

  private compare(handler: Handler, line: number): void {
    const { shadows } = this
    this.compared = execution.writes
    const { machine, firstLines } = handler
    const variables = this.variables.get(machine)
    machine.state.fields.forEach((value, name) => {
      if (firstLines || !variables) {
        if (!firstLines?.has(name)) firstLines?.set(name, line)
        return
      }
      const old = variables.get(name)
      if (!old || !shadows.isCurrent(old, value))
        variables.set(name, this.shadowOf(old, value, this.noteOf(handler, name, line, !old)))
    })
  }

  private noteOf(handler: Handler, name: string, line: number, isNew: boolean): Note {
    const { machine, isFirstBoot } = handler
    return (change) => {
      if (isNew && isFirstBoot) return null
      const words = changeWords(machine.id.name, name, this.labelOf(machine, name), change)
      return this.write(handler, name, line, words)
    }
  }

  private shadowOf(old: Shadow | undefined, value: Value, note: Note): Shadow {
    const { shadows } = this
    if (!old) return shadows.create(value, note({ verb: 'sets', path: [], values: [value] }), 0)
    const isDerived = old.value === value || old.readBy === this.handlers
    return isDerived ? shadows.update(old, value, [], note) : shadows.replace(old, value, note)
  }

  private labelOf({ id }: Machine, name: string): string {
    const rows = this.cluster.protocol.display.cards.get(id.kind)
    return rows?.find(([label, source]) => source === name && label !== 'status')?.[0] ?? name
  }

  private write(handler: Handler, variable: string, line: number, words: Words): Written {
    const { host, trigger, reads, effects, machine } = handler
    const order = this.parts.size
    const write = { record: NONE, handler: trigger, host, variable, line, order, ...words }
    this.writes.push(write)
    this.conditions.set(write, reads.tests())
    this.parts.set(write, machine)
    this.shadows.work += WRITES_MAX
    effects.push({ write, reads: reads.writes() })
    return write
  }

  recorded(history: string, value: Value): void {
    const { handler } = this
    if (!handler) return
    const { name, kind } = handler.machine.id
    const words = recordWords(name, history, value, this.cluster.protocol.display.cards.has(kind))
    const write = this.write(handler, history, handler.reads.line, words)
    const entries = this.history(history)
    const key = `${history} ${textOf(value)}`
    const part = this.equalEntries.get(key) ?? { history, indexes: new Set() }
    part.indexes.add(entries.length)
    this.equalEntries.set(key, part)
    this.parts.set(write, part)
    entries.push(new Shadow(value, write))
    this.histories.set(history, entries)
  }

  /** The records from `first` on stand for a message or a mark. */
  emitted(first: RecordIndex): void {
    if (!this.handler) return
    const reads = this.handler.reads.writes()
    this.handler.effects.push({ write: null, reads })
    this.conditions.set(first, this.handler.reads.tests())
    this.note(first, this.cluster.sim.records, reads)
  }

  /** Call it before the cards are drawn, because their code is not the handler's. */
  stop(): void {
    this.probe.reads = null
  }

  /** `changes` holds the record of each variable that looks different, and `last` stands for the histories. */
  end(changes: ReadonlyMap<string, RecordIndex>, last: RecordIndex): void {
    const { handler } = this
    if (!handler) return
    this.handler = null
    const { effects, record, trigger, reads } = handler
    const byRecord = groupBy(effects, ({ write }) => {
      if (!write) return record
      const isVariable = this.parts.get(write) === handler.machine
      write.record = isVariable ? (changes.get(write.variable) ?? record) : last
      return write.record
    })
    for (const [at, its] of byRecord) {
      if (at !== record) this.table.set(at, merged(its))
      if (at === record || its.length > 1)
        for (const { write, reads } of its) if (write) this.table.set(write, reads)
    }
    if (effects.every(({ write }) => write?.verb === 'loses')) reads.stack.push(...reads.lastTest)
    this.conditions.set(record, reads.tests())
    if (reads.guards.size > 0)
      this.guards.set(
        record,
        [...reads.guards.values()].sort((a, b) => a.line - b.line),
      )
    const all = merged([{ write: null, reads: reads.writes() }, ...effects])
    if (all.length === 0) return
    this.note(record, this.cluster.sim.records, all)
    this.note(trigger, trigger + 1, all)
  }

  private note(from: RecordIndex, to: RecordIndex, reads: readonly Written[]): void {
    for (let record = from; record < to; record++)
      if (!this.table.has(record)) this.table.set(record, reads)
  }

  violated(invariant: Invariant, record: RecordIndex): void {
    if (this.isExhausted) return
    const { cluster, budget } = this
    const history = cluster.nonLinearizable
    const operations = history ? operationsIn(history, this.histories.values()) : []
    const reads = new Reads(this, READS_MAX)
    const judged = { lines: new Set<number>(), variables: new Map<Shadow, [Machine, string]>() }
    this.probe.reads = reads
    this.judged = judged
    evaluateAside(cluster, invariant, budget)
    this.judged = null
    this.stop()
    const comparison = reads.returned
      ? comparisonWords(reads.returned, (node) => this.probe.resultOf(node))
      : undefined
    const matters = (parts: readonly Part[]): boolean =>
      budget.steps < 0 || holdsWithout(cluster, invariant, parts, budget)
    const partOf = (write: Written): Part => this.parts.get(write) as Part
    const deciding = operations.flatMap(
      ({ role, returned }) => (role !== 'other' && returned) || [],
    )
    const writes =
      operations.length > 0
        ? (deciding as Written[]).sort(latestFirst)
        : narrowParts(reads.writes().sort(latestFirst), partOf, matters)
    const read = [...judged.variables.values()]
    const variables = decidingVariables(read, matters).map(([machine, name]) => ({
      host: this.hosts.get(machine) ?? NONE,
      name,
      isRead: read.some((each) => each[0] === machine && each[1] === name),
    }))
    this.evidence.set(record, { variables, lines: [...judged.lines], operations, comparison })
    // What is missing cannot be seen in the picture, so the last removal comes first.
    const removal = writes.filter(({ verb }) => verb === 'removes').slice(0, 1)
    this.table.set(record, [...new Set([...removal, ...writes])].slice(0, WRITES_MAX))
  }
}
