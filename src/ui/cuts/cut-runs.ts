/** Runs crash points in a worker pool and caches the outcomes, so that opening one run keeps the rest. */

import { changedSwitches } from '../../document/switches.ts'
import type { CutOutcome, Enumeration } from '../../lab/cuts.ts'
import { LruCache } from '../../trace/lru-cache.ts'
import { type CutsJob, runCuts } from '../../worker/client-pool.ts'

export interface CutProgress {
  readonly found: Enumeration | null
  readonly outcomes: readonly CutOutcome[]
  readonly running: boolean
  /** The error message, if enumeration failed. */
  readonly sentence: string | null
}

const NOTHING: CutProgress = { found: null, outcomes: [], running: false, sentence: null }
/** Limits redraws while outcomes stream in. */
const THROTTLE_MS = 120
const KEPT_MAX = 12

export function cutsKey({ document, tuple }: CutsJob): string {
  const { seed, interventions } = tuple
  const switches = Object.entries(changedSwitches(document, tuple.switches)).sort()
  return JSON.stringify([document.id, switches, seed, interventions])
}

class CutRuns {
  private readonly kept = new LruCache<string, CutProgress>(KEPT_MAX)
  private readonly listeners = new Set<() => void>()
  private abort: (() => void) | null = null
  private timer: ReturnType<typeof setTimeout> | undefined

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener)
    return () => this.listeners.delete(listener)
  }
  of(key: string): CutProgress {
    return this.kept.get(key) ?? NOTHING
  }

  /** Runs all crash points, cancelling any job in progress. */
  start(job: CutsJob): void {
    this.cancel()
    const key = cutsKey(job)
    let found: Enumeration | null = null
    let sentence: string | null = null
    const outcomes: CutOutcome[] = []
    const notify = (running: boolean): void => {
      clearTimeout(this.timer)
      this.timer = undefined
      this.keep(key, { found, outcomes: [...outcomes], running, sentence })
    }
    const soon = (): void => {
      this.timer ??= setTimeout(() => notify(true), THROTTLE_MS)
    }
    notify(true)
    this.abort = runCuts(job, {
      enumerated: (its) => {
        found = its
        soon()
      },
      cut: (some) => {
        outcomes.push(...some)
        soon()
      },
      failed: (why) => {
        sentence = why
      },
      ended: () => {
        this.abort = null
        notify(false)
      },
    })
  }

  cancel(): void {
    this.abort?.()
  }

  private keep(key: string, progress: CutProgress): void {
    this.kept.set(key, progress)
    for (const listener of this.listeners) listener()
  }
}

export const cutRuns = new CutRuns()
