/**
 * The long strip on which a sandbox's Timeline lies. Its unit is about a second of watching. The place of an instant depends only
 * on what precedes it, so the strip scrolls and nothing on it ever moves.
 */
import type { LessonModel } from '../../../../analysis/lesson/model.ts'
import { indexesOf } from '../../../../analysis/lesson/records.ts'
import { transitNs } from '../../../../analysis/sandbox/progress.ts'
import { routineOf } from '../../../../analysis/sandbox/routine.ts'
import { type Scale, withInverse } from '../../../../analysis/timeline/axis.ts'
import { countWhile } from '../../../../base/search.ts'
import { NS_PER_MS } from '../../../../base/time-units.ts'

/** A stretch with one scale. It lasts until the next. */
export interface Stretch {
  readonly time: number
  readonly place: number
  /** The time that one unit of the strip stands for. */
  readonly paceNs: number
  /** The axis may name its start, because something happens there. */
  readonly isEvent: boolean
}

export type Strip = readonly Stretch[]

/** In a wait, each doubling of its length takes this many units: after a new event, and after a repeat. */
const DOUBLING = { event: 0.3, repeat: 0.06 }
/** The scale until the first message. A station's frame is no message, and its signal needs only microseconds. */
const FIRST_PACE_NS = { machines: NS_PER_MS, stations: 1e3 }
const LONGEST_WAIT_NS = 1e15

/** At a constant pace, the units that a new message takes to cross, and those of any other second of watching. */
const PACED = { crossing: 2.4, second: 0.25 }

const along = ({ time, place, paceNs }: Stretch, at: number): number => place + (at - time) / paceNs

/** The strip as it is known at `now`. Its latest stretch goes on beyond that, whatever happens there. */
export function stripUntil(strip: Strip, now: number): Scale {
  const lastWhere = (isBefore: (stretch: Stretch) => boolean): Stretch =>
    strip[
      Math.max(0, countWhile(strip, (each) => each.time <= now && isBefore(each)) - 1)
    ] as Stretch
  return withInverse(
    (at) =>
      along(
        lastWhere(({ time }) => time <= at),
        at,
      ),
    (at) => {
      const { time, place, paceNs } = lastWhere((each) => each.place <= at)
      return time + (at - place) * paceNs
    },
  )
}

interface Happening {
  readonly time: number
  readonly isNew: boolean
  /** Of a new message. */
  readonly transit?: number | undefined
}

function happeningsOf(model: LessonModel): Happening[] {
  const { trace, unfolded, setup } = model
  const routine = routineOf(model)
  const ofItems = unfolded.all.flatMap((item): Happening[] => {
    const isNew = !routine.has(item)
    const transits = item.arrivals.map((arrival) => transitNs(model, item, arrival))
    const transit = Math.max(0, ...transits.filter(Number.isFinite)) || undefined
    const ends = isNew ? [item.end, ...item.arrivals.map(({ at }) => at)] : []
    return [
      { time: trace.time(item.at), isNew, transit: isNew ? transit : undefined },
      ...ends.filter((at) => at < trace.length).map((at) => ({ time: trace.time(at), isNew })),
    ]
  })
  const hasStations = setup.hosts.every(({ station }) => station)
  const signals = hasStations ? (['transmitOpen', 'transmitClose'] as const) : []
  const others = (['intervention', ...signals] as const)
    .flatMap((type) => indexesOf(trace, type))
    .map((at) => ({ time: trace.time(at), isNew: true }))
  return [...ofItems, ...others].sort((a, b) => a.time - b.time)
}

/**
 * A new message takes one unit to cross, and any other time is logarithmic since the last event. If `secondNs` pass in
 * each second, the other time is even instead, so that timeouts can be compared.
 * After a message of 1 ms, each doubling of a wait takes 0.3 units. So a timeout of 100 ms takes about 2 units, and one
 * of 10 s about 4.
 */
function layOut(model: LessonModel, secondNs: number | undefined): Strip {
  const strip: Stretch[] = []
  const hasStations = model.setup.hosts.every(({ station }) => station)
  let paceNs = FIRST_PACE_NS[hasStations ? 'stations' : 'machines']
  let busyUntil = 0
  const add = (time: number, look: Omit<Stretch, 'time' | 'place'>): void => {
    const last = strip.at(-1)
    strip.push({ time, place: last ? along(last, time) : 0, ...look })
  }
  const happenings = [{ time: 0, isNew: true }, ...happeningsOf(model)] as Happening[]
  for (const [i, { time, isNew, transit }] of happenings.entries()) {
    const next = happenings[i + 1]?.time ?? LONGEST_WAIT_NS
    // Messages that are in flight together share the scale of the slowest.
    if (transit)
      paceNs = Math.max(time < busyUntil ? paceNs : 0, transit / (secondNs ? PACED.crossing : 1))
    busyUntil = Math.max(busyUntil, time + (transit ?? 0))
    if (time < busyUntil || isNew) add(time, { paceNs, isEvent: isNew })
    const units = DOUBLING[isNew || time < busyUntil ? 'event' : 'repeat']
    const start = Math.max(busyUntil, isNew ? time + DOUBLING.event * paceNs : time)
    if (secondNs && start < next)
      add(start, { paceNs: secondNs / PACED.second, isEvent: start === time })
    else
      for (let from = start, length = paceNs; from < next; from += length, length *= 2)
        add(from, { paceNs: length / units, isEvent: false })
  }
  return strip
}

const strips = new WeakMap<LessonModel, Strip>()

export function stripOf(model: LessonModel, secondNs: number | undefined): Strip {
  const strip = strips.get(model) ?? layOut(model, secondNs)
  strips.set(model, strip)
  return strip
}
