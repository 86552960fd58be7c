/**
 * Simulates the workers' runs in this process. The methods are replaced on the class, because the exports create their own
 * clients. They are no spies, because a spy would keep every listener, and with it the store and all its runs.
 */

import { requireWithinLimit } from '../../scenario/runner/record-limit.ts'
import { runScenario } from '../../scenario/runner/run.ts'
import { BadInput } from '../../simulation/engine/assert.ts'
import { type RunJob, type RunListener, SimulationClient } from '../../worker/client.ts'
import { textWorker } from '../../worker/client-text.ts'
import { answerTo } from '../../worker/text-requests.ts'
import { fileCleanups } from '../harness/file-cleanups.ts'
import { trackImport } from '../harness/pending-imports.ts'
import { cachedDerivedMetrics, pageRecording } from '../library/cached-runs.ts'

/** The latest request of each client. */
const requests = new Map<object, readonly [RunJob, RunListener]>()

const real = Object.getOwnPropertyDescriptors(SimulationClient.prototype)
const fake: Pick<SimulationClient, 'isIdle' | 'run'> = {
  get isIdle() {
    return !requests.has(this)
  },
  run(...request) {
    requests.set(this, request)
    return () => requests.get(this) === request && requests.delete(this)
  },
}

const { send } = textWorker

export function restoreClient(): void {
  textWorker.send = send
  Object.defineProperties(SimulationClient.prototype, real)
  requests.clear()
}

/** It stays installed until the test file ends. */
export function installFakeClient(): void {
  Object.defineProperties(SimulationClient.prototype, Object.getOwnPropertyDescriptors(fake))
  // A page settles only after its imports, and so after these answers too.
  textWorker.send = (request) => trackImport(answerTo(request))
  fileCleanups.add(restoreClient)
}

function serve(job: RunJob, listener: RunListener): void {
  const { document, inputs, level, derived, isLimited } = job
  const { setup, chunks, summary } = pageRecording(document, inputs, level)
  if (isLimited) requireWithinLimit(summary)
  listener.setup?.(setup)
  for (const chunk of chunks) void listener.chunk?.(chunk)
  const sweeps = derived ? cachedDerivedMetrics(document, inputs) : {}
  listener.done({ ...summary, metrics: { ...summary.metrics, ...sweeps } })
}

/** A refused run is not cached. It is made again, because a worker may send the setup before it refuses. */
function refuse({ document, inputs, level, isLimited }: RunJob, listener: RunListener): void {
  try {
    const sink = { setup: (setup) => listener.setup?.(setup) }
    const summary = runScenario(document, inputs, { level }, sink)
    if (isLimited) requireWithinLimit(summary)
  } catch ({ message, place }) {
    listener.failed(message, place)
  }
}

export const hasRequests = (): boolean => requests.size > 0

export function serveRequests(): void {
  for (const [client, request] of [...requests]) {
    if (requests.get(client) !== request) continue
    requests.delete(client)
    try {
      serve(...request)
    } catch (error) {
      if (!(error instanceof BadInput)) throw error
      refuse(...request)
    }
  }
}
