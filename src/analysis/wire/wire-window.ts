/** Computes the contents of a window on the cable: signals as polygons, their overlaps and their outcomes. */
import type { EntityId, RecordIndex } from '../../trace/record.ts'
import { type Meet, meetsOf } from '../meets.ts'
import { lineOf } from '../signal.ts'
import { type Strip, stripsOf } from '../strips.ts'
import { SpanKind } from '../timeline/spans.ts'
import { intersection, type Polygon, polygonOf } from './polygons.ts'
import type { WireSign } from './signs.ts'
import type { WinRun } from './wins.ts'
import type { WireHost, WireIndex } from './wire-index.ts'

export interface WireWave {
  readonly slot: number
  readonly record: RecordIndex
  readonly frame: EntityId
  readonly host: WireHost
  readonly hue: 'request' | 'reply' | 'other'
  /** The times, in ns, at which its first and last bits leave the tap. */
  readonly from: number
  readonly to: number
  /** 0 means whole, 1 jammed, and 2 cut off by a power loss. */
  readonly how: number
  readonly strips: readonly Strip[]
  /** There is one polygon for each strip. */
  readonly polygons: readonly Polygon[]
}

export interface WireWindow {
  readonly from: number
  readonly to: number
  readonly waves: readonly WireWave[]
  /** The regions in which two signals overlap and neither can be read. */
  readonly overlaps: readonly Polygon[]
  /** The points at which signal fronts met on an idle cable. */
  readonly meets: readonly Meet[]
  readonly signs: readonly WireSign[]
  readonly wins: readonly WinRun[]
  /** There are too many signals to draw, so the view shows the share of time that each machine transmits. */
  readonly dense: boolean
  /** The number of signals, whether drawn or not. */
  readonly count: number
}

/** Above this many, signals are not drawn individually. */
export const WAVES_MOST = 2000
/** Above this many signals, overlaps are omitted and only a star marks each collision. */
const OVERLAPS_MOST = 600
const SIGNS_MOST = 400
/** Each signal is intersected with this many predecessors. More simultaneous signals would add no visible region. */
const BACK = 6
const KEPT = 4096
const HUES: Readonly<Record<number, WireWave['hue']>> = {
  [SpanKind.request]: 'request',
  [SpanKind.reply]: 'reply',
}

export class WireWindows {
  private readonly index: WireIndex
  private readonly waves = new Map<number, WireWave>()
  private readonly overlaps = new Map<number, readonly Polygon[]>()
  private partitions = ''

  constructor(index: WireIndex) {
    this.index = index
  }

  /** Omits everything at or after `until` (ns). With more than `most` signals, none is drawn individually. */
  show(from: number, to: number, until: number, most = WAVES_MOST): WireWindow {
    const { index } = this
    const end = Math.min(to, until)
    this.forget()
    const count = index.countIn(from, end)
    const dense = count > Math.min(most, WAVES_MOST)
    const waves: WireWave[] = []
    if (!dense)
      index.each(from, end, (slot) => {
        waves.push(this.wave(slot))
      })
    const overlaps: Polygon[] = []
    const few = waves.length <= OVERLAPS_MOST
    if (few)
      waves.forEach((wave, i) => {
        overlaps.push(...this.overlapsOf(wave, waves.slice(Math.max(0, i - BACK), i)))
      })
    const meets = few ? meetsOf(waves, index.cable.nsPerMetre, index.across) : []
    return {
      from,
      to: end,
      waves,
      overlaps,
      meets: meets.filter(({ time }) => time >= from && time < end),
      signs: this.signs(from, end),
      wins: index.wins.within(from, end, until),
      dense,
      count,
    }
  }

  /** Returns no signs if there are too many to draw, since the density shows them instead. */
  private signs(from: number, to: number): WireSign[] {
    const { signs } = this.index
    const first = signs.from(from)
    const last = signs.from(to)
    if (last - first > SIGNS_MOST) return []
    return Array.from({ length: last - first }, (_, i) => signs.at(first + i))
  }

  /** A finished signal's shape stays cached until the cable is cut or repaired, or the cache is full. */
  private forget(): void {
    const partitions = this.index.partitions.map(({ from, to }) => `${from} ${to}`).join()
    if (partitions === this.partitions && this.waves.size < KEPT) return
    this.partitions = partitions
    this.waves.clear()
    this.overlaps.clear()
  }

  private wave(slot: number): WireWave {
    const known = this.waves.get(slot)
    if (known) return known
    const { index } = this
    const host = index.senderOf(slot)
    const from = index.waves.start(slot)
    const to = index.endOf(slot)
    const jamFrom = index.jams.get(slot) ?? Number.POSITIVE_INFINITY
    const repeaterNs = index.held[slot] as number
    const line = lineOf(index.cable, index.partitions)
    const strips = stripsOf({ source: host.metre, from, to, jamFrom, repeaterNs }, line)
    const wave: WireWave = {
      slot,
      record: index.waves.record(slot),
      frame: index.waves.entity(slot),
      host,
      hue: HUES[index.waves.kind(slot)] ?? 'other',
      from,
      to,
      how: index.ended.get(slot) ?? 0,
      strips,
      polygons: strips.map((strip) => polygonOf(strip, line.nsPerMetre)),
    }
    if (Number.isFinite(index.waves.end(slot))) this.waves.set(slot, wave)
    return wave
  }

  private overlapsOf(wave: WireWave, before: readonly WireWave[]): readonly Polygon[] {
    const known = this.overlaps.get(wave.slot)
    if (known) return known
    const { across } = this.index
    const found: Polygon[] = []
    for (const other of before) {
      if (other.to + across <= wave.from || wave.to + across <= other.from) continue
      for (const one of wave.polygons)
        for (const two of other.polygons) {
          const region = intersection(one, two)
          if (region.length > 0) found.push(region)
        }
    }
    if (this.waves.has(wave.slot) && before.length === BACK) this.overlaps.set(wave.slot, found)
    return found
  }
}
