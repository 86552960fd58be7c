/**
 * The page's client of a worker: starts it, requests one run at a time, and restarts it if it fails. Messages carry a
 * run id, so those of a cancelled run are dropped.
 */
import type { ScenarioDocument } from '../scenario/document/document.ts'
import type { Chunk, RecordingLevel } from '../simulation/trace/record.ts'
import type { RunInputs } from '../simulation/trace/run-inputs.ts'
import type { RunSetup, RunSummary } from '../simulation/trace/setup.ts'
import { lessonWorkerRuns } from './client-lesson.ts'
import type { FromWorker, ToWorker, TrailRequest } from './messages.ts'
import { startWorker } from './start.ts'

export interface RunJob {
  readonly inputs: RunInputs
  readonly document: ScenarioDocument
  readonly level: RecordingLevel
  /** Also computes the metrics that need a sweep around this run. */
  readonly derived?: boolean
  /** Refuses the run if it passes the limit of records. */
  readonly isLimited?: true | undefined
}
export interface RunListener {
  /** Nobody has requested the run yet, so any other may displace it. */
  isEarly?: boolean
  /** A continued run begins with the chunks of its `past`, which are not reported again. */
  setup?(setup: RunSetup, past?: readonly Chunk[]): void
  /** The simulation pauses while several of the returned promises are pending. */
  chunk?(chunk: Chunk): Promise<void> | undefined
  done(summary: RunSummary): void
  /** Bad input, or an assertion of the simulator. */
  failed(sentence: string, place: string | null): void
  /** The worker stopped responding or crashed at simulated time `ns`. The run is retried unless `last` is set. */
  died(cause: 'silent' | 'error', ns: number, last: boolean): void
}

const SILENT_MS = 10_000
/** The first attempt may only have been slow, on a busy computer. */
const RETRY_SILENT_MS = 60_000
const WATCH_MS = 250
/** A worker that has not stopped a cancelled run within this time is terminated. */
const ABORT_TIMEOUT_MS = 200
/** An early run may still be compiling the simulator, which a new worker would have to do again. */
const EARLY_ABORT_TIMEOUT_MS = 3000

/**
 * The worker is replaced after a run of this many records. Otherwise the browser would collect hundreds of megabytes
 * of garbage, on all cores, while the user plays the run.
 */
const LONG_RUN = 1_000_000
/** Replacing a worker occupies two cores, so it waits until the page has drawn the end of the run. */
const REPLACE_DELAY_MS = 700

/** The worker hears of the cursor at most this often. The delay also lets the page draw a new run first. */
const TRAIL_DELAY_MS = 250

/** The message types that end a run. */
const FINAL_MESSAGES = { done: true, failed: true, 'given-up': true }

const suitsLessonWorker = ({ document, derived }: RunJob): boolean =>
  !derived && lessonWorkerRuns(document)

interface PendingRun {
  runId: number
  readonly job: RunJob
  readonly listener: RunListener
  simulatedNs: number
  deaths: number
  /** The number of chunks not yet acknowledged to the worker, which may be waiting for that. */
  unacknowledged: number
  /** What has arrived, in case the next run continues this one. */
  setup?: RunSetup
  chunks: Chunk[]
}

export class SimulationClient {
  private worker: Worker | null = null
  /** The worker has only the systems of a link's lesson. */
  private isLessonWorker = false
  private starting = false
  private lastId = 0
  private current: PendingRun | null = null
  private next: PendingRun | null = null
  private resumable: PendingRun | null = null
  private unsentTrail: TrailRequest | null = null
  private lastMessageAt = 0
  private missedChecks = 0
  private watchdog: ReturnType<typeof setInterval> | undefined

  /** Requests a run, cancelling any that is in progress. Returns a function that cancels this one. */
  run(job: RunJob, listener: RunListener): () => void {
    const pending: PendingRun = {
      runId: ++this.lastId,
      job,
      listener,
      simulatedNs: 0,
      deaths: 0,
      unacknowledged: 0,
      chunks: [],
    }
    this.next = pending
    this.ensure()
    if (this.current) this.abort(this.current)
    else this.startNext()
    return () => this.cancel(pending)
  }

  /** Lets the worker simulate a run up to each of some instants while it has nothing else to do. */
  trail(job: Omit<TrailRequest, 'type'>): void {
    if (!this.worker) return
    const isScheduled = this.unsentTrail !== null
    this.unsentTrail = { type: 'trail', ...job }
    if (isScheduled) return
    setTimeout(() => {
      if (this.unsentTrail && !this.current && !this.next) this.post(this.unsentTrail)
      this.unsentTrail = null
    }, TRAIL_DELAY_MS)
  }

  private cancel(pending: PendingRun): void {
    if (this.next === pending) this.next = null
    if (this.current === pending) this.abort(pending)
  }

  /** Asks the worker to stop between two slices. It is kept, because a new one would compile its code again. */
  private abort(pending: PendingRun): void {
    this.post({ type: 'give-up', runId: pending.runId })
    const timeoutMs = pending.listener.isEarly ? EARLY_ABORT_TIMEOUT_MS : ABORT_TIMEOUT_MS
    setTimeout(() => {
      if (this.current !== pending) return
      this.terminate()
      this.startNext()
    }, timeoutMs)
  }

  get isIdle(): boolean {
    return [this.current, this.next].every((run) => !run || run.listener.isEarly)
  }

  /** Starts the worker, unless there is one. */
  ensure(): void {
    if (this.worker || this.starting) return
    this.starting = true
    this.lastMessageAt = performance.now()
    if (this.next) this.isLessonWorker = suitsLessonWorker(this.next.job)
    startWorker(this.isLessonWorker ? 'lesson' : 'simulation').then(
      (worker) => {
        this.starting = false
        this.worker = worker
        worker.addEventListener('message', (event: MessageEvent<FromWorker>) =>
          this.onMessage(event.data),
        )
        worker.addEventListener('error', (event) => {
          event.preventDefault()
          this.onWorkerDeath('error')
        })
        worker.addEventListener('messageerror', () => this.onWorkerDeath('error'))
        this.startNext()
      },
      (error: unknown) => {
        this.starting = false
        const pending = this.next ?? this.current
        this.next = null
        this.current = null
        const why = error instanceof Error ? error.message : 'it did not start'
        pending?.listener.failed(`The simulator could not be started: ${why}.`, null)
      },
    )
    this.watchdog ??= setInterval(() => this.checkTimeout(), WATCH_MS)
  }

  private startNext(): void {
    if (!this.next || this.current) return
    if (this.isLessonWorker && !suitsLessonWorker(this.next.job)) this.terminate()
    this.ensure()
    if (!this.worker) return
    const pending = this.next
    this.next = null
    this.current = pending
    this.lastMessageAt = performance.now()
    this.missedChecks = 0
    const { inputs, document, level, derived = false, isLimited } = pending.job
    const { runId } = pending
    const previous = this.resumable?.job
    const after =
      previous?.document === document && previous.level === level
        ? this.resumable?.runId
        : undefined
    this.post({
      type: 'run',
      after,
      runId,
      inputs,
      document,
      level,
      derived,
      isLimited,
      paced: true,
    })
  }

  private post(message: ToWorker): void {
    this.worker?.postMessage(message)
  }

  private onMessage(message: FromWorker): void {
    this.lastMessageAt = performance.now()
    this.missedChecks = 0
    if (message.type === 'ready') return
    const { current } = this
    if (message.runId !== current?.runId) return
    const wanted = this.next === null
    if (message.type === 'chunk') current.simulatedNs = message.chunk.simulatedNs
    if (message.type === 'heartbeat')
      current.simulatedNs = Math.max(current.simulatedNs, message.simulatedNs)
    this.remember(current, message, wanted)
    if (message.type in FINAL_MESSAGES) this.current = null
    if (message.type === 'chunk') this.deliverChunk(current, message.chunk, wanted)
    else if (wanted) dispatch(current.listener, message)
    if (message.type === 'done' && !message.resumable && message.summary.records > LONG_RUN)
      this.replaceWorker()
    if (!this.current) this.startNext()
  }

  private remember(pending: PendingRun, message: FromWorker, wanted: boolean): void {
    if (message.type === 'setup') Object.assign(pending, { setup: message.setup, chunks: [] })
    if (message.type === 'chunk' && !message.chunk.last) pending.chunks.push(message.chunk)
    if (message.type === 'done') this.resumable = message.resumable ? pending : null
    if (message.type !== 'resumed' || !this.resumable?.setup) return
    const { setup } = this.resumable
    const chunks = this.resumable.chunks.slice(0, message.chunks)
    Object.assign(pending, { setup, chunks })
    if (wanted) pending.listener.setup?.(setup, [...chunks])
  }

  private replaceWorker(): void {
    const { worker } = this
    setTimeout(() => {
      if (this.worker !== worker) return
      if (this.current) return this.replaceWorker()
      this.terminate()
      this.ensure()
    }, REPLACE_DELAY_MS)
  }

  /** Acknowledges the chunk once the listener has processed it. */
  private deliverChunk(pending: PendingRun, chunk: Chunk, wanted: boolean): void {
    const { runId } = pending
    pending.unacknowledged++
    const acknowledge = (): void => {
      if (pending.runId !== runId) return
      pending.unacknowledged--
      this.lastMessageAt = performance.now()
      if (this.current === pending) this.post({ type: 'taken', runId })
    }
    Promise.resolve(wanted ? pending.listener.chunk?.(chunk) : undefined).then(
      acknowledge,
      acknowledge,
    )
  }

  /** The timeout must be seen twice in a row, so that a page that was suspended does not blame the worker. */
  private checkTimeout(): void {
    // A worker that waits for the page is not silent.
    if (!this.current || this.current.unacknowledged > 0) return
    const limit = this.current.deaths > 0 ? RETRY_SILENT_MS : SILENT_MS
    this.missedChecks = performance.now() - this.lastMessageAt > limit ? this.missedChecks + 1 : 0
    if (this.missedChecks >= 2) this.onWorkerDeath('silent')
  }

  private onWorkerDeath(cause: 'silent' | 'error'): void {
    const pending = this.current ?? this.next
    this.terminate()
    if (!pending) return
    pending.deaths++
    const last = pending.deaths > 1
    const { simulatedNs } = pending
    if (!last && !this.next) {
      pending.simulatedNs = 0
      pending.unacknowledged = 0
      pending.runId = ++this.lastId
      this.next = pending
    }
    pending.listener.died(cause, simulatedNs, last)
    this.startNext()
  }

  private terminate(): void {
    this.worker?.terminate()
    this.worker = null
    this.current = null
    this.missedChecks = 0
  }
}

function dispatch(
  listener: RunListener,
  message: Exclude<FromWorker, { type: 'ready' | 'chunk' }>,
): void {
  switch (message.type) {
    case 'setup':
      return listener.setup?.(message.setup)
    case 'done':
      return listener.done(message.summary)
    case 'failed':
      return listener.failed(message.sentence, message.place)
    case 'heartbeat':
    case 'resumed':
    case 'given-up':
  }
}
