/**
 * A signal in the space-time plane. In each direction it forms a strip with two slanted edges, its front and its tail.
 * The jam is a separate strip. A cut removes whatever reaches it while it is open, and a repeater delays everything
 * behind it.
 */
import type { Line, Signal } from './signal.ts'

interface Part {
  /** The times at which the first and last bits left the tap, plus `held`, in ns. */
  readonly from: number
  readonly to: number
  /** The delay added by repeaters so far, in ns. */
  readonly held: number
  readonly jam: boolean
  /** Whether its first edge is the wavefront, and whether its last edge is the tail. */
  readonly front: boolean
  readonly tail: boolean
}

/** One part of a signal in one direction, from `near` to `far` metres away from its tap. */
export interface Strip extends Part {
  readonly source: number
  readonly towards: 1 | -1
  readonly near: number
  readonly far: number
}

/** A cut or a repeater, which alters the signals that reach it. */
interface Barrier {
  readonly distance: number
  /** Returns what passes the barrier, given a part that takes `delay` ns to reach it. */
  readonly past: (part: Part, delay: number) => readonly Part[]
}

/** A repeater is moved this far towards metre 0, so that a tap at the same position is on its far side. */
const BEFORE = 1e-5

export function stripsOf(signal: Signal, line: Line): Strip[] {
  return [...oneWay(signal, line, -1), ...oneWay(signal, line, 1)]
}

function oneWay(signal: Signal, line: Line, towards: 1 | -1): Strip[] {
  const { source } = signal
  const reach = towards === 1 ? line.metres - source : source
  // A zero-length cable is a single point, so its signal is drawn in one direction only.
  if (reach < 0 || (reach === 0 && !(line.metres === 0 && towards === 1))) return []
  const barriers = barriersOf(signal, line, towards).filter(
    ({ distance }) => distance >= 0 && distance < reach,
  )
  const strips: Strip[] = []
  let parts = partsOf(signal)
  let near = 0
  for (const { distance, past } of barriers.sort((p, q) => p.distance - q.distance)) {
    for (const part of parts) strips.push({ source, towards, near, far: distance, ...part })
    parts = parts.flatMap((part) => past(part, distance * line.nsPerMetre))
    near = distance
  }
  for (const part of parts) strips.push({ source, towards, near, far: reach, ...part })
  return strips
}

function barriersOf({ source, repeaterNs = 0 }: Signal, line: Line, towards: 1 | -1): Barrier[] {
  const partitions = line.partitions.map(({ metre, from, to }) => ({
    distance: (metre - source) * towards,
    past: (part: Part, delay: number) => without(part, from - delay, to - delay),
  }))
  const repeaters = (line.repeaters ?? []).map((metre) => ({
    distance: (metre - BEFORE - source) * towards,
    past: (part: Part) => [later(part, repeaterNs)],
  }))
  return [...partitions, ...repeaters]
}

function partsOf({ from, to, jamFrom }: Signal): Part[] {
  const turn = Math.min(Math.max(jamFrom, from), to)
  const whole = { from, to, held: 0, jam: false, front: true, tail: true }
  return [
    { ...whole, to: turn, tail: turn === to },
    { ...whole, from: turn, jam: true, front: turn === from },
  ].filter((part) => part.to > part.from)
}

function without(part: Part, from: number, to: number): Part[] {
  return [
    { ...part, to: Math.min(part.to, from), tail: part.tail && part.to <= from },
    { ...part, from: Math.max(part.from, to), front: part.front && part.from >= to },
  ].filter((piece) => piece.to > piece.from)
}

function later(part: Part, by: number): Part {
  return { ...part, from: part.from + by, to: part.to + by, held: part.held + by }
}

/** Returns the times at which a strip reaches and leaves a position, in ns, or undefined if it never gets there. */
function passageAt(
  { source, towards, near, far, from, to }: Strip,
  nsPerMetre: number,
  metre: number,
): readonly [from: number, to: number] | undefined {
  const distance = (metre - source) * towards
  if (distance < near || distance > far) return undefined
  return [from + distance * nsPerMetre, to + distance * nsPerMetre]
}

/** Whether a strip covers this time and position. */
export function covers(strip: Strip, nsPerMetre: number, time: number, metre: number): boolean {
  const passage = passageAt(strip, nsPerMetre, metre)
  return passage !== undefined && time >= passage[0] && time < passage[1]
}

/** Whether any of a signal's strips covers this time and position. */
export function isAt(
  strips: readonly Strip[],
  nsPerMetre: number,
  time: number,
  metre: number,
): boolean {
  return strips.some((strip) => covers(strip, nsPerMetre, time, metre))
}

/** The stretch of cable that a strip covers at a moment, nearer end first; undefined if none. */
export function stretchAt(
  strip: Strip,
  nsPerMetre: number,
  time: number,
): readonly [near: number, far: number] | undefined {
  const far = Math.min(strip.far, metresIn(time - strip.from, nsPerMetre))
  const near = Math.max(strip.near, metresIn(time - strip.to, nsPerMetre))
  if (time < strip.from || far < near) return undefined
  // A zero-length stretch counts only for a new wavefront at its tap. Any other is about to arrive or has passed.
  const begins = strip.front && far === 0
  if (far === near && strip.far > strip.near && !begins) return undefined
  return [strip.source + strip.towards * near, strip.source + strip.towards * far]
}

/** A signal fills a cable without delay instantly. */
function metresIn(ns: number, nsPerMetre: number): number {
  if (nsPerMetre > 0) return ns / nsPerMetre
  return ns < 0 ? -1 : Number.POSITIVE_INFINITY
}
