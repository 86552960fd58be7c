/** A processor's memory. Jobs share program text, which stays cached until evicted. */

import { LruCache } from '../../../base/lru-cache.ts'
import { type Arguments, arg, Emit, type Step } from '../../../simulation/kernel/api.ts'
import { programOf } from '../records.ts'
import { memoryText } from './run-server/load-report.ts'

export interface MemorySize {
  readonly sizeKB: number
  /** Excludes the text. */
  readonly jobKB: number
  readonly textKB: number
  /** Admission control. */
  readonly looks: boolean
}

interface Text {
  /** Jobs in memory that need it. */
  users: number
  loaded: boolean
}

export class ProcessorMemory {
  readonly size: MemorySize
  private jobs = 0
  private readonly texts = new LruCache<number, Text>()

  constructor(size: MemorySize) {
    this.size = size
  }

  /** Evictable text counts as free. */
  freeKB(): number {
    const { sizeKB, jobKB, textKB } = this.size
    const inUse = [...this.texts.values()].filter(({ users }) => users > 0).length
    return sizeKB - this.jobs * jobKB - inUse * textKB
  }

  hasRoom(program: number): boolean {
    const { jobKB, textKB, looks } = this.size
    const isInUse = (this.texts.get(program)?.users ?? 0) > 0
    return !looks || this.freeKB() >= jobKB + (isInUse ? 0 : textKB)
  }

  /** Allocates memory for a job, evicting text as needed. */
  take(program: number): { readonly tookKB: number; readonly dropped: readonly number[] } {
    const { sizeKB, jobKB, textKB, looks } = this.size
    const text = this.texts.get(program)
    const tookKB = jobKB + (text ? 0 : textKB)
    this.jobs++
    if (textKB > 0)
      this.texts.set(program, { users: (text?.users ?? 0) + 1, loaded: text?.loaded ?? false })
    const dropped: number[] = []
    for (const [other, { users }] of this.texts) {
      if (!looks || this.jobs * jobKB + this.texts.size * textKB <= sizeKB) break
      if (users > 0) continue
      this.texts.delete(other)
      dropped.push(other)
    }
    return { tookKB, dropped }
  }

  /** Text to load before the job can start. */
  missingKB(program: number): number {
    const text = this.texts.get(program)
    if (!text || text.loaded) return 0
    text.loaded = true
    return this.size.textKB
  }

  /** The job has ended; its program stays. */
  release(program: number): void {
    this.jobs--
    const text = this.texts.get(program)
    if (text) text.users--
  }

  /** The reply to a poll. */
  told(): string {
    let cached = 0
    for (const [program, { loaded }] of this.texts) if (loaded) cached |= 1 << (program - 1)
    return memoryText({ freeKB: this.freeKB(), textKB: this.size.textKB, cached })
  }
}

export function* takeIn(memory: ProcessorMemory, job: number): Step {
  const before = memory.freeKB()
  const { tookKB, dropped } = memory.take(programOf(job))
  for (const program of dropped) yield* Emit('textDropped', { program, sizeKB: memory.size.textKB })
  yield* Emit('jobInMemory', { job, sizeKB: tookKB })
  yield* Emit('change:freeKB', { before, after: memory.freeKB() })
}

export function* releaseJob(memory: ProcessorMemory, job: number): Step {
  const before = memory.freeKB()
  memory.release(programOf(job))
  yield* Emit('change:freeKB', { before, after: memory.freeKB() })
}

export const MEMORY_ARGS = {
  memoryKB: arg.number('memory of a processor, KB', 4096),
  jobKB: arg.number('memory per job, excluding text, KB', 300),
  textKB: arg.number('size of a program, KB; 0: none is loaded', 0),
  room: arg.oneOf(['looked-for', 'taken'], 'whether admission checks free memory', 'looked-for'),
}

export function memoryArgs(args: Arguments<typeof MEMORY_ARGS>): MemorySize {
  return {
    sizeKB: args.memoryKB,
    jobKB: args.jobKB,
    textKB: args.textKB,
    looks: args.room === 'looked-for',
  }
}
