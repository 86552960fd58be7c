/** Simulates runs before they are requested, while the worker has nothing else to do. */

import { LruCache } from '../base/lru-cache.ts'
import type { ScenarioDocument } from '../scenario/document/document.ts'
import type { RunJob, RunListener, SimulationClient } from './client.ts'

/** This is about a screen of cards. A long run takes several megabytes. */
const KEPT_RUNS = 16

type Report = (listener: RunListener) => unknown

/** Keeps what the worker reports until a listener takes the run over. */
class EarlyRun {
  readonly job: RunJob
  isDone = false
  private readonly reports: Report[] = []
  private listener: RunListener | null = null
  private readonly own: RunListener
  private readonly cancel: () => void

  constructor(client: SimulationClient, job: RunJob, ended: () => void) {
    this.job = job
    this.own = {
      isEarly: true,
      setup: (...args) => this.report((listener) => listener.setup?.(...args)),
      chunk: (chunk) => this.report((listener) => listener.chunk?.(chunk)),
      done: (summary) => {
        this.isDone = true
        this.report((listener) => listener.done(summary))
        ended()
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
  private readonly finished = new LruCache<ScenarioDocument, EarlyRun>(KEPT_RUNS)
  private current: EarlyRun | null = null
  private waiting: RunJob[] = []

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
    const run: EarlyRun = new EarlyRun(this.client, job, () => {
      if (this.current !== run) return
      this.current = null
      if (run.isDone) this.finished.set(job.document, run)
      this.startNext()
    })
    this.current = run
  }

  /** Like the client's `run`, but takes over an early run of the same job. All others are discarded. */
  run(job: RunJob, listener: RunListener): () => void {
    const early = [this.current, ...this.finished.values()].find(
      (run) => run && isSameJob(run.job, job),
    )
    this.current = null
    this.waiting = []
    this.finished.clear()
    return early && this.client.isIdle ? early.handTo(listener) : this.client.run(job, listener)
  }
}

const isSameJob = (
  { document, ...rest }: RunJob,
  { document: other, ...others }: RunJob,
): boolean => document === other && JSON.stringify(rest) === JSON.stringify(others)
