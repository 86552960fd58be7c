/** A signal on the cable as physics: it leaves its tap in both directions at one speed, and its tail follows. */
import type { CableSetup } from '../trace/setup.ts'

export interface Signal {
  /** Metre of its tap. */
  readonly source: number
  /** ns: its first bit leaves the tap, and its last. */
  readonly from: number
  readonly to: number
  /** ns: when the jam begins, or Infinity. */
  readonly jamFrom: number
  /** ns that each repeater on its way holds it back; absent where there is none. */
  readonly repeaterNs?: number
}

export interface Line {
  readonly metres: number
  readonly nsPerMetre: number
  /** Metres of its repeaters; absent where there is none. */
  readonly repeaters?: readonly number[]
  /** ns; a cut that is not healed ends at Infinity. */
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

/** From one end of the cable to the other, ns. */
export function acrossNs({
  metres,
  nsPerMetre,
  repeaters = [],
  repeaterNs = 0,
}: CableSetup): number {
  return metres * nsPerMetre + repeaters.length * repeaterNs
}

/** What a repeater adds to a signal, ns: less where it begins right behind another, `idle` ns after that one's end. */
export function heldNs(cable: CableSetup, idle: number): number {
  const { repeaterNs = 0, repeaterShrunkNs = 0, gapBits, bitNs } = cable
  return idle <= 2 * Math.round(gapBits * bitNs) ? repeaterShrunkNs : repeaterNs
}
