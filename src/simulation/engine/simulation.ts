/**
 * The discrete-event engine: a clock in integer nanoseconds, a totally ordered event queue, and interventions that wait
 * outside the queue. It knows nothing about operating systems. Records are written in emissions.ts.
 */

import { EndReason } from '../trace/kinds.ts'
import { NONE, type RecordingLevel } from '../trace/record.ts'
import type { TraceWriter } from '../trace/writer.ts'
import { AssertionFailure, BudgetExceeded } from './assert.ts'
import { Emissions } from './emissions.ts'
import { EventQueue } from './event-queue.ts'
import { NO_SYMBOLS } from './host-symbols.ts'
import { RandomStream } from './random.ts'

export type Handler<T> = (argument: T) => void
/** Identifies a scheduled event for `cancel`. It packs a slot and a generation. */
export type EventHandle = number
export const NO_EVENT: EventHandle = -1

/** An injected action. It is kept out of the queue, so that adding one does not reorder other events. */
export interface Injection {
  readonly time: number
  /** How many events of that instant run before it; Infinity means all of them. */
  readonly afterEvents: number
  readonly act: () => void
}

export interface Limits {
  /** The end time, or null to run until only housekeeping is left. */
  readonly untilNs: number | null
  /** An upper bound on the end time, if `untilNs` is null. */
  readonly atMostNs?: number
  readonly eventsMax: number
  /** The run ends as at its limit of events, with the batch that passes this number of records. */
  readonly recordsMax?: number | undefined
  readonly eventsAtOneInstantMax: number
}
export const DEFAULT_LIMITS: Limits = {
  untilNs: null,
  eventsMax: 50_000_000,
  eventsAtOneInstantMax: 100_000,
}

const TIME_MAX = Number.MAX_SAFE_INTEGER
/** The most events that can be scheduled at once. */
const SLOTS_MAX = 0x1000000
/**
 * The slot is the high part of a handle, so that handles exceed V8's small integers from the start. Otherwise the first
 * large handle would deoptimise the code that uses them in the middle of a run.
 */
const GENERATIONS = 0x20000000

/** Events for each call of `advance`. It is small, so that the caller can stop soon after a trace chunk fills. */
const BATCH_EVENTS = 1 << 7

export class Simulation extends Emissions {
  events = 0
  /** How many events have started at the current instant. */
  eventsHere = 0
  /** The message of the failed assertion that ended the run, if any. */
  failure: string | null = null
  private readonly queue = new EventQueue()
  private readonly seed: number
  private readonly streams = new Map<string, RandomStream>()
  private injections: Injection[] = []
  /** The number of scheduled events, excluding housekeeping. */
  private pending = 0
  /** The number of cancelled events that are still in the queue. */
  private cancelled = 0
  // Scheduled events, by slot. Free and cancelled slots have no handler.
  private readonly handlers: (Handler<never> | null)[] = []
  private readonly payloads: unknown[] = []
  private causes = new Uint32Array(64)
  /** 1 for a housekeeping event. */
  private backgrounds = new Uint8Array(64)
  private generations = new Uint32Array(64)
  private freeSlots = new Int32Array(64)
  private freeCount = 0

  constructor(seed: number, level: RecordingLevel, writer: TraceWriter | null, keepNames: boolean) {
    super(level, writer, keepNames)
    this.seed = seed
  }

  /** Returns the named stream, creating it on first use. */
  random(name: string): RandomStream {
    let stream = this.streams.get(name)
    if (!stream) {
      stream = new RandomStream(
        this.seed,
        this.hosts === NO_SYMBOLS ? name : this.hosts.streamName(name),
      )
      this.streams.set(name, stream)
    }
    return stream
  }

  at<T>(time: number, handler: Handler<T>, argument: T): EventHandle {
    this.pending++
    return this.enqueue(time, handler, argument, 0)
  }

  /** Schedules housekeeping: an event that does not keep the run alive. */
  background<T>(delay: number, handler: Handler<T>, argument: T): EventHandle {
    return this.enqueue(Math.min(this.now + delay, TIME_MAX), handler, argument, 1)
  }

  private enqueue<T>(
    time: number,
    handler: Handler<T>,
    argument: T,
    background: 0 | 1,
  ): EventHandle {
    if (!(time >= this.now && time <= TIME_MAX)) {
      throw new AssertionFailure(`An event at ${time} ns is before now or beyond 2^53.`)
    }
    const slot = this.freeCount > 0 ? (this.freeSlots[--this.freeCount] as number) : this.newSlot()
    this.handlers[slot] = handler as Handler<never>
    this.payloads[slot] = argument
    this.causes[slot] = this.cause
    this.backgrounds[slot] = background
    this.queue.push(time, slot)
    return slot * GENERATIONS + (this.generations[slot] as number)
  }

  private newSlot(): number {
    const slot = this.handlers.length
    if (slot === SLOTS_MAX) throw new AssertionFailure('More than 16 million events are scheduled.')
    if (slot === this.causes.length) this.grow()
    return slot
  }

  private grow(): void {
    const size = this.causes.length * 2
    const { causes, backgrounds, generations, freeSlots } = this
    this.causes = new Uint32Array(size)
    this.backgrounds = new Uint8Array(size)
    this.generations = new Uint32Array(size)
    this.freeSlots = new Int32Array(size)
    this.causes.set(causes)
    this.backgrounds.set(backgrounds)
    this.generations.set(generations)
    this.freeSlots.set(freeSlots)
  }

  /** The time is clamped to TIME_MAX, which means never, because a tiny rate can give a huge delay. */
  after<T>(delay: number, handler: Handler<T>, argument: T): EventHandle {
    return this.at(Math.min(this.now + delay, TIME_MAX), handler, argument)
  }

  /** Cancels an event. A stale handle or NO_EVENT is ignored. */
  cancel(handle: EventHandle): void {
    if (handle < 0) return
    // The remainder operator is slow for numbers above 2^31.
    const slot = Math.floor(handle / GENERATIONS)
    const generation = handle - slot * GENERATIONS
    if (this.generations[slot] !== generation || !this.handlers[slot]) return
    this.handlers[slot] = null
    this.payloads[slot] = undefined
    this.cancelled++
    if (!this.backgrounds[slot]) this.pending--
  }

  intervene(injection: Injection): void {
    this.injections.push(injection)
    this.injections.sort((x, y) => x.time - y.time || x.afterEvents - y.afterEvents)
  }

  /** Runs to the end and returns the EndReason. */
  run(limits: Limits): number {
    for (;;) {
      const reason = this.advance(limits)
      if (reason !== null) return reason
    }
  }

  /**
   * Runs one batch of events. Returns the EndReason, or null if the run continues. Batching does not affect the run.
   */
  advance(limits: Limits): number | null {
    if (limits.recordsMax !== undefined && this.records > limits.recordsMax)
      return EndReason.eventBudget
    try {
      return this.loop(limits)
    } catch (error) {
      if (error instanceof BudgetExceeded) return error.reason
      if (!(error instanceof AssertionFailure)) throw error
      this.failure = error.message
      return EndReason.assertion
    }
  }

  private loop(limits: Limits): number | null {
    const { queue } = this
    const rest = this.events + BATCH_EVENTS
    // Events at TIME_MAX never run.
    const until = limits.untilNs ?? limits.atMostNs ?? TIME_MAX - 1
    for (;;) {
      if (this.events >= rest) return null
      if (this.cancelled > 0) this.dropCancelled()
      const next = queue.size > 0 ? queue.peekTime() : Number.POSITIVE_INFINITY
      const injection = this.injections[0]
      if (
        injection &&
        (injection.time < next ||
          (injection.time === next &&
            this.eventsHere >= injection.afterEvents &&
            next === this.now))
      ) {
        if (injection.time > until) break
        this.injections.shift()
        if (injection.time > this.now) this.eventsHere = 0
        this.now = Math.max(this.now, injection.time)
        this.cause = NONE
        injection.act()
        continue
      }
      if (next > until || (limits.untilNs === null && this.pending === 0 && !injection)) break
      if (next > this.now) {
        this.now = next
        this.eventsHere = 0
        if (injection && injection.time === next && injection.afterEvents === 0) continue
      }
      const slot = queue.pop()
      const handler = this.handlers[slot]
      const payload = this.payloads[slot]
      this.cause = this.causes[slot] as number
      if (!this.backgrounds[slot]) this.pending--
      this.release(slot)
      if (++this.eventsHere > limits.eventsAtOneInstantMax) return EndReason.eventsAtOneInstant
      if (++this.events > limits.eventsMax) return EndReason.eventBudget
      ;(handler as Handler<unknown>)(payload)
    }
    const end = limits.untilNs ?? limits.atMostNs
    if (end === undefined || (limits.untilNs === null && this.pending === 0))
      return EndReason.quiescent
    this.now = end
    return queue.size > 0 ? EndReason.time : EndReason.quiescent
  }

  /** Discards cancelled events without advancing the clock. */
  private dropCancelled(): void {
    const { queue } = this
    while (queue.size > 0 && !this.handlers[queue.peekSlot()]) {
      this.release(queue.pop())
      this.cancelled--
    }
  }

  private release(slot: number): void {
    this.handlers[slot] = null
    this.payloads[slot] = undefined
    this.generations[slot] = (this.generations[slot] as number) + 1
    this.freeSlots[this.freeCount++] = slot
  }
}
