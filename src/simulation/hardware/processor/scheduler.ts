/**
 * Schedules a host's processors. Kernel work runs on the first one, in arrival order, and is never interrupted. User
 * work runs on any, by priority and then first come, first served, or round robin if there is a time slice.
 */
import type { Simulation } from '../../engine/simulation.ts'
import { Field } from '../../trace/fields.ts'
import type { EntityId } from '../../trace/record.ts'
import { BurstEnd, type Job, KERNEL, Owner, Processor } from './processor.ts'

export interface SchedulerListener {
  dispatched(process: EntityId): void
  preempted(process: EntityId): void
  /** Cost of the context switch at the end of a time slice, ns. */
  switchNs(from: EntityId, to: EntityId): number
}

export interface SchedulerOptions {
  readonly processors: number
  /** Speed relative to the machine that the costs describe. */
  readonly speedup: number
  /** 0 for no time slicing. */
  readonly timeSliceNs: number
}

function nothing(): void {}

export class Scheduler {
  readonly processors: readonly Processor[]
  /** Higher runs first; the default is 0. */
  readonly priorities = new Map<EntityId, number>()
  /** Processes that are bound to one processor. */
  readonly affinities = new Map<EntityId, Processor>()
  /** Whether a process keeps its turn across consecutive jobs, and waits for a turn after waking. */
  enforcesTurns: boolean
  private readonly sim: Simulation
  private readonly host: EntityId
  private readonly options: SchedulerOptions
  private readonly listener: SchedulerListener
  private readonly first: Processor
  /** User work prefers the processors that the kernel does not interrupt. */
  private readonly lastToFirst: readonly Processor[]
  private kernelJobs: Job[] = []
  private ready: Job[] = []
  /** Unfinished work of suspended processes. */
  private readonly held = new Map<EntityId, Job>()
  /** The user job whose completion is being handled. */
  private finishing: { readonly job: Job; readonly processor: Processor } | null = null
  /** Percent of full speed. */
  private speed = 100

  constructor(
    sim: Simulation,
    host: EntityId,
    options: SchedulerOptions,
    listener: SchedulerListener,
  ) {
    this.sim = sim
    this.host = host
    this.options = options
    this.listener = listener
    this.enforcesTurns = options.timeSliceNs > 0
    this.processors = Array.from(
      { length: options.processors },
      (_, i) => new Processor(sim, host, i + 1),
    )
    this.first = this.processors[0] as Processor
    this.lastToFirst = [...this.processors].reverse()
  }

  /** The first processor's entity. */
  get entity(): EntityId {
    return this.first.entity
  }

  /** Kernel work of `nanos` at full speed; `done` is called at its end. */
  kernel<T>(nanos: number, stage: string, done: (argument: T) => void, argument: T): void {
    const job = this.job(KERNEL, nanos, stage, done, argument, false)
    if (!this.first.current && this.kernelJobs.length === 0) return this.start(this.first, job)
    this.kernelJobs.push(job)
    this.interrupt()
  }

  /** Kernel work that nothing waits for. */
  bookkeeping(nanos: number, stage: string): void {
    this.kernelJobs.push(this.job(KERNEL, nanos, stage, nothing, undefined, true))
    this.interrupt()
  }

  /** Kernel work that overtakes queued bookkeeping. */
  urgent<T>(nanos: number, stage: string, done: (argument: T) => void, argument: T): void {
    const at = this.kernelJobs.findIndex(({ isBookkeeping }) => isBookkeeping)
    const job = this.job(KERNEL, nanos, stage, done, argument, false)
    this.kernelJobs.splice(at < 0 ? this.kernelJobs.length : at, 0, job)
    this.interrupt()
  }

  user<T>(
    process: EntityId,
    nanos: number,
    stage: string,
    done: (argument: T) => void,
    argument: T,
  ): void {
    const job = this.job(process, nanos, stage, done, argument, false)
    const { finishing } = this
    if (this.enforcesTurns && finishing?.job.process === process) {
      job.sliceUsed = finishing.job.sliceUsed
      this.enqueue(job, 'front')
      if (!finishing.processor.current) this.dispatch(finishing.processor)
    } else this.enqueue(job, 'back')
    this.reschedule()
  }

  private job(
    process: EntityId,
    remaining: number,
    stage: string,
    done: Job['done'],
    argument: unknown,
    isBookkeeping: boolean,
  ): Job {
    const { cause } = this.sim
    return { process, stage, remaining, sliceUsed: 0, done, argument, cause, isBookkeeping }
  }

  private interrupt(): void {
    const { first } = this
    if (first.current?.process === KERNEL) return
    if (first.current) this.preempt(first, 'front')
    this.dispatch(first)
    this.reschedule()
  }

  private priority({ process }: Job): number {
    return this.priorities.get(process) ?? 0
  }

  /** Inserts at one end of the jobs of equal priority. */
  private enqueue(job: Job, end: 'front' | 'back'): void {
    const own = this.priority(job)
    const ahead = (other: Job): boolean =>
      end === 'front' ? this.priority(other) > own : this.priority(other) >= own
    const at =
      end === 'front'
        ? this.ready.findIndex((other) => !ahead(other))
        : this.ready.findLastIndex(ahead) + 1
    this.ready.splice(at < 0 ? this.ready.length : at, 0, job)
  }

  private nextFor(processor: Processor): Job | undefined {
    if (this.affinities.size === 0) return this.ready[0]
    return this.ready.find(
      ({ process }) => (this.affinities.get(process) ?? processor) === processor,
    )
  }

  /** Fills idle processors, then preempts running jobs that a ready one outranks, the lowest first. */
  private reschedule(): void {
    if (this.ready.length === 0) return
    for (const processor of this.lastToFirst)
      if (!processor.current && this.nextFor(processor)) this.dispatch(processor)
    if (this.priorities.size === 0) return
    let victim: Processor | null = null
    let lowest = Number.POSITIVE_INFINITY
    for (const processor of this.lastToFirst) {
      const { current } = processor
      const next = this.nextFor(processor)
      if (!current || !next || current.process === KERNEL) continue
      if (this.priority(current) >= Math.min(lowest, this.priority(next))) continue
      victim = processor
      lowest = this.priority(current)
    }
    if (!victim) return
    this.preempt(victim, 'front')
    this.reschedule()
  }

  private dispatch(processor: Processor): void {
    if (processor === this.first && this.kernelJobs.length > 0)
      return this.start(processor, this.kernelJobs.shift() as Job)
    const job = this.nextFor(processor)
    if (!job) return processor.become(Owner.idle)
    this.ready.splice(this.ready.indexOf(job), 1)
    this.start(processor, job)
  }

  /** Restores the cause: what the caller does next is not an effect of this job. */
  private start(processor: Processor, job: Job): void {
    const { sim } = this
    const { cause } = sim
    sim.cause = job.cause
    processor.open(job)
    if (job.process !== KERNEL) this.listener.dispatched(job.process)
    this.setTimer(processor, job)
    sim.cause = cause
  }

  private setTimer(processor: Processor, job: Job): void {
    const { speedup, timeSliceNs } = this.options
    const needs = Math.round((job.remaining * 100) / (this.speed * speedup))
    const left = timeSliceNs > 0 && job.process !== KERNEL ? timeSliceNs - job.sliceUsed : needs
    processor.timer = this.sim.after(
      Math.min(needs, left),
      left < needs ? this.endSlice : this.finish,
      processor,
    )
  }

  private readonly finish = (processor: Processor): void => {
    const job = processor.close(BurstEnd.finished)
    if (job.process !== KERNEL) {
      job.sliceUsed += this.sim.now - processor.chargedAt
      this.finishing = { job, processor }
    }
    job.done(job.argument as never)
    this.finishing = null
    if (!processor.current) this.dispatch(processor)
  }

  private readonly endSlice = (processor: Processor): void => {
    const job = this.charge(processor)
    job.sliceUsed = 0
    const next = this.nextFor(processor)
    if (!next || this.priority(next) < this.priority(job)) return this.setTimer(processor, job)
    this.preempt(processor, 'back')
    const nanos = this.listener.switchNs(job.process, next.process)
    this.start(processor, this.job(KERNEL, nanos, 'switch', nothing, undefined, false))
    this.reschedule()
  }

  /** Counts the running job's progress up to now. */
  private charge(processor: Processor): Job {
    const job = processor.current as Job
    const elapsed = this.sim.now - processor.chargedAt
    const worked = Math.round((elapsed * this.speed * this.options.speedup) / 100)
    job.remaining = Math.max(0, job.remaining - worked)
    job.sliceUsed += elapsed
    processor.chargedAt = this.sim.now
    return job
  }

  private stop(processor: Processor, how: number): Job {
    this.sim.cancel(processor.timer)
    this.charge(processor)
    return processor.close(how)
  }

  private preempt(processor: Processor, end: 'front' | 'back'): void {
    const job = this.stop(processor, BurstEnd.preempted)
    this.enqueue(job, end)
    this.listener.preempted(job.process)
  }

  private running(process: EntityId): Processor | undefined {
    return this.processors.find(({ current }) => current?.process === process)
  }

  /** Sets a process's work aside until `release`. */
  hold(process: EntityId): void {
    const processor = this.running(process)
    if (processor) this.preempt(processor, 'front')
    const job = this.ready.find((waiting) => waiting.process === process)
    if (!job) return
    this.held.set(process, job)
    this.ready.splice(this.ready.indexOf(job), 1)
    if (processor) this.dispatch(processor)
  }

  /** Remaining work of a held process, ns at full speed. */
  left(process: EntityId): number {
    return this.held.get(process)?.remaining ?? 0
  }

  release(process: EntityId): void {
    const job = this.held.get(process)
    if (!job) return
    this.held.delete(process)
    this.enqueue(job, 'back')
    this.reschedule()
  }

  /** Discards a process's work. */
  drop(process: EntityId): void {
    this.held.delete(process)
    this.ready = this.ready.filter((job) => job.process !== process)
    const processor = this.running(process)
    if (!processor) return
    this.stop(processor, BurstEnd.aborted)
    this.dispatch(processor)
  }

  /** The process has ended. */
  forget(process: EntityId): void {
    this.priorities.delete(process)
    this.affinities.delete(process)
    this.drop(process)
  }

  setSpeed(percent: number): void {
    const stopped = this.processors
      .filter(({ current }) => current)
      .map((processor) => ({ processor, job: this.stop(processor, BurstEnd.preempted) }))
    this.sim.change(this.host, Field.speed, this.speed, percent)
    this.speed = percent
    for (const { processor, job } of stopped) this.start(processor, job)
  }

  powerOff(): void {
    for (const processor of this.processors) {
      if (processor.current) this.stop(processor, BurstEnd.aborted)
      processor.become(Owner.off)
    }
    this.kernelJobs = []
    this.ready = []
    this.held.clear()
  }

  powerOn(): void {
    for (const processor of this.processors) processor.become(Owner.idle)
  }
}
