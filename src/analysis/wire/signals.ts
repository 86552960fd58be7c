/** The signals on a single cable during a range of time, as polygons in time and position. */

import { countBelow } from '../../base/search.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { type NetworkSetup, networkOfFrame } from '../../simulation/trace/networks.ts'
import { partitionMetre } from '../../simulation/trace/partition-place.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { CableSetup, HostSetup, RunSetup } from '../../simulation/trace/setup.ts'
import type { LessonRun } from '../lesson/description.ts'
import { indexesOf } from '../lesson/records.ts'
import { meetsOf } from './meets.ts'
import { intersection, type Polygon, polygonOf } from './polygons.ts'
import { acrossNs, heldNs, type Line, lineOf } from './signal.ts'
import { isAt, type Strip, stripsOf } from './strips.ts'

export interface WireSignal {
  readonly open: RecordIndex
  readonly frame: EntityId
  readonly host: HostSetup
  /** The times, in ns, at which its first and last bits leave the tap. */
  readonly from: number
  readonly to: number
  readonly strips: readonly Strip[]
  /** One for each strip. */
  readonly polygons: readonly Polygon[]
}

/** Each signal is intersected with this many predecessors. More would add no visible region. */
const PREDECESSORS = 6

/** A signal has left the cable once this many later ones have begun. */
const MOST_AT_ONCE = 1024

/** The setup with one of its networks as the cable, and with only the machines on that. */
export function onNetwork(setup: RunSetup, cable: NetworkSetup): RunSetup {
  if (!setup.networks) return setup
  const hosts = setup.hosts.flatMap((host) => {
    const tap = cable.attachments.find((each) => each.host === host.entity)
    return tap ? { ...host, metre: tap.metre, interface: tap.interface } : []
  })
  return { ...setup, cable, hosts }
}

/** Whether a record of a frame or of one of its attempts belongs to the setup's cable. */
export const isOnCable = ({ trace, setup }: LessonRun, record: RecordIndex): boolean =>
  !setup.networks ||
  networkOfFrame(trace, setup, trace.within(trace.entity(record), EntityType.frame)).entity ===
    setup.cable.entity

/** The cable, with every cut that it has during the run. */
export function cableOf({ trace, setup }: LessonRun): Line {
  const metreOf = (i: RecordIndex): number =>
    partitionMetre(trace.read(i, ['cableCut', 'cableHealed']))
  const isOwn = (i: RecordIndex): boolean =>
    !setup.networks || trace.entity(i) === setup.cable.entity
  const cuts = indexesOf(trace, 'cableCut')
    .filter(isOwn)
    .map((cut) => {
      const repair = indexesOf(trace, 'cableHealed').find(
        (i) => i > cut && isOwn(i) && metreOf(i) === metreOf(cut),
      )
      const to = repair === undefined ? Number.POSITIVE_INFINITY : trace.time(repair)
      return { metre: metreOf(cut), from: trace.time(cut), to }
    })
  return lineOf(setup.cable, cuts)
}

/** The transmissions among the first `prefix` records that may still be on the cable at `from`. */
export function transmissionsSince(
  { trace, setup: { cable } }: LessonRun,
  from: number,
  prefix: number,
): RecordIndex[] {
  const opens = indexesOf(trace, 'transmitOpen')
  const begun = countBelow(opens, trace.firstAt(from))
  const recent = opens.slice(Math.max(0, begun - MOST_AT_ONCE), begun)
  const bits = Math.max(0, ...recent.map((open) => trace.field(open, 'transmitOpen', 'bits')))
  const oldest = from - (bits + cable.jamBits) * cable.bitNs - 2 * acrossNs(cable)
  return opens.slice(countBelow(opens, trace.firstAt(oldest)), countBelow(opens, prefix))
}

/** Returns the signals of some transmissions, except those that have left the cable by `since`. A cut after `now` is ignored. */
export function signalsOf(
  run: LessonRun,
  opens: readonly RecordIndex[],
  since = 0,
  now = Number.POSITIVE_INFINITY,
): WireSignal[] {
  const { trace, setup } = run
  const { cable } = setup
  const line = cableOf(run)
  const closes = indexesOf(trace, 'transmitClose')
  const timeOf = (record = NONE): number =>
    record === NONE ? Number.POSITIVE_INFINITY : trace.time(record)
  return opens.flatMap((open) => {
    const { entity, sender, bits, time: from } = trace.read(open, 'transmitOpen')
    const host = setup.hosts.find((each) => each.entity === sender)
    const close = trace.closeOf(open)
    const to = close === NONE ? from + bits * cable.bitNs : trace.time(close)
    if (!host || !isOnCable(run, open) || to + acrossNs(cable) < since) return []
    const jamFrom = timeOf(trace.recordsOf(entity).find((i) => trace.kind(i) === Kind.jamOpen))
    const idle = Math.abs(from - timeOf(closes[countBelow(closes, open) - 1]))
    // Any other cut would leave a seam in a signal that it has not touched.
    const partitions = line.partitions.filter(
      (cut) => cut.from <= now && cut.from < to + acrossNs(cable) && cut.to > from,
    )
    const strips = stripsOf(
      { source: host.metre, from, to, jamFrom, repeaterNs: heldNs(cable, idle) },
      { ...line, partitions },
    )
    const polygons = strips.map((strip) => polygonOf(strip, line.nsPerMetre))
    return [
      { open, frame: trace.within(entity, EntityType.frame), host, from, to, strips, polygons },
    ]
  })
}

/** The regions in which two signals overlap, so that neither can be read. */
export function overlapsOf(signals: readonly WireSignal[], across: number): Polygon[] {
  return signals.flatMap((signal, i) =>
    signals
      .slice(Math.max(0, i - PREDECESSORS), i)
      .filter((other) => other.to + across > signal.from)
      .flatMap((other) =>
        signal.polygons.flatMap((one) => other.polygons.map((two) => intersection(one, two))),
      )
      .filter((region) => region.length > 0),
  )
}

/** A signal and the first that it collides with, in the order of `signals`. Empty if it meets none. */
export function firstCollisionOf(
  own: WireSignal,
  signals: readonly WireSignal[],
  cable: CableSetup,
): WireSignal[] {
  const across = acrossNs(cable)
  const [first] = signals
    .filter(
      (other) => other !== own && other.from < own.to + across && own.from < other.to + across,
    )
    .map((other) => (other.open < own.open ? [other, own] : [own, other]))
    .flatMap((pair) => collisionPointsOf(pair, cable).map(({ time }) => ({ time, pair })))
    .sort((a, b) => a.time - b.time)
  return first?.pair ?? []
}

/** Where two fronts meet, and where a station begins to send into a signal that has reached its tap. */
export function collisionPointsOf(
  signals: readonly WireSignal[],
  cable: CableSetup,
): { time: number; metre: number }[] {
  const { nsPerMetre } = cable
  const meets = meetsOf(signals, nsPerMetre, acrossNs(cable))
  // The simulator rounds delays to whole ns.
  const atTaps = signals
    .filter((own) => !meets.some(({ left, right }) => left === own || right === own))
    .filter((own) =>
      signals.some(
        (other) => other !== own && isAt(other.strips, nsPerMetre, own.from + 1, own.host.metre),
      ),
    )
    .map(({ from, host }) => ({ time: from, metre: host.metre }))
  return [...meets, ...atTaps].sort((a, b) => a.time - b.time)
}
