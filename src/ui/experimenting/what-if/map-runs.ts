/** Fills the map on screen from the workers, and keeps each map's results for when the user returns to it. */

import type { StoreApi } from 'zustand/vanilla'
import { cached } from '../../../base/cached.ts'
import { LruCache } from '../../../base/lru-cache.ts'
import type { MapProgress } from '../../../many-runs/what-if/results/window-list.ts'
import type { MapJob } from '../../../many-runs/what-if/results/windows.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { LIMITS } from '../../../scenario/document/limits.ts'
import { runKey } from '../../../scenario/document/story/pictures.ts'
import { mapWorkerFor } from '../../../worker/client-lesson.ts'
import { poolSize, runMap } from '../../../worker/client-pool.ts'
import { preloadWorker } from '../../../worker/start.ts'
import type { Store } from '../../store/app-state.ts'

/** Limits redraws while outcomes arrive. */
const THROTTLE_MS = 120
const KEPT_MAX = 12

function keyOfJob({ document, inputs, kind, baseline, showsCode, untilNs }: MapJob): string {
  return [
    kind,
    showsCode,
    untilNs,
    runKey(document, inputs),
    baseline && runKey(document, baseline),
  ].join()
}

/** Each worker keeps its own runs, and they all share the tab's memory. */
const workersFor = (records: number): number =>
  Math.max(1, Math.min(poolSize(), Math.floor(LIMITS.records / records)))

export class MapRuns {
  readonly job: MapJob
  private progress: MapProgress = {
    points: null,
    outcomes: new Map(),
    expected: null,
    failure: null,
  }
  /** The store that shows this map now. */
  private store: StoreApi<Store> | null = null
  /** Whether a request has ended while the map was shown. One that leaving has cancelled goes on when the user returns. */
  private isSettled = false
  private abort: (() => void) | null = null

  constructor(job: MapJob) {
    this.job = job
  }

  /** Returns a function that hides the map again, and cancels its runs. */
  showIn(store: StoreApi<Store>, fromNs: number | null): () => void {
    this.store = store
    if (this.isSettled) this.publish({})
    else this.request(fromNs)
    return () => {
      this.store = null
      this.cancel()
      store.setState({ faultMap: null })
    }
  }

  /** Tries further faults; see `MapRequest` for `fromNs`. */
  request(fromNs: number | null): void {
    this.cancel()
    const outcomes = new Map(this.progress.outcomes)
    const tried = [...outcomes.keys()]
    let timer: ReturnType<typeof setTimeout> | undefined
    const publish = (change: Partial<MapProgress> = {}): void => {
      clearTimeout(timer)
      timer = undefined
      this.publish({ outcomes: new Map(outcomes), ...change })
    }
    publish({ expected: tried.length, failure: null })
    this.abort = runMap(
      { job: this.job, fromNs, tried },
      {
        found: (points, wanted) => publish({ points, expected: tried.length + wanted }),
        tried: (index, outcome) => {
          outcomes.set(index, outcome)
          timer ??= setTimeout(publish, THROTTLE_MS)
        },
        failed: (failure) => publish({ failure }),
        ended: () => {
          this.abort = null
          this.isSettled = this.store !== null
          publish({ expected: null })
        },
      },
      workersFor(this.store?.getState().run?.trace.length ?? 0),
    )
  }

  cancel(): void {
    this.abort?.()
  }

  private publish(change: Partial<MapProgress>): void {
    this.progress = { ...this.progress, ...change }
    this.store?.setState({ faultMap: this.progress })
  }
}

/** Starts the workers while the pointer is on its way to the click. */
export const prepareMap = (document: ScenarioDocument): void =>
  void preloadWorker(mapWorkerFor(document), poolSize())

const mapsOf = cached((_: ScenarioDocument) => new LruCache<string, MapRuns>(KEPT_MAX))

export function mapRunsOf(job: MapJob): MapRuns {
  const maps = mapsOf(job.document)
  const key = keyOfJob(job)
  const runs = maps.get(key) ?? new MapRuns(job)
  maps.set(key, runs)
  return runs
}
