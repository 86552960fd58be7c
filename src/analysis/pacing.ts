/**
 * Maps playback time to simulated time. `real` is proportional, `even` gives each event the same time, and `broken`
 * skips idle time and slows down while a signal's front or tail crosses the cable.
 */
import { Growing } from '../trace/growing.ts'
import { Kind } from '../trace/kinds.ts'
import { LruCache } from '../trace/lru-cache.ts'
import type { Layer } from '../trace/record.ts'
import type { RunSetup } from '../trace/setup.ts'
import type { Trace } from '../trace/trace.ts'
import { type Segment, SilenceFinder, segmentsAround } from './axis.ts'
import { count } from './numbers.ts'
import { acrossNs } from './signal.ts'
import { isStop } from './steps.ts'

export type Pacing = 'real' | 'even' | 'broken'

/** The selectable speeds, in simulated ns per second of playback. */
export const SPEEDS: readonly number[] = Array.from({ length: 25 }, (_, i) => {
  const mantissa = [1, 2, 5][i % 3] as number
  let value = mantissa * 100
  for (let decade = 0; decade < Math.floor(i / 3); decade++) value *= 10
  return value
})

/** The approximate playback time of a whole run at the default speed. */
const WHOLE_RUN_S = 24
/** The playback time of a skipped idle interval, and of a wavefront crossing the cable at the default speed. */
const SILENCE_S = 0.5
const FRONT_S = 1.2
const FRONTS_TOGETHER_S = 16
const FRAME_S = 1 / 60
/** Events per second at the default speed. */
const EVEN_RATE = 2.5

export function nearestSpeed(nsPerSecond: number): number {
  return SPEEDS.find((speed) => speed >= nsPerSecond) ?? (SPEEDS[SPEEDS.length - 1] as number)
}

export interface Pace {
  readonly trace: Trace
  readonly pacing: Pacing
  readonly layer: Layer
  /** The selected speed, and the default speed for this run. */
  readonly speed: number
  readonly usual: number
  /** The cable's end-to-end delay. */
  readonly acrossNs: number
  readonly signalEnds: Growing
  readonly segments: readonly Segment[]
  /** The speed while a signal's front or tail crosses the cable, in ns per second. */
  readonly wireSpeed: number
}

/** Collects what pacing needs as the trace grows, visiting each record once. */
class Gathered {
  readonly silences = new SilenceFinder()
  /** The records at which a signal's front or tail leaves its tap. */
  readonly signalEnds = new Growing()
  transmissions = 0
  private done = 0

  update(trace: Trace): this {
    if (this.done === 0) this.silences.add(0, 0)
    for (; this.done < trace.length; this.done++) {
      const kind = trace.kind(this.done)
      this.silences.add(trace.time(this.done), kind)
      if (kind === Kind.transmitOpen) this.transmissions++
      if (kind === Kind.transmitOpen || kind === Kind.transmitClose) this.signalEnds.push(this.done)
    }
    return this
  }

  segments(trace: Trace): readonly Segment[] {
    return segmentsAround(this.silences.longest, 0, Math.max(lastTime(trace), 1))
  }
}

/** Caches three runs: the displayed one, the previous one and one that is still arriving. */
const gathered = new LruCache<Trace, Gathered>(3)

function gather(trace: Trace): Gathered {
  let its = gathered.get(trace)
  if (!its) {
    its = new Gathered()
    gathered.set(trace, its)
  }
  return its.update(trace)
}

/** Processes a trace's new records now, so that a later `paceOf` is cheap. */
export function follow(trace: Trace): void {
  gather(trace)
}

function lastTime(trace: Trace): number {
  return trace.length > 0 ? trace.time(trace.length - 1) : 0
}

/** The result is valid until a setting changes or the trace grows. */
export function paceOf(
  run: { readonly trace: Trace; readonly setup: RunSetup },
  chosen: { readonly pacing: Pacing; readonly layer: Layer; readonly speed: number },
): Pace {
  const { trace, setup } = run
  const { pacing, layer, speed } = chosen
  const its = gather(trace)
  const whole = [{ from: 0, to: Math.max(lastTime(trace), 1), scale: 1 }]
  const segments = pacing === 'broken' ? its.segments(trace) : whole
  const usual = usualSpeed(trace)
  const across = acrossNs(setup.cable)
  const each = Math.min(FRONT_S, FRONTS_TOGETHER_S / Math.max(1, 2 * its.transmissions))
  const crawl = ((across / each) * speed) / usual
  // A wavefront that crosses within one animation frame is invisible, so playback does not slow down for it.
  const isSeen = its.transmissions > 0 && across / crawl >= FRAME_S
  const wireSpeed = isSeen ? Math.max(1, Math.min(speed, crawl)) : speed
  const { signalEnds } = its
  return { trace, pacing, layer, speed, usual, acrossNs: across, signalEnds, segments, wireSpeed }
}

export function usualSpeed(trace: Trace): number {
  const shown = gather(trace)
    .segments(trace)
    .reduce((sum, { from, to }) => sum + to - from, 0)
  return nearestSpeed(Math.max(100, shown / WHOLE_RUN_S))
}

/** Advances from a simulated time by `seconds` of playback. `ended` is set at the end of the trace. */
export function advance(
  pace: Pace,
  from: number,
  seconds: number,
): { readonly time: number; readonly ended: boolean } {
  const { trace } = pace
  const end = trace.length > 0 ? trace.time(trace.length - 1) : 0
  let time = from
  let left = seconds
  for (let guard = 0; guard < 10_000 && left > 0 && time < end; guard++) {
    const { speed, until } = stretchAt(pace, time)
    const to = Math.min(until, end)
    const needed = (to - time) / speed
    if (needed > left) {
      time += left * speed
      left = 0
    } else {
      left -= needed
      time = to > time ? to : time + 1
    }
  }
  return { time: Math.min(time, end), ended: time >= end }
}

interface Stretch {
  /** The speed in ns per second, which applies up to the time `until`. */
  readonly speed: number
  readonly until: number
}

function stretchAt(pace: Pace, time: number): Stretch {
  if (pace.pacing === 'real') return { speed: pace.speed, until: Number.POSITIVE_INFINITY }
  return pace.pacing === 'even' ? evenStretch(pace, time) : brokenStretch(pace, time)
}

export function evenRate({ speed, usual }: Pick<Pace, 'speed' | 'usual'>): number {
  return Math.min(60, Math.max(0.1, (EVEN_RATE * speed) / usual))
}

function evenStretch(pace: Pace, time: number): Stretch {
  const { trace, layer } = pace
  const from = trace.firstAt(Math.floor(time) + 1)
  let before = from - 1
  while (before >= 0 && !isStop(trace, before, layer)) before--
  let after = from
  while (after < trace.length && !isStop(trace, after, layer)) after++
  const begin = before >= 0 ? trace.time(before) : 0
  const end = after < trace.length ? trace.time(after) : trace.time(trace.length - 1)
  return { speed: Math.max(1, (end - begin) * evenRate(pace)), until: end }
}

function brokenStretch(pace: Pace, time: number): Stretch {
  const { segments } = pace
  const at = segments.findIndex(({ to }) => time < to)
  const segment = segments[at]
  if (!segment) return { speed: pace.speed, until: Number.POSITIVE_INFINITY }
  if (time < segment.from) {
    const left = segments[at - 1]?.to ?? 0
    return { speed: (segment.from - left) / SILENCE_S, until: segment.from }
  }
  if (pace.wireSpeed >= pace.speed) return { speed: pace.speed, until: segment.to }
  const wire = wireStretch(pace, time)
  const speed = wire.slow ? pace.wireSpeed : pace.speed
  return { speed, until: Math.min(wire.until, segment.to) }
}

/** Returns whether a front or tail is travelling along the cable, and when that next changes. */
function wireStretch(pace: Pace, time: number): { readonly slow: boolean; readonly until: number } {
  const { trace, signalEnds } = pace
  const before = signalEnds.countBelow(trace.firstAt(Math.floor(time) + 1))
  const last = signalEnds.at(before - 1)
  const arrives = last === undefined ? 0 : trace.time(last) + pace.acrossNs
  if (arrives > time) return { slow: true, until: arrives }
  const next = signalEnds.at(before)
  return { slow: false, until: next === undefined ? Number.POSITIVE_INFINITY : trace.time(next) }
}

/** The playback speed, and what skipping idle time adds to it. */
export function ratioWords(pace: Pace): { readonly main: string; readonly more: string } {
  if (pace.pacing === 'even') {
    const rate = evenRate(pace)
    const main =
      rate >= 1
        ? `${count(Number(rate.toFixed(rate < 10 ? 1 : 0)), 'event')} per second`
        : `1 event every ${(1 / rate).toFixed(1)} s`
    return { main, more: '' }
  }
  const factor = speedFactor(pace.speed)
  const main = factor === null ? 'Real time' : `${factor} than real time`
  if (pace.pacing === 'real') return { main, more: '' }
  if (pace.wireSpeed < pace.speed) return { main, more: ', slowed for signals' }
  return { main, more: pace.segments.length > 1 ? ', idle time skipped' : '' }
}

/** `2,500× slower`, to two significant digits; null for real time. */
function speedFactor(nsPerSecond: number): string | null {
  const factor = Number(Math.max(nsPerSecond / 1e9, 1e9 / nsPerSecond).toPrecision(2))
  if (factor === 1) return null
  const digits = String(factor).replace(/\B(?=(\d{3})+$)/g, ',')
  return `${digits}× ${nsPerSecond < 1e9 ? 'slower' : 'faster'}`
}
