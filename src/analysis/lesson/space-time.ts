/** The built-in space-time diagram: the last few transmissions as they spread along the cable. */

import { countWhile } from '../../base/search.ts'
import type { RecordIndex } from '../../simulation/trace/record.ts'
import { acrossNs } from '../wire/signal.ts'
import {
  cableOf,
  overlapsOf,
  signalsOf,
  transmissionsSince,
  type WireSignal,
} from '../wire/signals.ts'
import { count } from '../wording/numbers.ts'
import { isRunByHand } from './by-hand.ts'
import type { LessonRun } from './description.ts'
import type { FigureSource, Now, Tone } from './figure.ts'
import { indexesOf, recordsOf } from './records.ts'

/** Signals on a cable: time (ns) across, position (m) down. */
export interface SpaceTime {
  readonly type: 'space-time'
  readonly from: number
  readonly to: number
  readonly metres: number
  readonly stations: readonly { readonly label: string; readonly metre: number }[]
  /** Where and when the cable is cut. */
  readonly cuts?: readonly { readonly metre: number; readonly from: number; readonly to: number }[]
  /** Convex polygons as alternating times and metres. */
  readonly signals: readonly {
    readonly polygon: readonly number[]
    readonly label: string
    readonly tone: Tone
    /** The picture's words follow the polygons of one transmission from station to station. */
    readonly transmission?: { readonly record: RecordIndex; readonly sender: string }
  }[]
  readonly marks: readonly {
    readonly time: number
    readonly metre: number
    readonly label: string
    readonly tone: Tone
  }[]
}

const TRANSMISSIONS_IN_VIEW = 6
const SLOTS_BY_HAND = 4
const MARKS_IN_VIEW = 24
const DETAILED_CROSSINGS = 12
/** The share of the view that a preamble and a jam need for their own labels. */
const LABELLED_SHARE = 0.2
const DETECTED = 'collision detected'
/** With more stations, their labels would hide the signals. */
const STATIONS_LABELLED = 6

function marksOf({ trace, setup }: LessonRun): (SpaceTime['marks'][number] & { index: number })[] {
  const senders = new Map(
    indexesOf(trace, 'transmitOpen').map((i) => [
      trace.parentOf(trace.entity(i)),
      trace.field(i, 'transmitOpen', 'sender'),
    ]),
  )
  const metres = new Map(setup.hosts.map(({ entity, metre }) => [entity, metre]))
  const records = recordsOf(trace, [
    'collision',
    'backoffOpen',
    'accepted',
    'damaged',
    'lost',
    'crash',
    'reboot',
  ]).filter((record) => record.type !== 'lost' || metres.has(record.receiver))
  return records.map((record) => {
    const { type, index, time, entity } = record
    const at = (host = -1) => ({ index, time, metre: metres.get(host) ?? 0 })
    if (type === 'crash') return { ...at(entity), label: 'crash', tone: 'loss' }
    if (type === 'reboot') return { ...at(entity), label: 'restart', tone: 'timer' }
    if (type === 'collision')
      return {
        ...at(senders.get(trace.parentOf(entity))),
        label: DETECTED,
        tone: 'loss',
      }
    if (type === 'backoffOpen')
      return {
        ...at(senders.get(entity)),
        label: `backoff ${count(record.slots, 'slot')}`,
        tone: 'timer',
      }
    return type === 'accepted'
      ? { ...at(record.receiver), label: 'received', tone: 'reply' }
      : { ...at(record.receiver), label: type, tone: 'loss' }
  })
}

/** The times in view. By hand, the view has a constant length and follows the cursor, so that nothing in it jumps. A scenario's view holds its whole story. */
function viewOf(run: LessonRun): (now: Now) => readonly [from: number, to: number] {
  const { trace, setup } = run
  const across = acrossNs(setup.cable)
  if (isRunByHand(run)) {
    const length = Math.max(SLOTS_BY_HAND * setup.cable.slotBits * setup.cable.bitNs, 4 * across)
    return ({ time, story }) =>
      story
        ? [story.fromNs, Math.max(story.fromNs + across, story.endNs, time)]
        : [Math.max(0, time - length), Math.max(length, time)]
  }
  const starts = indexesOf(trace, 'transmitOpen')
  return ({ prefix, time, until }) => {
    const first = Math.max(0, countWhile(starts, (i) => i < prefix) - TRANSMISSIONS_IN_VIEW)
    const from = trace.time(starts[first] ?? 0)
    return [from, Math.max(first === 0 ? until : time, from + 2 * across)]
  }
}

function indexed(run: LessonRun): FigureSource {
  const { trace, setup } = run
  const across = acrossNs(setup.cable)
  const viewAt = viewOf(run)
  const { metres, preambleBits, jamBits, bitNs } = setup.cable
  // A station finishes its preamble before it jams.
  const shortestNs = (preambleBits + jamBits) * bitNs
  const isCrowded = setup.hosts.length > STATIONS_LABELLED
  const marks = isCrowded ? [] : marksOf(run)
  const { partitions } = cableOf(run)
  return (now) => {
    const { time, past } = now
    const [from, to] = viewAt(now)
    const opens = transmissionsSince(run, from, trace.firstAt(Math.min(to, time + 1) + 1))
    const waves = signalsOf(run, opens, from, time)
    const isLong = to - from > DETAILED_CROSSINGS * across
    const shown = past(marks, MARKS_IN_VIEW).filter(({ label }) => !isLong || label !== DETECTED)
    // A collision has one label, unless a mark names it already and its parts have room for theirs.
    const namesParts =
      shortestNs >= LABELLED_SHARE * (to - from) &&
      shown.some((mark) => mark.label === DETECTED && mark.time >= from)
    const labelOf = (wave: WireSignal, strip: number): string => {
      if (wave.strips[strip]?.jam) return namesParts ? 'jam' : ''
      if (isCrowded) return 'frame'
      const hasEnded = wave.to <= time || !isRunByHand(run)
      const isCutShort =
        hasEnded && wave.strips.some(({ jam }) => jam) && wave.to - wave.from <= shortestNs
      if (!isCutShort) return `frame from ${wave.host.name}`
      return namesParts ? `${wave.host.name}’s preamble` : ''
    }
    return {
      type: 'space-time',
      title: `Signals on a cable of ${metres < 1000 ? `${metres} m` : `${metres / 1000} km`}`,
      from,
      to,
      metres,
      stations: setup.hosts.map(({ name, metre }) => ({ label: name, metre })),
      signals: [
        ...waves.flatMap((wave) =>
          wave.polygons.map((polygon, i) => ({
            polygon,
            label: labelOf(wave, i),
            ...(!isCrowded && { transmission: { record: wave.open, sender: wave.host.name } }),
            tone: setup.hosts.indexOf(wave.host) % 2 ? ('reply' as const) : ('request' as const),
          })),
        ),
        ...overlapsOf(waves, across).map((polygon) => ({
          polygon,
          label: namesParts ? '' : 'collision',
          tone: 'loss' as const,
        })),
      ],
      marks: shown,
      cuts: partitions.filter((cut) => cut.from <= time && cut.to > from),
    }
  }
}

/** Most lessons never show it, so the cable is indexed on first use. */
export function spaceTimeOf(run: LessonRun): FigureSource {
  let source: FigureSource | undefined
  return (now) => {
    source ??= indexed(run)
    return source(now)
  }
}
