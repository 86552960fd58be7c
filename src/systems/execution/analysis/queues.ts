/** Running and queued jobs at a cursor, and the run server's estimate of them. */

import { grouped } from '../../../analysis/numbers.ts'
import { perTrace } from '../../../analysis/per-trace.ts'
import { EntityType } from '../../../trace/entities.ts'
import { kindNumber, type RecordOf } from '../../../trace/named-record.ts'
import type { EntityId, RecordIndex } from '../../../trace/record.ts'
import type { Trace } from '../../../trace/trace.ts'

/** An entry of the load table. */
export interface LoadEstimate {
  /** Null if the poll timed out. */
  readonly load: number | null
  /** Time of the poll, ns. */
  readonly since: number
  readonly server: EntityId
}

export interface QueueNow {
  readonly host: string
  readonly process: EntityId
  readonly running: number | null
  readonly waiting: readonly number[]
  readonly idle: boolean
  readonly estimate: LoadEstimate | null
  /** Null until the first allocation. */
  readonly freeKB: number | null
  /** Cached programs. */
  readonly programs: readonly number[]
}

const JOB_RECORDS = [
  'processorFree',
  'jobQueued',
  'jobStarted',
  'jobFinished',
  'textLoaded',
  'textDropped',
  'hostNews',
  'placementCounted',
  'jobDispatched',
  'change:freeKB',
  'crash',
] as const
type JobRecord = RecordOf<(typeof JOB_RECORDS)[number]>
const KINDS: ReadonlySet<number> = new Set(JOB_RECORDS.map((name) => kindNumber(name)))

/** Indexes job records incrementally. */
class JobRecords {
  readonly records: RecordIndex[] = []
  private seen = 0

  upTo(trace: Trace): readonly RecordIndex[] {
    for (; this.seen < trace.length; this.seen++)
      if (KINDS.has(trace.kind(this.seen))) this.records.push(this.seen)
    return this.records
  }
}
const known = perTrace(() => new JobRecords())

function recordsOf(trace: Trace): readonly RecordIndex[] {
  return known(trace).upTo(trace)
}

interface Machine {
  process: EntityId
  running: number | null
  waiting: number[]
  idle: boolean
  estimate: LoadEstimate | null
  freeKB: number | null
  programs: number[]
}

export function queuesAt(trace: Trace, prefix: RecordIndex): readonly QueueNow[] {
  const pool = new Pool(trace)
  for (const i of recordsOf(trace)) {
    if (i >= prefix) break
    pool.take(i)
  }
  return [...pool.machines]
    .sort(([one], [other]) => one - other)
    .map(([host, machine]) => ({ host: trace.localName(host), ...machine }))
}

class Pool {
  readonly machines = new Map<EntityId, Machine>()
  private readonly trace: Trace
  /** Where each job waits. */
  private readonly where = new Map<number, Machine>()

  constructor(trace: Trace) {
    this.trace = trace
  }

  take(i: RecordIndex): void {
    const record = this.trace.read(i, JOB_RECORDS)
    if (record.type === 'crash') this.lose(record.entity)
    else if (record.type === 'hostNews') this.believe(record)
    else if (record.type === 'placementCounted') this.countPlacement(record)
    else if (record.type === 'jobDispatched') this.dequeue(record.job)
    else this.change(this.machineOf(record.entity), record)
  }

  private machineOf(process: EntityId): Machine {
    const host = this.trace.within(process, EntityType.host)
    let machine = this.machines.get(host)
    if (!machine) {
      machine = { process, ...EMPTY, estimate: null, waiting: [], programs: [] }
      this.machines.set(host, machine)
    }
    return machine
  }

  private change(machine: Machine, record: JobRecord): void {
    const { type, entity: process } = record
    if (type === 'processorFree') Object.assign(machine, { process, idle: true })
    else if (type === 'jobStarted')
      Object.assign(machine, { process, running: record.job, idle: false })
    else if (type === 'jobFinished') machine.running = null
    else if (type === 'textLoaded') machine.programs.push(record.program)
    else if (type === 'textDropped')
      machine.programs = machine.programs.filter((program) => program !== record.program)
    else if (type === 'change:freeKB') machine.freeKB = record.after
    else if (type === 'jobQueued') {
      machine.waiting.push(record.job)
      this.where.set(record.job, machine)
    }
  }

  private dequeue(job: number): void {
    const queue = this.where.get(job)
    if (queue) queue.waiting = queue.waiting.filter((each) => each !== job)
  }

  private countPlacement({ manager, load }: RecordOf<'placementCounted'>): void {
    const machine = this.machineOf(manager)
    if (machine.estimate) machine.estimate = { ...machine.estimate, load }
  }

  private believe({ manager, load, time, entity }: RecordOf<'hostNews'>): void {
    this.machineOf(manager).estimate = { load: load < 0 ? null : load, since: time, server: entity }
  }

  /** A crash erases jobs, memory and the load table. */
  private lose(host: EntityId): void {
    const lost = this.machines.get(host)
    if (lost) Object.assign(lost, { ...EMPTY, waiting: [], programs: [] })
    for (const machine of this.machines.values()) {
      const { estimate } = machine
      if (estimate && this.trace.within(estimate.server, EntityType.host) === host)
        machine.estimate = null
    }
  }
}
const EMPTY = { running: null, idle: false, freeKB: null } as const

export function loadNow({ running, waiting }: QueueNow): number {
  return waiting.length + (running === null ? 0 : 1)
}

export function isStale(queue: QueueNow): boolean {
  return queue.estimate !== null && queue.estimate.load !== loadNow(queue)
}

export function ageWords(ns: number): string {
  return `${(ns / 1e9).toFixed(1)} s`
}

export function tableText(queues: readonly QueueNow[], time: number): string | null {
  const told = queues.flatMap(({ estimate }) => (estimate ? [estimate.since] : []))
  if (told.length === 0) return null
  const wrong = queues.filter(isStale).length
  const right =
    wrong === 0
      ? `is right about ${told.length === 1 ? 'the one' : `all ${told.length}`} in it`
      : `is wrong about ${wrong} of ${told.length}`
  return `The run server’s table ${right}; its oldest entry is ${ageWords(time - Math.min(...told))} old.`
}

export function queuesText(queues: readonly QueueNow[]): string {
  const idle = queues.filter((each) => each.idle).length
  const waiting = queues.reduce((sum, each) => sum + each.waiting.length, 0)
  const wait =
    waiting === 0 ? 'no job waits' : waiting === 1 ? 'one job waits' : `${waiting} jobs wait`
  const free =
    idle === 0
      ? 'no processor is idle'
      : idle === 1
        ? 'one processor is idle'
        : `${idle} processors are idle`
  return `${wait.charAt(0).toUpperCase()}${wait.slice(1)}, and ${free}.`
}

export function memorySummary(queues: readonly QueueNow[]): string | null {
  const held = queues.filter(({ freeKB }) => freeKB !== null)
  if (held.length === 0) return null
  const least = held.reduce((one, each) => ((each.freeKB ?? 0) < (one.freeKB ?? 0) ? each : one))
  const cached = queues.reduce((sum, { programs }) => sum + programs.length, 0)
  const there =
    cached === 0
      ? 'No program is'
      : cached === 1
        ? 'One program is'
        : `${grouped(cached)} programs are`
  return `${there} cached. ${least.host} has the least free memory: ${grouped(least.freeKB ?? 0)} KB.`
}
