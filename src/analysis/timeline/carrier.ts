/** Tracks every transmission and when other taps sense it, with the same propagation as on the stage. */
import type { EntityId, RecordIndex } from '../../trace/record.ts'
import type { CableSetup } from '../../trace/setup.ts'
import { acrossNs, heldNs, type Line, lineOf } from '../signal.ts'
import { passageAt, type Strip, stripsOf } from '../strips.ts'
import { type SpanKind, Spans } from './spans.ts'
import type { HostTrack } from './tracks.ts'

/** The number of cached shapes. Every row of a window needs the same ones. */
const KEPT = 4096
/** A tap exactly at a partition counts as this many metres beyond it, whichever side the signal comes from. */
const BEHIND = 1e-6

/** What happens to a signal on its way to a tap. */
type Course = 'clear' | 'cut off' | 'changed'

export class Carrier {
  /** `extra` is the sender's ordinal. */
  readonly spans = new Spans()
  /** For each slot, the time in ns from the end of the previous transmission to the start of this one. */
  private readonly idle: number[] = []
  private readonly open = new Map<RecordIndex, number>()
  private readonly partitions: { metre: number; from: number; to: number }[] = []
  private readonly shapes = new Map<number, readonly Strip[]>()
  private lastEnd = Number.NEGATIVE_INFINITY

  begins(
    time: number,
    kind: SpanKind,
    record: RecordIndex,
    frame: EntityId,
    host: HostTrack,
  ): void {
    this.open.set(record, this.spans.open(time, kind, record, frame, host.ordinal))
    this.idle.push(time - this.lastEnd)
  }

  /** Ends the transmission that `record` opened. */
  ends(record: RecordIndex, time: number): void {
    this.lastEnd = time
    const slot = this.open.get(record)
    this.open.delete(record)
    if (slot !== undefined) this.spans.close(slot, time)
  }

  partition(metre: number, time: number): void {
    this.partitions.push({ metre, from: time, to: Number.POSITIVE_INFINITY })
    this.shapes.clear()
  }

  healed(metre: number, time: number): void {
    for (const partition of this.partitions)
      if (partition.metre === metre && !Number.isFinite(partition.to)) partition.to = time
    this.shapes.clear()
  }

  /** Visits each interval (ns) that touches [from, to] and in which `own` senses another machine's signal. */
  sensedBy(
    own: HostTrack,
    { hosts, cable }: { readonly hosts: readonly HostTrack[]; readonly cable: CableSetup },
    [from, to]: readonly [number, number],
    visit: (from: number, to: number) => void,
  ): void {
    const { spans } = this
    const sense = (comes: number, goes: number): void => {
      if (comes <= to && goes >= from) visit(comes, goes)
    }
    spans.each(from - acrossNs(cable), to, (slot) => {
      const sender = hosts[spans.extra(slot)]
      if (!sender || sender === own) return
      const course = this.courseOf(slot, sender.metre, own.metre, cable)
      if (course === 'cut off') return
      if (course === 'clear') {
        const way = Math.abs(sender.metre - own.metre) * cable.nsPerMetre
        return sense(spans.start(slot) + way, spans.end(slot) + way)
      }
      for (const strip of this.shapeOf(slot, sender.metre, cable)) {
        const tap = Math.max(0, Math.min(cable.metres, own.metre + strip.towards * BEHIND))
        const passage = passageAt(strip, cable.nsPerMetre, tap)
        if (passage) sense(...passage)
      }
    })
  }

  /** Nearly all of the thousands of signals in view arrive unchanged or not at all. Only the rest need a shape. */
  private courseOf(slot: number, source: number, tap: number, cable: CableSetup): Course {
    const low = Math.min(source, tap)
    const high = Math.max(source, tap)
    let isChanged = cable.repeaters?.some((metre) => metre > low && metre <= high)
    for (const { metre, from, to } of this.partitions) {
      const start = this.spans.start(slot)
      const gone = this.spans.end(slot) + acrossNs(cable)
      if (metre < low || metre > high || from > gone || to < start) continue
      if (from <= start && to >= gone) return 'cut off'
      isChanged = true
    }
    return isChanged ? 'changed' : 'clear'
  }

  private shapeOf(slot: number, source: number, cable: CableSetup): readonly Strip[] {
    const known = this.shapes.get(slot)
    if (known) return known
    const to = this.spans.end(slot)
    const signal = {
      source,
      from: this.spans.start(slot),
      to,
      // A jam is sensed as ordinary carrier.
      jamFrom: Number.POSITIVE_INFINITY,
      repeaterNs: heldNs(cable, this.idle[slot] as number),
    }
    const line: Line = lineOf(cable, this.partitions)
    const shape = stripsOf(signal, line)
    if (this.shapes.size >= KEPT) this.shapes.clear()
    if (Number.isFinite(to)) this.shapes.set(slot, shape)
    return shape
  }
}
