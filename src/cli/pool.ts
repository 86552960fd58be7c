/** Runs the jobs of `sim check` and `sim mark` on several cores. A job's result does not depend on its thread. */
import { availableParallelism, freemem, totalmem } from 'node:os'
import { setImmediate } from 'node:timers/promises'
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads'
import { BadInput } from '../simulation/engine/assert.ts'
import { wholeNumber } from './arguments.ts'
import { JOBS } from './jobs.ts'

type Jobs = typeof JOBS
interface Job {
  readonly name: keyof Jobs
  readonly input: unknown
}
type Reply = { readonly result: unknown } | { readonly problem: string }
type Slot = (job: Job) => Promise<Reply>

const WORKERS_MAX = 64
/** What a thread may need for an exercise's longest workload. */
const THREAD_BYTES = 300_000_000
/** A command that is done by then would only be slowed by starting threads. */
const ALONE_MS = 150

function perform({ name, input }: Job): Reply {
  try {
    return { result: JOBS[name](input as never) }
  } catch (error) {
    return { problem: error instanceof Error ? error.message : 'The run failed.' }
  }
}

if (!isMainThread && workerData === 'pool')
  parentPort?.on('message', (job: Job) => parentPort?.postMessage(perform(job)))

/** A container may report all its host's cores. One share of the memory is the main thread's. */
export const workersFor = (cores: number, bytes: number): number =>
  Math.max(1, Math.min(cores, Math.floor(bytes / THREAD_BYTES) - 1, WORKERS_MAX))

function availableBytes(): number {
  // macOS does not count its caches as free.
  const free = process.platform === 'darwin' ? totalmem() : freemem()
  return Math.min(free, process.constrainedMemory() || free)
}

/** The value of `--workers`. */
export function workersOf(given: string | undefined): number {
  if (given === undefined) return workersFor(availableParallelism(), availableBytes())
  const workers = wholeNumber('--workers', given)
  if (workers < 1 || workers > WORKERS_MAX)
    throw new BadInput(`--workers takes 1 to ${WORKERS_MAX}.`)
  return workers
}

export class Pool {
  readonly size: number
  private readonly failure = new AbortController()
  private readonly hasLongJobs: boolean
  private readonly workers: Worker[] = []
  private readonly free: Slot[] = []
  private readonly waiting: ((slot: Slot) => void)[] = []
  private aloneMs = 0
  private isClosed = false

  /** The main thread is one of the `size` threads, unless long jobs would keep it from handing out the others. */
  constructor(size: number, { hasLongJobs = false } = {}) {
    // A thread can load only the bundled command, not its TypeScript source.
    this.size = import.meta.url.endsWith('.ts') ? 1 : size
    this.hasLongJobs = hasLongJobs
    this.free.push(this.here)
  }

  /** Aborted if a thread dies, which must not pass for the result of a job. */
  get signal(): AbortSignal {
    return this.failure.signal
  }

  /** A job whose signal is aborted before its turn comes is rejected. */
  async run<Name extends keyof Jobs>(
    name: Name,
    input: Parameters<Jobs[Name]>[0],
    signal?: AbortSignal,
  ): Promise<ReturnType<Jobs[Name]>> {
    const slot = this.free.shift() ?? (await new Promise<Slot>((take) => this.waiting.push(take)))
    const reply = signal?.aborted ? { problem: 'Cancelled.' } : await slot({ name, input })
    if (slot !== this.here || !this.hasLongJobs || this.workers.length === 0) this.release(slot)
    if ('problem' in reply) throw new Error(reply.problem)
    return reply.result as ReturnType<Jobs[Name]>
  }

  /** Jobs that have not finished never will. */
  close(): void {
    this.isClosed = true
    for (const worker of this.workers) void worker.terminate()
  }

  private readonly here: Slot = async (job) => {
    // The other threads' replies come first.
    await setImmediate()
    if (this.isClosed) return new Promise(() => {})
    const start = performance.now()
    const reply = perform(job)
    this.aloneMs += performance.now() - start
    if (this.aloneMs > ALONE_MS && this.size > 1 && this.workers.length === 0)
      for (let i = this.hasLongJobs ? 0 : 1; i < this.size; i++) this.startWorker()
    return reply
  }

  private release(slot: Slot): void {
    const take = this.waiting.shift()
    if (take) take(slot)
    else this.free.push(slot)
  }

  private startWorker(): void {
    const worker = new Worker(new URL(import.meta.url), { workerData: 'pool' })
    this.workers.push(worker)
    const replies: ((reply: Reply) => void)[] = []
    let problem: string | null = null
    worker.on('message', (reply: Reply) => replies.shift()?.(reply))
    worker.on('error', ({ message }: Error) => {
      problem = `A worker thread has failed: ${message}`
      this.failure.abort(new Error(problem))
      for (const reply of replies.splice(0)) reply({ problem })
    })
    const slot: Slot = (job) =>
      new Promise((resolve) => {
        if (problem !== null) return resolve({ problem })
        replies.push(resolve)
        worker.postMessage(job)
      })
    // Jobs in reserve keep the thread busy while the main thread is at work.
    for (let i = this.hasLongJobs ? 1 : 3; i > 0; i--) this.release(slot)
  }
}
