/** Simulates runs before they are requested, while the worker has nothing else to do. */

import { LruCache } from '../base/lru-cache.ts'
import type { ScenarioDocument } from '../scenario/document/document.ts'
import type { RunSetup, RunSummary } from '../simulation/trace/setup.ts'
import { Trace } from '../simulation/trace/trace.ts'
import type { RunJob, RunListener, SimulationClient } from './client.ts'

/** This is about a screen of cards. A long run takes several megabytes. */
const KEPT_RUNS = 16

export interface FinishedRun {
  readonly job: RunJob
  readonly setup: RunSetup
  readonly trace: Trace
  readonly summary: RunSummary
}

type Report = (listener: RunListener) => unknown

/** Keeps what the worker reports until a listener takes the run over. */
class EarlyRun {
  readonly job: RunJob
  private readonly reports: Report[] = []
  private listener: RunListener | null = null
  private readonly own: RunListener
  readonly cancel: () => void

  constructor(client: SimulationClient, job: RunJob, ended: (finished?: FinishedRun) => void) {
    this.job = job
    let begun: Pick<FinishedRun, 'setup' | 'trace'> | undefined
    this.own = {
      isEarly: true,
      setup: (setup, past) => {
        begun = { setup, trace: new Trace(past) }
        this.report((listener) => listener.setup?.(setup, past))
      },
      chunk: (chunk) => {
        if (this.own.isEarly) begun?.trace.append(chunk)
        return this.report((listener) => listener.chunk?.(chunk))
      },
      done: (summary) => {
        this.report((listener) => listener.done(summary))
        ended(begun && { job, ...begun, summary })
      },
      failed: (sentence, place) => {
        this.report((listener) => listener.failed(sentence, place))
        ended()
      },
      died: (cause, ns, last) => {
        this.report((listener) => listener.died(cause, ns, last))
        if (last) ended()
      },
    }
    this.cancel = client.run(job, this.own)
  }

  private report<T>(report: (listener: RunListener) => T): T | undefined {
    if (this.listener) return report(this.listener)
    this.reports.push(report)
    return undefined
  }

  /** As from a worker, the listener hears nothing before this call returns. Returns a function that cancels the run. */
  handTo(listener: RunListener): () => void {
    this.own.isEarly = false
    const timer = setTimeout(() => {
      this.listener = listener
      for (const report of this.reports.splice(0)) report(listener)
    })
    return () => {
      clearTimeout(timer)
      this.cancel()
    }
  }
}

export class EarlyRuns {
  private readonly client: SimulationClient
  private readonly finished = new LruCache<ScenarioDocument, FinishedRun>(KEPT_RUNS)
  private current: EarlyRun | null = null
  private waiting: RunJob[] = []
  /** Is told of each run that finishes before it is requested. */
  onFinished: ((run: FinishedRun) => void) | undefined

  constructor(client: SimulationClient) {
    this.client = client
  }

  /** The latest job is simulated first. Each document has at most one early run. */
  expect(job: RunJob): void {
    this.waiting = [job, ...this.waiting].slice(0, KEPT_RUNS)
    this.startNext()
  }

  private startNext(): void {
    if (this.current || !this.client.isIdle) return
    this.waiting = this.waiting.filter(({ document }) => !this.finished.has(document))
    const job = this.waiting.shift()
    if (!job) return
    const run: EarlyRun = new EarlyRun(this.client, job, (finished) => {
      if (this.current !== run) return
      this.current = null
      if (finished) this.keep(finished)
      this.startNext()
    })
    this.current = run
  }

  keep(run: FinishedRun): void {
    this.finished.set(run.job.document, run)
    this.onFinished?.(run)
  }

  /** Returns the finished run of this job, if there is one. All others are then discarded. */
  take(job: RunJob): FinishedRun | undefined {
    const run = this.finished.get(job.document)
    if (!run || !isSameJob(run.job, job) || !this.client.isIdle) return undefined
    this.discard()?.cancel()
    return run
  }

  /** Like the client's `run`, but takes over an early run of the same job. All others are discarded. */
  run(job: RunJob, listener: RunListener): () => void {
    const early = this.discard()
    return early && isSameJob(early.job, job) && this.client.isIdle
      ? early.handTo(listener)
      : this.client.run(job, listener)
  }

  /** Returns the run that was in progress. */
  private discard(): EarlyRun | null {
    const { current } = this
    this.current = null
    this.waiting = []
    this.finished.clear()
    return current
  }
}

const isSameJob = (
  { document, ...rest }: RunJob,
  { document: other, ...others }: RunJob,
): boolean => document === other && JSON.stringify(rest) === JSON.stringify(others)
