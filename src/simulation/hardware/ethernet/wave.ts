/**
 * A wave is one signal on the cable. Its position at any time is computed from its source, start and end, which avoids
 * an event at every tap.
 */
import type { EntityId, RecordIndex } from '../../trace/record.ts'
import type { Frame, FrameTrap } from './frame.ts'

/** One attempt to send a frame, on any network. */
export interface Transmission {
  readonly frame: Frame
  readonly attempt: EntityId
  /** Index of the sender. */
  readonly station: number
  readonly begin: number
  /** When the last bit is due to leave the sender. A collision ends a wave earlier. */
  readonly planned: number
  readonly openRecord: RecordIndex
  readonly traps: FrameTrap[]
  whole: boolean
  /** Receptions: outstanding, successful, failed, and added by duplication. */
  pending: number
  accepted: number
  others: number
  copies: number
}

export interface Wave extends Transmission {
  readonly metre: number
  /** Infinity while its station is sending. */
  end: number
  /** The delay in each repeater, which is shorter right after another frame. */
  readonly repeaterNs: number
  /** When the first foreign signal is expected at the sender's tap. */
  meetsAt: number
}

/** A wave occupies a tap during [front, tail). `whole` says whether all of it arrives. */
export interface Arrival {
  front: number
  tail: number
  whole: boolean
}

/** A break at `metre` that splits the cable into two terminated halves during [from, until). */
export interface Partition {
  readonly metre: number
  readonly from: number
  until: number
}

/** The geometry of a cable. */
export interface Line {
  readonly nsPerMetre: number
  readonly repeaters: readonly number[]
  readonly partitions: readonly Partition[]
}

/** Fills `into` with the arrival of `wave` at `metre`. No signal crosses an open partition. */
export function arrivalAt(wave: Wave, metre: number, line: Line, into: Arrival): Arrival {
  const { partitions } = line
  const travel = travelNs(wave.metre, metre, line, wave.repeaterNs)
  into.front = wave.begin + travel
  into.tail = wave.end + travel
  into.whole = wave.whole
  for (let i = 0; i < partitions.length; i++) {
    const partition = partitions[i] as Partition
    if ((partition.metre - wave.metre) * (partition.metre - metre) > 0) continue
    const toPartition = travelNs(wave.metre, partition.metre, line, wave.repeaterNs)
    const enters = wave.begin + toPartition
    const leaves = wave.end + toPartition
    if (enters >= partition.until || leaves <= partition.from) continue
    into.whole = false
    const rest = travelNs(partition.metre, metre, line, wave.repeaterNs)
    if (enters < partition.from) into.tail = Math.min(into.tail, partition.from + rest)
    else if (leaves <= partition.until) into.front = into.tail = Number.POSITIVE_INFINITY
    else into.front = Math.max(into.front, partition.until + rest)
  }
  return into
}

export function delayNs(from: number, to: number, nsPerMetre: number): number {
  return Math.round(Math.abs(from - to) * nsPerMetre)
}

/** The propagation delay between two positions, including repeaters. */
export function travelNs(from: number, to: number, line: Line, repeaterNs: number): number {
  const travel = delayNs(from, to, line.nsPerMetre)
  return line.repeaters.length === 0
    ? travel
    : travel + repeaterNs * repeatersBetween(from, to, line.repeaters)
}

/** A tap at a repeater's own position is on the higher-numbered segment. */
export function repeatersBetween(from: number, to: number, repeaters: readonly number[]): number {
  let count = 0
  for (const metre of repeaters) if (from < metre !== to < metre) count++
  return count
}
