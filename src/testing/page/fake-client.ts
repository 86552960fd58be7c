/**
 * Simulates the workers' runs in this process. The methods are replaced on the class, because the exports create their own
 * clients. They are no spies, because a spy would keep every listener, and with it the store and all its runs.
 */

import { isDeepStrictEqual } from 'node:util'
import { cached } from '../../base/cached.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { namedInputs } from '../../scenario/document/story/pictures.ts'
import { requireWithinLimit } from '../../scenario/runner/record-limit.ts'
import { runScenario } from '../../scenario/runner/run.ts'
import { BadInput } from '../../simulation/engine/assert.ts'
import { type RunJob, type RunListener, SimulationClient } from '../../worker/client.ts'
import { textWorker } from '../../worker/client-text.ts'
import { answerTo } from '../../worker/text-requests.ts'
import { fileCleanups } from '../harness/file-cleanups.ts'
import { trackImport } from '../harness/pending-imports.ts'
import { cachedDerivedMetrics, pageRecording } from '../library/cached-runs.ts'
import type { Recording } from '../runs/trial.ts'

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

/**
 * A page simulates all of a lesson's named runs when it opens. Many files open these lessons, whose runs take long, so
 * their named runs outlast a change of lesson and the end of a file.
 */
const OFTEN_OPENED = new Set([
  'andrew-or-nfs',
  'file-server-cache',
  'leader-election',
  'parallel-make',
  'paxos',
  'raft-election',
  'raft-log',
  'two-phase-commit',
  'whole-system',
])
const namedRecordings = cached((_: ScenarioDocument) => new Map<string, Recording>())

function recordingFor({ document, inputs, level }: RunJob): Recording {
  const isKept = level === 'everything' && OFTEN_OPENED.has(document.id)
  const named =
    isKept && document.runs?.find(({ id }) => isDeepStrictEqual(namedInputs(document, id), inputs))
  if (!named) return pageRecording(document, inputs, level)
  return namedRecordings(document).getOrInsertComputed(named.id, () =>
    pageRecording(document, inputs, level),
  )
}

function serve(job: RunJob, listener: RunListener): void {
  const { document, inputs, derived, isLimited } = job
  const { setup, chunks, summary } = recordingFor(job)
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
