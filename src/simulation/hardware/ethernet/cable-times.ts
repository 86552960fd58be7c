/** A cable's time constants in ns. They are computed once, because every transmission attempt uses them. */
import type { NetworkPreset } from './network-presets.ts'

/** A repeater's delay, and its reduction right after another frame (our choice; 802.3 allows 49 bits over a path). */
const REPEATER_BITS = 20
const SHRINKAGE_BITS = 12

export interface CableTimes {
  readonly gapNs: number
  readonly slotNs: number
  readonly preambleNs: number
  readonly jamNs: number
  /** A repeater's delay on a quiet cable. */
  readonly repeaterFullNs: number
  /** Its delay right after another frame, when it needs less preamble. This shrinks the interframe gap. */
  readonly repeaterShrunkNs: number
}

export function bitsNs(count: number, preset: NetworkPreset): number {
  return Math.round(count * preset.bitNs)
}

export function timesOf(preset: NetworkPreset): CableTimes {
  return {
    gapNs: bitsNs(preset.gapBits, preset),
    slotNs: bitsNs(preset.slotBits, preset),
    preambleNs: bitsNs(preset.preambleBits, preset),
    jamNs: bitsNs(preset.jamBits, preset),
    repeaterFullNs: bitsNs(REPEATER_BITS, preset),
    repeaterShrunkNs: bitsNs(REPEATER_BITS - SHRINKAGE_BITS, preset),
  }
}
