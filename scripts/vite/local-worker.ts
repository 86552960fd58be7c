/** Takes the place of src/worker/start.ts while the pages of text are drawn, and makes the workers' runs in that process. */

import { derivedMetrics } from '../../src/many-runs/search/derive.ts'
import { runScenario } from '../../src/scenario/runner/run.ts'
import { BadInput } from '../../src/simulation/engine/assert.ts'
import type { FromSimulator, ToWorker } from '../../src/worker/messages.ts'

class LocalWorker extends EventTarget {
  private isTerminated = false

  postMessage(message: ToWorker): void {
    if (message.type === 'run') setImmediate(() => this.isTerminated || this.run(message))
  }

  terminate(): void {
    this.isTerminated = true
  }

  private post(data: FromSimulator): void {
    this.dispatchEvent(new MessageEvent('message', { data }))
  }

  private run({
    runId,
    document,
    inputs,
    level,
    derived,
  }: Extract<ToWorker, { type: 'run' }>): void {
    try {
      const summary = runScenario(
        document,
        inputs,
        { level },
        {
          setup: (setup) => this.post({ type: 'setup', runId, setup }),
          chunk: (chunk) => this.post({ type: 'chunk', runId, chunk }),
        },
      )
      const metrics = { ...summary.metrics, ...(derived && derivedMetrics(document, inputs)) }
      this.post({ type: 'done', runId, summary: { ...summary, metrics } })
    } catch (error) {
      if (!(error instanceof BadInput)) throw error
      this.post({ type: 'failed', runId, sentence: error.message, place: error.place })
    }
  }
}

export const startWorker = async (): Promise<LocalWorker> => new LocalWorker()
