/**
 * A pool of workers for sweeps, “What if?” maps, searches and Check. Each runs one task at a time, keeps no trace, and is
 * terminated when no task is left.
 */

import type { FaultPoint } from '../explanation/fault-points.ts'
import { keyOf, type RunRequest, runInputsOf } from '../many-runs/lab/run-request.ts'
import { failedResult, type RunResult, resultOfRun } from '../many-runs/lab/run-result.ts'
import {
  type CheckResult,
  type Counterexample,
  EMPTY_TALLY,
  sumOfTallies,
  type Tally,
} from '../many-runs/search/results/check.ts'
import type { FaultOutcome } from '../many-runs/what-if/results/windows.ts'
import { defaultInputs } from '../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../scenario/document/document.ts'
import type { RunInputs } from '../simulation/trace/run-inputs.ts'
import type { CheckSetup } from '../simulation/trace/setup.ts'
import { mapWorkerFor } from './client-lesson.ts'
import type {
  CheckRequest,
  FromSimulator,
  MapRequest,
  SearchRequest,
  ToWorker,
} from './messages.ts'
import { startWorker, type WorkerName } from './start.ts'

export interface PoolJob {
  readonly request: RunRequest
  readonly document: ScenarioDocument
}
export interface PoolListener {
  answered(key: string, answer: RunResult): void
  /** Called when all jobs have finished or been cancelled. */
  ended(): void
}

const WORKERS_MAX = 4
/** Leaves one core for the page, except on two cores, where the waiting page needs less than that. */
export function poolSize(): number {
  return Math.max(2, Math.min((navigator.hardwareConcurrency || 2) - 1, WORKERS_MAX))
}

/** Runs all jobs, and returns a function that cancels the unfinished ones. */
export function runAll(
  jobs: readonly PoolJob[],
  listener: PoolListener,
  size = poolSize(),
): () => void {
  const tasks = jobs.map(({ request, document }): Task => {
    const inputs = runInputsOf(request, document)
    const answered = (answer: RunResult): void => listener.answered(keyOf(request), answer)
    let checks: readonly CheckSetup[] = []
    return {
      message: {
        type: 'run',
        runId: 1,
        inputs,
        document,
        level: 'nothing',
        checks: request.checks,
      },
      onMessage: (message) => {
        if (message.type === 'setup') checks = message.setup.checks
        else if (message.type === 'done') answered({ ...resultOfRun(message.summary), checks })
        else if (message.type === 'failed') answered(failedResult('refused', message.sentence))
        return message.type === 'done' || message.type === 'failed'
      },
      failed: (sentence) => answered(failedResult('unfinished', sentence)),
    }
  })
  return start(tasks, () => listener.ended(), size)
}

export interface MapListener {
  /** All points, of which this request tries `wanted`. Outcomes from other workers may arrive earlier. */
  found(points: readonly FaultPoint[], wanted: number): void
  tried(index: number, outcome: FaultOutcome): void
  failed(sentence: string): void
  /** Always the last call, also after cancelling. */
  ended(): void
}

/** Tries the faults of a map, one slice for each worker, and returns a function that cancels the rest. */
export function runMap(
  request: Omit<MapRequest, 'slice' | 'slices'>,
  listener: MapListener,
  size = poolSize(),
): () => void {
  const tasks = Array.from({ length: size }, (_, slice): Task => {
    return {
      message: { ...request, slice, slices: size },
      onMessage: (message) => {
        if (message.type === 'map-points') listener.found(message.points, message.wanted)
        else if (message.type === 'map-outcome') listener.tried(message.index, message.outcome)
        else if (message.type === 'map-failed') listener.failed(message.sentence)
        return message.type === 'map-done' || message.type === 'map-failed'
      },
      failed: (sentence) => listener.failed(sentence),
    }
  })
  return start(tasks, () => listener.ended(), size, mapWorkerFor(request.job.document))
}

export interface SearchListener {
  attempted(attempts: number): void
  solved(solution: RunInputs): void
  failed(sentence: string): void
  ended(): void
}

/** Searches for a solution of a challenge until one worker finds it; returns how to cancel. */
export function runSearch(
  job: Pick<SearchRequest, 'document' | 'challenge'>,
  listener: SearchListener,
  size = poolSize(),
): () => void {
  const tasks = Array.from({ length: size }, (_, slice): Task => {
    return {
      message: { type: 'search', ...job, slice, slices: size },
      onMessage: (message) => {
        if (message.type === 'attempted') listener.attempted(message.attempts)
        else if (message.type === 'search-failed') listener.failed(message.sentence)
        else if (message.type === 'search-done' && message.solution) {
          listener.solved(message.solution)
          cancel()
        }
        return message.type === 'search-done' || message.type === 'search-failed'
      },
      failed: (sentence) => listener.failed(sentence),
    }
  })
  const cancel = start(tasks, () => listener.ended(), size)
  return cancel
}

export interface CheckListener {
  /** The first `done` runs have passed, under the kinds of fault in `tried`. */
  progressed(done: number, tried: readonly string[], tally: Tally): void
  found(counterexample: Counterexample): void
  /** A run has exceeded the budget of an exercise. */
  tooSlow(): void
  failed(sentence: string): void
  /** Always the last call, also after cancelling. */
  ended(): void
}

/**
 * Runs Check, and returns how to cancel. A failure is reported only when every earlier run has passed, so the result
 * does not depend on the number or the speed of the workers.
 */
export function runCheck(
  job: Pick<CheckRequest, 'document' | 'inputs' | 'runs' | 'near'>,
  listener: CheckListener,
  size = poolSize(),
): () => void {
  const slices = Array.from({ length: size }, (_, next) => ({
    next,
    tally: EMPTY_TALLY,
    report: null as (() => void) | null,
  }))
  let tried: readonly string[] = []
  const reportProgress = (): void => {
    const last = slices.reduce((one, other) => (other.next < one.next ? other : one))
    const tally = slices.map((each) => each.tally).reduce(sumOfTallies)
    listener.progressed(Math.min(last.next, job.runs), tried, tally)
    if (!last.report) return
    last.report()
    cancel()
  }
  const tasks = slices.map((own, slice): Task => {
    const stop = (next: number, report: () => void): true => {
      Object.assign(own, { next, report })
      reportProgress()
      return true
    }
    return {
      message: { type: 'check', ...job, slice, slices: size },
      onMessage: (message) => {
        if (message.type === 'check-found')
          return stop(Math.max(0, message.found.run - 1), () => listener.found(message.found))
        if (message.type === 'check-failed')
          return stop(message.index, () => listener.failed(message.sentence))
        if (message.type === 'check-too-slow') return stop(message.index, () => listener.tooSlow())
        if (message.type !== 'checked') return false
        own.next = message.next
        own.tally = message.tally
        tried = message.tried
        reportProgress()
        return own.next >= job.runs
      },
      failed: (sentence) => stop(own.next, () => listener.failed(sentence)),
    }
  })
  const cancel = start(tasks, () => listener.ended(), size)
  return cancel
}

/** Check with the document's defaults. It is rejected if the signal is aborted. */
export function checkInWorkers(
  document: ScenarioDocument,
  runs: number,
  signal: AbortSignal | undefined,
  progress: (fraction: number) => void,
): Promise<CheckResult> {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted()
    let result: CheckResult = { ...EMPTY_TALLY, runs: 0, found: null, isTooSlow: false }
    const cancel = runCheck(
      { document, inputs: defaultInputs(document), runs },
      {
        progressed(done, _, tally) {
          result = { ...result, ...tally, runs: done }
          progress(done / runs)
        },
        found: (found) => resolve({ ...result, runs: found.run, found }),
        tooSlow: () => resolve({ ...result, runs: result.runs + 1, isTooSlow: true }),
        failed: (sentence) => reject(new Error(sentence)),
        ended() {
          signal?.removeEventListener('abort', cancel)
          if (result.runs === runs) resolve(result)
          else reject(new Error('Check was cancelled.'))
        },
      },
    )
    signal?.addEventListener('abort', cancel)
  })
}

interface Task {
  readonly message: ToWorker | MapRequest
  /** Returns true for the task's last message. */
  readonly onMessage: (message: FromSimulator) => boolean
  readonly failed: (sentence: string) => void
}

function start(
  tasks: readonly Task[],
  ended: () => void,
  size: number,
  name: WorkerName = 'simulation',
): () => void {
  const pool = new Pool(tasks, ended, name)
  for (let i = Math.min(size, tasks.length); i > 0; i--) pool.addWorker()
  return () => pool.end()
}

class Pool {
  private readonly waiting: Task[]
  private readonly ended: () => void
  private readonly name: WorkerName
  private readonly working = new Set<Worker>()
  private starting = 0
  private isEnded = false

  constructor(tasks: readonly Task[], ended: () => void, name: WorkerName) {
    this.name = name
    this.waiting = [...tasks]
    this.ended = ended
  }

  addWorker(): void {
    this.starting++
    startWorker(this.name).then(
      (worker) => {
        this.starting--
        if (this.isEnded) worker.terminate()
        else this.attach(worker)
      },
      (error: unknown) => {
        this.starting--
        const why = error instanceof Error ? error.message : 'it did not start'
        const sentence = `The simulator could not be started: ${why}.`
        for (const task of this.waiting.splice(0)) this.fail(task, sentence)
        this.endIfIdle()
      },
    )
  }

  end(): void {
    if (this.isEnded) return
    this.isEnded = true
    for (const worker of this.working) worker.terminate()
    this.ended()
  }

  private attach(worker: Worker): void {
    this.working.add(worker)
    let task = this.assignTask(worker)
    worker.addEventListener('message', ({ data }: MessageEvent<FromSimulator>) => {
      if (!this.isEnded && task?.onMessage(data)) task = this.assignTask(worker)
    })
    // If a run crashes its worker, a new worker takes the remaining tasks.
    worker.addEventListener('error', (event) => {
      event.preventDefault()
      if (task) this.fail(task, 'The simulator stopped in this run.')
      worker.terminate()
      this.working.delete(worker)
      this.addWorker()
    })
  }

  /** Posts the next task, or terminates the worker if none is left. */
  private assignTask(worker: Worker): Task | undefined {
    const task = this.waiting.shift()
    if (task) worker.postMessage(task.message)
    else {
      worker.terminate()
      this.working.delete(worker)
      this.endIfIdle()
    }
    return task
  }

  private endIfIdle(): void {
    if (this.working.size === 0 && this.starting === 0) this.end()
  }

  private fail(task: Task, sentence: string): void {
    if (!this.isEnded) task.failed(sentence)
  }
}
