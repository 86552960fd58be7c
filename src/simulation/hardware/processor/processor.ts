/** One processor: runs one job at a time and records its bursts. The scheduler chooses the jobs. */
import { type EventHandle, NO_EVENT, type Simulation } from '../../engine/simulation.ts'
import { EntityType } from '../../trace/entities.ts'
import { Field } from '../../trace/fields.ts'
import { Kind } from '../../trace/kinds.ts'
import { type EntityId, NONE, type RecordIndex } from '../../trace/record.ts'

/** Used instead of a process for the kernel's own work. */
export const KERNEL: EntityId = -1

export interface Job {
  readonly process: EntityId
  readonly stage: string
  /** The remaining work, ns at full speed. */
  remaining: number
  /** How much of its time slice the process has used, ns. */
  sliceUsed: number
  readonly done: (argument: never) => void
  readonly argument: unknown
  readonly cause: RecordIndex
  /** Nothing waits for it. */
  readonly isBookkeeping: boolean
}

export const Owner = { idle: 0, kernel: 1, user: 2, off: 3 } as const
export const BurstEnd = { finished: 0, preempted: 1, aborted: 2 } as const

export class Processor {
  readonly entity: EntityId
  current: Job | null = null
  /** The end of the job or of its time slice. */
  timer: EventHandle = NO_EVENT
  /** Up to when the job's progress has been counted. */
  chargedAt = 0
  private readonly sim: Simulation
  private burst: RecordIndex = NONE
  private owner: number = Owner.idle

  constructor(sim: Simulation, host: EntityId, number: number) {
    this.sim = sim
    this.entity = sim.entity(EntityType.processor, host, 'cpu', number > 1 ? number : 0)
  }

  open(job: Job): void {
    const { sim } = this
    this.current = job
    this.chargedAt = sim.now
    this.become(job.process === KERNEL ? Owner.kernel : Owner.user)
    this.burst = sim.emit(Kind.burstOpen, this.entity, job.process, sim.string(job.stage))
  }

  close(how: number): Job {
    const job = this.current as Job
    this.current = null
    this.sim.emit(Kind.burstClose, this.entity, how, 0, NONE, this.burst)
    return job
  }

  become(owner: number): void {
    if (owner === this.owner) return
    this.sim.change(this.entity, Field.cpuOwner, this.owner, owner)
    this.owner = owner
  }
}
