/** The master's schedule: waiting, ready, assigned and finished jobs. */

import { countWhile } from '../../../base/search.ts'
import type { MakeGraph } from '../makefile/graph.ts'

/** Makefile order, or critical path first. */
export const JOB_ORDERS = ['as-given', 'longest-first'] as const
export type JobOrder = (typeof JOB_ORDERS)[number]

export interface BoardSettings {
  readonly order: JobOrder
  /** Default recipe time. */
  readonly usualMs: number
  /** When a job leaves the ready list. */
  readonly leaves: 'when-given' | 'when-done'
}

/** The number distinguishes repeated assignments of one job. */
export interface Out<Worker> {
  readonly file: number
  readonly worker: Worker
  readonly assignment: number
}

export class Board<Worker> {
  readonly graph: MakeGraph
  private readonly settings: BoardSettings
  /** By file: prerequisites that are not finished. */
  private readonly missing: number[]
  private readonly users: readonly number[][]
  private readonly rank: readonly number[]
  /** The next job is last. */
  private readonly ready: number[] = []
  private readonly out = new Map<number, Out<Worker>>()
  private assignments = 0
  private readonly finished = new Set<number>()
  private readonly due: ReadonlySet<number>
  private jobsDone = 0
  private anyFailed = false

  /** `due`: the targets to build; all others are up to date. */
  constructor(graph: MakeGraph, settings: BoardSettings, due: Iterable<number> = graph.order) {
    this.graph = graph
    this.settings = settings
    this.due = new Set(graph.order.filter(among(due)))
    this.missing = graph.files.map(({ needs }) => needs.length)
    const users: number[][] = graph.files.map(() => [])
    graph.files.forEach(({ needs }, file) => {
      for (const each of needs) users[each]?.push(file)
    })
    this.users = users
    this.rank = this.ranks()
  }

  ms(file: number): number {
    return this.graph.files[file]?.ms ?? this.settings.usualMs
  }

  get done(): number {
    return this.jobsDone
  }
  get isOver(): boolean {
    return this.jobsDone === this.due.size
  }
  get left(): number {
    return this.due.size - this.jobsDone
  }
  get anyReady(): boolean {
    return this.ready.length > 0 && !this.anyFailed
  }
  get hasFailed(): boolean {
    return this.anyFailed
  }
  /** Failed, with no job still running. */
  get isStopped(): boolean {
    return this.anyFailed && this.out.size === 0
  }

  /** Returns the jobs that are ready initially. */
  begin(): number[] {
    const begun: number[] = []
    this.graph.files.forEach(({ needs }, file) => {
      if (needs.length === 0) begun.push(...this.reached(file))
    })
    return begun
  }

  /** Undefined if no job is ready. */
  give(to: Worker): number | undefined {
    const file = this.ready[this.ready.length - 1]
    if (file === undefined || this.anyFailed) return undefined
    if (this.settings.leaves === 'when-given') this.ready.pop()
    this.out.set(file, { file, worker: to, assignment: ++this.assignments })
    return file
  }

  /** Returns the newly ready jobs, or null if the worker no longer holds this one. */
  end(file: number, by: Worker): number[] | null {
    if (this.out.get(file)?.worker !== by) return null
    this.out.delete(file)
    const at = this.ready.indexOf(file)
    if (at >= 0) this.ready.splice(at, 1)
    this.jobsDone++
    return this.complete(file)
  }

  abandon(): void {
    this.anyFailed = true
  }

  /** False if the worker no longer holds the job. */
  fail(file: number, by: Worker): boolean {
    if (this.out.get(file)?.worker !== by) return false
    this.out.delete(file)
    this.anyFailed = true
    return true
  }

  /** Requeues a job. False if this assignment is outdated. */
  lose(file: number, by: Worker, assignment?: number): boolean {
    const its = this.out.get(file)
    if (its?.worker !== by || (assignment ?? its.assignment) !== its.assignment) return false
    this.out.delete(file)
    if (!this.ready.includes(file)) this.enter(file)
    return true
  }

  heldBy(test: (worker: Worker) => boolean): readonly Out<Worker>[] {
    const held: Out<Worker>[] = []
    for (const each of this.out.values()) if (test(each.worker)) held.push(each)
    return held
  }

  /** The assigned job with the next higher file number. */
  nextOut(after: number): Out<Worker> | null {
    let next: Out<Worker> | null = null
    for (const each of this.out.values())
      if (each.file > after && (next === null || each.file < next.file)) next = each
    return next
  }

  private reached(file: number): number[] {
    if (!this.due.has(file)) return this.complete(file)
    this.enter(file)
    return [file]
  }

  /** Releases dependants, looking through phony targets. */
  private complete(first: number): number[] {
    const begun: number[] = []
    const open = [first]
    for (let file = open.pop(); file !== undefined; file = open.pop()) {
      if (this.finished.has(file)) continue
      this.finished.add(file)
      for (const user of this.users[file] ?? []) {
        const left = (this.missing[user] as number) - 1
        this.missing[user] = left
        if (left > 0) continue
        if (!this.due.has(user)) open.push(user)
        else {
          this.enter(user)
          begun.push(user)
        }
      }
    }
    return begun
  }

  private enter(file: number): void {
    const rank = this.rank[file] as number
    const place = countWhile(this.ready, (other) => (this.rank[other] as number) > rank)
    this.ready.splice(place, 0, file)
  }

  /** A smaller rank comes first. */
  private ranks(): readonly number[] {
    const rank = this.graph.files.map(() => 0)
    const { order } = this.graph
    order.forEach((file, i) => {
      rank[file] = i
    })
    if (this.settings.order === 'as-given') return rank
    const way = this.graph.files.map(() => 0)
    // Reverse topological order visits dependants first.
    for (let file = this.graph.files.length - 1; file >= 0; file--) {
      const after = (this.users[file] ?? []).reduce(
        (longest, user) => Math.max(longest, way[user] as number),
        0,
      )
      way[file] = after + (this.graph.files[file]?.kind === 'job' ? this.ms(file) : 0)
    }
    const sorted = [...order].sort(
      (one, two) => (way[two] as number) - (way[one] as number) || one - two,
    )
    sorted.forEach((file, i) => {
      rank[file] = i
    })
    return rank
  }
}

function among(files: Iterable<number>): (file: number) => boolean {
  const all = new Set(files)
  return (file) => all.has(file)
}
