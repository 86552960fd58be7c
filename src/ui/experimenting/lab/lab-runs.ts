/** Runs lab requests in a worker pool and caches the results. */

import {
  distinct,
  keyOf,
  type RunRequest,
  type RunResults,
} from '../../../many-runs/lab/run-request.ts'
import type { RunResult } from '../../../many-runs/lab/run-result.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { runAll } from '../../../worker/client-pool.ts'

export interface LabProgress {
  readonly results: RunResults
  /** Progress of the current batch; `all` is 0 when idle. */
  readonly done: number
  readonly all: number
}

/** Limits redraws while results stream in. */
const THROTTLE_MS = 120

export class LabRuns {
  private results = new Map<string, RunResult>()
  private now: LabProgress = { results: new Map(), done: 0, all: 0 }
  private readonly listeners = new Set<() => void>()
  private abort: (() => void) | null = null
  private timer: ReturnType<typeof setTimeout> | undefined
  private done = 0
  private all = 0

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener)
    return () => this.listeners.delete(listener)
  }
  readonly snapshot = (): LabProgress => this.now

  /** Runs the uncached requests, cancelling any batch in progress. After `limitMs` it stops, and keeps what it has. */
  start(
    requests: readonly RunRequest[],
    documents: readonly ScenarioDocument[],
    limitMs?: number,
  ): void {
    this.cancel()
    const jobs = distinct(requests).flatMap((request) => {
      const document = documents.find(({ id }) => id === request.scenario)
      return document && !this.results.has(keyOf(request)) ? [{ request, document }] : []
    })
    if (jobs.length === 0) return
    this.done = 0
    this.all = jobs.length
    this.notify()
    const limit = limitMs && setTimeout(() => this.cancel(), limitMs)
    this.abort = runAll(jobs, {
      answered: (key, result) => {
        this.results.set(key, result)
        this.done++
        this.timer ??= setTimeout(() => this.notify(), THROTTLE_MS)
      },
      ended: () => {
        clearTimeout(limit)
        this.abort = null
        this.all = 0
        this.notify()
      },
    })
  }

  cancel(): void {
    this.abort?.()
  }

  private notify(): void {
    clearTimeout(this.timer)
    this.timer = undefined
    this.now = { results: new Map(this.results), done: this.done, all: this.all }
    for (const listener of this.listeners) listener()
  }
}

export const labRuns = new LabRuns()
