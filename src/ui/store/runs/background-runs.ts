/** Simulates the run that a question is about, if it is not on screen. Only its results are kept. */

import type { StoreApi } from 'zustand/vanilla'
import { isObserved, resultsFor } from '../../../analysis/story/observed.ts'
import type { Prediction } from '../../../scenario/document/document.ts'
import { questionInputs } from '../../../scenario/document/story/pages.ts'
import { SimulationClient } from '../../../worker/client.ts'
import type { RunView, Store } from '../app-state.ts'
import { storyInputs } from '../modes/bookmark.ts'
import { isOfSweep, needsBackgroundRun } from '../story/questions.ts'
import { collect } from './run-view.ts'

export class BackgroundRuns {
  private readonly store: StoreApi<Store>
  private client: SimulationClient | null = null

  constructor(store: StoreApi<Store>) {
    this.store = store
  }

  start(prediction: Prediction): void {
    const { document, backgroundResults } = this.store.getState()
    const inputs = storyInputs(this.store.getState())
    if (
      !inputs ||
      !document ||
      !needsBackgroundRun(document, prediction) ||
      prediction.id in backgroundResults
    )
      return
    const asked = questionInputs(inputs, prediction)
    const until = prediction.untilMs
    const its = until === undefined ? document : { ...document, until: { timeMs: until } }
    const put = (metrics: Store['backgroundResults'][string]): void => {
      if (storyInputs(this.store.getState()) === inputs)
        this.store.setState((state) => ({
          backgroundResults: { ...state.backgroundResults, [prediction.id]: metrics },
        }))
    }
    put(null)
    this.client ??= new SimulationClient()
    if (isObserved(prediction)) {
      const read = (run: RunView): void =>
        put(resultsFor(prediction, run, run.summary?.metrics ?? {}))
      const listener = collect(asked, its, read, () => put('broken-off'))
      this.client.run({ inputs: asked, document: its, level: 'everything' }, listener)
      return
    }
    this.client.run(
      { inputs: asked, document: its, level: 'nothing', derived: isOfSweep(document, prediction) },
      {
        done: (summary) => put(summary.metrics),
        failed: () => put('broken-off'),
        died: (_, __, last) => last && put('broken-off'),
      },
    )
  }
}
