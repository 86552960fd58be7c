/** An incremental index of a make's graph and job states. */

import { cached } from '../../../base/cached.ts'
import { Growing } from '../../../base/growing.ts'
import { kindNumber, type RecordName } from '../../../simulation/trace/named-record.ts'
import { type EntityId, NONE, type RecordIndex } from '../../../simulation/trace/record.ts'
import type { Trace } from '../../../simulation/trace/trace.ts'

export interface MadeFile {
  readonly number: number
  name: string
  /** Prerequisites. */
  readonly needs: number[]
  /** How long its recipe takes, ms; null where no job makes it. */
  ms: number | null
}

const STEPS = ['stale', 'ready', 'given', 'opened', 'done', 'failed', 'lost'] as const
type JobStep = (typeof STEPS)[number]

/** The last record of each step that a job has taken, -1 where there is none, and how often it was lost. */
export type StepsTaken = Record<JobStep, RecordIndex> & { losses: number }

const STEP_RECORDS = {
  jobStale: 'stale',
  jobReady: 'ready',
  jobGiven: 'given',
  jobOpen: 'opened',
  jobDone: 'done',
  jobFailed: 'failed',
  jobLost: 'lost',
  jobReturned: 'lost',
} as const satisfies Partial<Record<RecordName, JobStep>>
const KINDS = [
  ...(Object.keys(STEP_RECORDS) as (keyof typeof STEP_RECORDS)[]),
  ...(['makeBegun', 'makeEnded', 'fileNamed', 'fileNeeds', 'jobKnown', 'jobPlaced'] as const),
]
const KIND_NUMBERS: ReadonlySet<number> = new Set(KINDS.map((name) => kindNumber(name)))

const NOT_TAKEN: StepsTaken = {
  stale: -1,
  ready: -1,
  given: -1,
  opened: -1,
  done: -1,
  failed: -1,
  lost: -1,
  losses: 0,
}

export class MakeIndex {
  readonly files: MadeFile[] = []
  /** Of all jobs, in order: the record, the step by its place in `STEPS`, and the job’s step before it. */
  private readonly records = new Growing()
  private readonly steps = new Growing()
  private readonly stepsBefore = new Growing()
  /** By file, its last step. */
  private readonly lastSteps = new Growing()
  /** The record that says that all is made; NONE until then. */
  ended: RecordIndex = NONE
  begun: RecordIndex = NONE
  /** Records looked at so far. */
  private seen = 0
  /** File names by master; workers, and hosts that were sent a job, share their master's list. */
  private readonly names = new Map<EntityId, string[]>()
  /** With several makes, the graph is that of the first. */
  private first: string[] | undefined
  private readonly trace: Trace

  constructor(trace: Trace) {
    this.trace = trace
  }

  update(): this {
    for (; this.seen < this.trace.length; this.seen++) this.take(this.seen)
    return this
  }

  file(number: number): MadeFile {
    const known = this.files[number]
    if (known) return known
    const fresh: MadeFile = { number, name: `file ${number}`, needs: [], ms: null }
    this.files[number] = fresh
    return fresh
  }

  /** A job's transitions within `prefix`, since it last became stale. */
  taken(file: number, prefix: number): StepsTaken {
    const its: StepsTaken = { ...NOT_TAKEN }
    let at = this.lastSteps.at(file) ?? NONE
    for (; at !== NONE; at = this.stepsBefore.at(at) ?? NONE) {
      const record = this.records.at(at) as RecordIndex
      if (record >= prefix) continue
      const step = STEPS[this.steps.at(at) as number] as JobStep
      if (its[step] < 0) its[step] = record
      if (step === 'lost') its.losses++
      if (step === 'stale') break
    }
    return its
  }

  namesFor(entity: EntityId): string[] | undefined {
    for (let at = entity; at !== NONE; at = this.trace.parentOf(at))
      if (this.names.has(at)) return this.names.get(at)
    return this.first
  }

  private take(i: RecordIndex): void {
    const { trace } = this
    if (!KIND_NUMBERS.has(trace.kind(i))) return
    const record = trace.read(i, KINDS)
    const { type, entity } = record
    if (type === 'fileNamed' && !this.names.has(entity)) this.names.set(entity, [])
    const names = this.namesFor(entity)
    if (names && type === 'fileNamed') names[record.file] = record.label
    if (names && type === 'jobGiven') this.names.set(record.worker, names)
    if (names && type === 'jobPlaced') this.names.set(trace.parentOf(record.manager), names)
    this.first ??= names
    if (names !== this.first) return
    if (type === 'makeBegun') this.begun = i
    else if (type === 'makeEnded') this.ended = i
    else if (type === 'fileNamed') this.file(record.file).name = record.label
    else if (type === 'fileNeeds') this.file(record.file).needs.push(record.prerequisite)
    else if (type === 'jobKnown') this.file(record.file).ms = record.durationMs
    else if (type !== 'jobPlaced') this.add(STEP_RECORDS[type], i, record.file)
  }

  private add(step: JobStep, record: RecordIndex, file: number): void {
    this.file(file)
    if (file >= this.lastSteps.length) this.lastSteps.extend(file + 1, NONE)
    this.stepsBefore.push(this.lastSteps.at(file) ?? NONE)
    this.lastSteps.set(file, this.steps.length)
    this.records.push(record)
    this.steps.push(STEPS.indexOf(step))
  }
}

const known = cached((trace: Trace) => new MakeIndex(trace))

export function makeIndex(trace: Trace): MakeIndex {
  return known(trace).update()
}

/** `main.o`, as the master calls it. */
export function madeName(trace: Trace, entity: EntityId, file: number): string {
  return makeIndex(trace).namesFor(entity)?.[file] ?? `file ${file}`
}
