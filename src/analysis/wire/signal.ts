/** The physical model of a signal: its front and then its tail travel from the tap in both directions at one speed. */
import type { CableSetup } from '../../simulation/trace/setup.ts'

export interface Signal {
  /** The position of its tap, in metres. */
  readonly source: number
  /** The times at which the first and last bits leave the tap, in ns. */
  readonly from: number
  readonly to: number
  /** The time at which the jam begins, in ns, or Infinity. */
  readonly jamFrom: number
  /** The delay that each repeater adds. Absent if there are no repeaters. */
  readonly repeaterNs?: number
}

export interface Line {
  readonly metres: number
  readonly nsPerMetre: number
  /** The positions of the repeaters, in metres. Absent if there are none. */
  readonly repeaters?: readonly number[]
  /** Times are in ns. A partition that is never healed ends at Infinity. */
  readonly partitions: readonly {
    readonly metre: number
    readonly from: number
    readonly to: number
  }[]
}

export function lineOf(
  { metres, nsPerMetre, repeaters = [] }: CableSetup,
  partitions: Line['partitions'],
): Line {
  return { metres, nsPerMetre, repeaters, partitions }
}

/** Returns the cable's end-to-end delay. */
export function acrossNs({
  metres,
  nsPerMetre,
  repeaters = [],
  repeaterNs = 0,
}: CableSetup): number {
  return metres * nsPerMetre + repeaters.length * repeaterNs
}

/** Returns a repeater's delay, which is shorter if the signal closely follows another. `idle` is their gap in ns. */
export function heldNs(cable: CableSetup, idle: number): number {
  const { repeaterNs = 0, repeaterShrunkNs = 0, gapBits, bitNs } = cable
  return idle <= 2 * Math.round(gapBits * bitNs) ? repeaterShrunkNs : repeaterNs
}
