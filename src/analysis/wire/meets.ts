/** Computes where and when two wavefronts meet, which is where a collision begins. */
import { isAt, type Strip } from './strips.ts'

export interface Sent {
  /** The times at which the first and last bits leave the tap, in ns. */
  readonly from: number
  readonly to: number
  readonly strips: readonly Strip[]
}

export interface Meet<S extends Sent = Sent> {
  readonly time: number
  readonly metre: number
  /** `left` comes from the side of metre 0, and `right` travels towards it. */
  readonly left: S
  readonly right: S
}

/** Returns undefined if one signal began after the other had reached its tap, or if a cut separates them. */
export function meetOf<S extends Sent>(one: S, other: S, nsPerMetre: number): Meet<S> | undefined {
  return between(one, other, nsPerMetre) ?? between(other, one, nsPerMetre)
}

function between<S extends Sent>(left: S, right: S, nsPerMetre: number): Meet<S> | undefined {
  const ups = frontsOf(left, 1)
  const downs = frontsOf(right, -1)
  for (const [i, up] of ups.entries())
    for (const [k, down] of downs.entries()) {
      const metre = (up.source + down.source) / 2 + (down.from - up.from) / (2 * nsPerMetre)
      if (isOnWay(up, metre) && isOnWay(down, metre))
        return { time: up.from + (metre - up.source) * nsPerMetre, metre, left, right }
      const time = inRepeater([up, ups[i + 1]], [down, downs[k + 1]], nsPerMetre)
      if (time !== undefined) return { time, metre: endOf(up), left, right }
    }
  return undefined
}

/** The strips that begin with the wavefront, from the tap outwards. */
function frontsOf({ strips }: Sent, towards: 1 | -1): Strip[] {
  return strips.filter((strip) => strip.front && strip.towards === towards)
}

/** The far end is excluded, because either the next strip begins there or the signal stops. */
function isOnWay({ source, towards, near, far }: Strip, metre: number): boolean {
  const distance = (metre - source) * towards
  return distance > 0 && distance >= near && distance < far
}

function endOf({ source, towards, far }: Strip): number {
  return source + towards * far
}

/** A wavefront's strip before a barrier, and its strip behind the barrier if it passes. */
type Passage = readonly [before: Strip, behind: Strip | undefined]

/** Returns the time at which both wavefronts are inside the same repeater, or undefined if they never are. */
function inRepeater(up: Passage, down: Passage, nsPerMetre: number): number | undefined {
  if (Math.abs(endOf(up[0]) - endOf(down[0])) > 1e-9) return undefined
  const comes = ([{ from, far }]: Passage): number => from + far * nsPerMetre
  const stays = ([before, behind]: Passage): number => (behind?.held ?? 0) - before.held
  const apart = comes(down) - comes(up)
  return apart < stays(up) && -apart < stays(down) ? Math.max(comes(up), comes(down)) : undefined
}

/**
 * Returns the meetings on previously idle cable, since one inside a third signal shows nothing new. `sent` is sorted by
 * start time, and `across` is the end-to-end delay in ns.
 */
export function meetsOf<S extends Sent>(
  sent: readonly S[],
  nsPerMetre: number,
  across: number,
): Meet<S>[] {
  return sent.flatMap((one) => {
    // Only these signals can be on the cable when this one meets an earlier one.
    const about = sent.filter(
      ({ from, to }) => from <= one.from + across && to + across >= one.from,
    )
    return about.slice(0, about.indexOf(one)).flatMap((other) => {
      const meet = meetOf(other, one, nsPerMetre)
      const isNew = meet && !about.some((third) => isThere(third, meet, nsPerMetre))
      return isNew ? [meet] : []
    })
  })
}

/** Whether a third signal is where two others are about to meet. */
function isThere<S extends Sent>(
  third: S,
  { time, metre, left, right }: Meet<S>,
  nsPerMetre: number,
): boolean {
  return third !== left && third !== right && isAt(third.strips, nsPerMetre, time - 1, metre)
}
