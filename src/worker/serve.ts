/**
 * The worker's message loop. It simulates the requested runs in order, in slices between which a run can be cancelled,
 * and transfers their chunks to the page.
 */

import { RECORDED_EVENTS_MAX } from '../many-runs/search/attempt.ts'
import type { AttemptQuestion } from '../many-runs/search/results/challenge.ts'
import type { ScenarioDocument } from '../scenario/document/document.ts'
import { LIMITS } from '../scenario/document/limits.ts'
import { requireWithinLimit } from '../scenario/runner/record-limit.ts'
import type { Registry } from '../scenario/runner/registry.ts'
import { type Resume, type RunSink, runInParts } from '../scenario/runner/run-in-parts.ts'
import { TrailingRun } from '../scenario/runner/trailing-run.ts'
import { BadInput } from '../simulation/engine/assert.ts'
import type { Chunk } from '../simulation/trace/record.ts'
import type { RunInputs } from '../simulation/trace/run-inputs.ts'
import type { RunSummary } from '../simulation/trace/setup.ts'
import type {
  CheckRequest,
  FromSimulator,
  SearchRequest,
  ToWorker,
  TrailRequest,
} from './messages.ts'

/** The operations that the worker offers. */
export interface Simulator {
  readonly registry: Registry
  /** Computes the metrics that need a sweep around a run. */
  readonly derivedMetrics?: (
    document: ScenarioDocument,
    inputs: RunInputs,
    heartbeat: () => void,
  ) => RunSummary['metrics']
  readonly judge?: (request: AttemptQuestion) => void
  readonly check?: (request: CheckRequest) => void
  readonly search?: (request: SearchRequest) => void
}

export function post(message: FromSimulator, transfer: Transferable[] = []): void {
  self.postMessage(message, transfer)
}

/** All columns of a chunk share one buffer. */
const bufferOf = ({ columns }: Chunk): ArrayBuffer => columns.time.buffer as ArrayBuffer

type RunMessage = Extract<ToWorker, { type: 'run' }>

/** The ids of cancelled runs that have not stopped yet. */
const cancelled = new Set<number>()

/**
 * A paced run pauses when it is this many chunks ahead of the page, which it would otherwise starve on two cores. With
 * only one, the worker and the page would take turns instead of working side by side.
 */
const CHUNKS_AHEAD = 4
/** The chunks of a paced run that the page has not acknowledged. */
let paced = { runId: -1, unacknowledged: 0 }
const mustWait = (): boolean => paced.unacknowledged >= CHUNKS_AHEAD
let wake = (): void => {}
const nextMessage = (): Promise<void> =>
  new Promise((resolve) => {
    wake = resolve
  })

/** How long to simulate before handling messages from the page. */
const SLICE_MS = 8
/** By the clock, because a busy computer can take any time over a given number of events. */
const HEARTBEAT_MS = 500
const yieldChannel = new MessageChannel()
const yieldToMessages = (): Promise<void> =>
  new Promise((resolve) => {
    yieldChannel.port1.onmessage = () => resolve()
    yieldChannel.port2.postMessage(null)
  })

const RECORDED = { eventsMax: RECORDED_EVENTS_MAX }

/** The last run that has ended, if it is resumable. The page keeps its chunks. `resume` is null once it has been tried. */
let resting: { readonly runId: number; readonly inputs: RunInputs; resume: Resume | null } | null =
  null

let trailing: TrailingRun[] = []
/** Any later request ends the work on this one. */
let latest: RunMessage | TrailRequest | null = null

/** Removes the trailing run that has come furthest among those that suit, and returns it. */
function takeTrailing(suits: (run: TrailingRun) => boolean): TrailingRun | undefined {
  const [taken] = trailing.filter(suits).sort((a, b) => b.nowNs - a.nowNs)
  trailing = trailing.filter((run) => run !== taken)
  return taken
}

/** The earliest instant is served first, because its run suits every action. */
async function trail({ registry }: Simulator, request: TrailRequest): Promise<void> {
  const { document, inputs, instantsNs } = request
  if (latest !== request) return
  const runs = instantsNs.map(
    (ns) =>
      takeTrailing((run) => run.leadsTo(document, inputs, ns)) ??
      new TrailingRun(registry, document, inputs, { level: 'everything', limits: RECORDED }),
  )
  trailing = runs
  for (const [i, run] of runs.entries())
    while (latest === request && run.advance(inputs, instantsNs[i] as number))
      await yieldToMessages()
}

/** Continues the resting run or a trailing one, if the request has the same past. */
function continued(request: RunMessage, sink: RunSink): Generator<void, RunSummary> | null {
  const { runId, document, inputs, level } = request
  const previous = resting?.runId === request.after ? resting : null
  const resume = previous?.resume
  if (resting) resting.resume = null
  const resumed = resume?.(inputs, sink)
  if (resumed) {
    post({ type: 'resumed', runId })
    return resumed
  }
  // Any other run ends the trailing ones, because the runs of a protocol share its interpreter.
  trailing = trailing.filter((run) => level === 'everything' && run.leadsTo(document, inputs))
  const taken = takeTrailing(
    (run) => run.chunksDropped === 0 || (!!previous && run.leadsTo(document, previous.inputs)),
  )
  if (!taken) return null
  if (taken.chunksDropped > 0) post({ type: 'resumed', runId, chunks: taken.chunksDropped })
  return taken.finish(inputs, sink)
}

/** Returns null if the run is cancelled. */
async function summaryOf(
  registry: Registry,
  request: RunMessage,
  sink: RunSink,
): Promise<RunSummary | null> {
  const recordsMax = request.isLimited ? LIMITS.records : undefined
  const parts =
    continued(request, sink) ??
    runInParts(
      registry,
      request.document,
      request.inputs,
      {
        level: request.level,
        ...(request.checks && { checks: true }),
        ...(request.level === 'everything' ? { limits: { ...RECORDED, recordsMax } } : {}),
      },
      sink,
    )
  let heartbeatAt = performance.now() + HEARTBEAT_MS
  for (let sliceEnd = 0; !cancelled.has(request.runId); sliceEnd = performance.now() + SLICE_MS) {
    while (performance.now() < sliceEnd && !mustWait()) {
      const { done, value } = parts.next()
      if (done) return value
    }
    if (performance.now() > heartbeatAt) {
      post({ type: 'heartbeat', runId: request.runId, simulatedNs: 0 })
      heartbeatAt = performance.now() + HEARTBEAT_MS
    }
    await (mustWait() ? nextMessage() : yieldToMessages())
  }
  return null
}

async function run({ registry, derivedMetrics }: Simulator, request: RunMessage): Promise<void> {
  const { runId } = request
  post({ type: 'heartbeat', runId, simulatedNs: 0 })
  paced = { runId, unacknowledged: 0 }
  try {
    const summary = await summaryOf(registry, request, {
      setup: (setup) => post({ type: 'setup', runId, setup }),
      chunk: (chunk) => {
        if (request.paced) paced.unacknowledged++
        post({ type: 'chunk', runId, chunk }, [bufferOf(chunk)])
      },
      resumable: (resume) => {
        resting = { runId, inputs: request.inputs, resume }
      },
      heartbeat: (simulatedNs) => post({ type: 'heartbeat', runId, simulatedNs }),
    })
    if (!summary) return post({ type: 'given-up', runId })
    if (request.isLimited) requireWithinLimit(summary)
    const heartbeat = (): void =>
      post({ type: 'heartbeat', runId, simulatedNs: summary.simulatedNs })
    const derived = request.derived
      ? derivedMetrics?.(request.document, request.inputs, heartbeat)
      : {}
    const metrics = { ...summary.metrics, ...derived }
    post({
      type: 'done',
      runId,
      summary: { ...summary, metrics },
      ...(resting?.runId === runId && resting.resume ? { resumable: true } : {}),
    })
  } catch (error) {
    if (!(error instanceof BadInput)) console.error(error)
    const place = error instanceof BadInput ? error.place : null
    const sentence = error instanceof Error ? error.message : 'The run failed.'
    post({ type: 'failed', runId, sentence, place })
  } finally {
    cancelled.delete(runId)
  }
}

/** Nobody waits for a trailing run. The run that needs it meets the same error, and reports it. */
function dropTrailing(): void {
  trailing = []
}

export function serve(simulator: Simulator): void {
  let queue: Promise<void> = Promise.resolve()
  self.onmessage = (event: MessageEvent<ToWorker>) => {
    const { data } = event
    if (data.type === 'give-up') cancelled.add(data.runId)
    else if (data.type === 'taken') {
      if (data.runId === paced.runId) paced.unacknowledged--
    } else if (data.type === 'search') simulator.search?.(data)
    else if (data.type === 'check') simulator.check?.(data)
    else if (data.type === 'judge') simulator.judge?.(data)
    else {
      latest = data
      queue = queue.then(() =>
        data.type === 'run' ? run(simulator, data) : trail(simulator, data).catch(dropTrailing),
      )
    }
    wake()
  }
  post({ type: 'ready' })
}
