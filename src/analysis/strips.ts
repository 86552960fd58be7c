/**
 * A signal in the plane of time and place. It leaves its tap in both directions at one speed, so each direction is
 * a strip with two slanted edges: its front and its tail. The jam at its end is a strip of its own, a cut takes away
 * what would have passed it while it was open, and behind a repeater all is later by its delay.
 */
import type { Line, Signal } from './signal.ts'

interface Part {
  /** ns: when its first bit and its last left the tap, later by what repeaters on the way held them back. */
  readonly from: number
  readonly to: number
  /** ns that repeaters have added to both. */
  readonly held: number
  readonly jam: boolean
  /** Its first edge is the wavefront, its last edge the tail. */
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

/** A place that changes what comes to it. */
interface Barrier {
  readonly distance: number
  /** What goes on behind it of a part that is `delay` ns on its way here. */
  readonly past: (part: Part, delay: number) => readonly Part[]
}

/** A tap at a repeater's own metre is behind it for who comes from metre 0: the repeater stands this much before it. */
const BEFORE = 1e-5

export function stripsOf(signal: Signal, line: Line): Strip[] {
  return [...oneWay(signal, line, -1), ...oneWay(signal, line, 1)]
}

function oneWay(signal: Signal, line: Line, towards: 1 | -1): Strip[] {
  const { source } = signal
  const reach = towards === 1 ? line.metres - source : source
  // A cable without length has one place, and what is there is drawn once.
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

/** When a strip comes to a metre and when it has passed, ns; undefined where it never comes. */
export function passageAt(
  { source, towards, near, far, from, to }: Strip,
  nsPerMetre: number,
  metre: number,
): readonly [from: number, to: number] | undefined {
  const distance = (metre - source) * towards
  if (distance < near || distance > far) return undefined
  return [from + distance * nsPerMetre, to + distance * nsPerMetre]
}

/** Whether a moment at a metre is inside a strip. */
export function covers(strip: Strip, nsPerMetre: number, time: number, metre: number): boolean {
  const passage = passageAt(strip, nsPerMetre, metre)
  return passage !== undefined && time >= passage[0] && time < passage[1]
}

/** Whether any of a signal's strips is there. */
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
  // Of a signal that begins there is a front at its tap; else what has no length is about to come, or gone.
  const begins = strip.front && far === 0
  if (far === near && strip.far > strip.near && !begins) return undefined
  return [strip.source + strip.towards * near, strip.source + strip.towards * far]
}

/** How many metres its front has come towards one end of the cable. */
export function runOf(
  strips: readonly Strip[],
  towards: 1 | -1,
  nsPerMetre: number,
  time: number,
): number {
  let most = 0
  for (const { near, far, from, front, ...strip } of strips) {
    const run = Math.min(far, metresIn(time - from, nsPerMetre))
    if (front && strip.towards === towards && run >= near) most = Math.max(most, run)
  }
  return most
}

/** A cable without delay is full at once. */
function metresIn(ns: number, nsPerMetre: number): number {
  if (nsPerMetre > 0) return ns / nsPerMetre
  return ns < 0 ? -1 : Number.POSITIVE_INFINITY
}
