/** How long a collision on this cable can be seen, from the first signal on: known before any has happened. */
import type { WireIndex } from './wire-index.ts'

export interface Stretch {
  readonly from: number
  readonly to: number
}

/**
 * The last sender begins just before the first signal arrives, its own comes back to the first, and what that one still
 * says and jams crosses the cable once more. Both ends are in ns; it begins where the signal of `time` found the cable
 * quiet.
 */
export function collisionAbout(index: WireIndex, time: number): Stretch {
  const { waves, across, cable } = index
  let from = time
  for (let i = waves.after(time) - 1; i >= 0 && index.endOf(i) + across >= from; i--)
    from = waves.start(i)
  return { from, to: from + 3 * across + (cable.preambleBits + cable.jamBits) * cable.bitNs }
}
