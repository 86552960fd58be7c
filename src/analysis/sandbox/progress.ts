/** How far a message has come at an instant, judged only from what has happened by then. */
import { HELD_US } from '../../trace/calls.ts'
import { EntityType } from '../../trace/entities.ts'
import { Kind } from '../../trace/kinds.ts'
import { NONE, type RecordIndex } from '../../trace/record.ts'
import { NS_PER_US } from '../../trace/time-units.ts'
import type { Item, LessonModel } from '../lesson/model.ts'

type Arrival = Item['arrivals'][number]
type Run = Pick<LessonModel, 'trace' | 'setup'>

export interface Instant {
  readonly prefix: number
  readonly time: number
}

/** Where a message stands whose time is unknown or that is held, and where one stops that has been dropped or cut off. */
const HALFWAY = 0.5
/** The stages of a machine's costs that a frame passes between the cable and the kernel. */
const RECEIVING = ['interface, each end', 'from interface', 'protocol in']

const isFrame = ({ trace, setup }: Run, { entity }: Item): boolean =>
  !setup.protocol && entity !== NONE && trace.typeOf(entity) === EntityType.frame

/** The start of a frame's latest transmission, if it has had one. */
export function transmissionOf(run: Run, item: Item, prefix: number): RecordIndex | undefined {
  const { trace } = run
  if (!isFrame(run, item)) return item.at
  return trace
    .childrenOf(item.entity)
    .flatMap((attempt) => trace.recordsOf(attempt, 0, prefix))
    .findLast((record) => trace.kind(record) === Kind.transmitOpen)
}

/**
 * The time that a message needs if nothing is in its way. A protocol draws it when it sends the message. A frame's real
 * time depends on what its receiver does meanwhile, so this is the time on the cable and in an idle kernel. It is
 * infinite where it cannot be known in advance, as for a transfer of many frames.
 */
export function transitNs(run: Run, item: Item, { to, at }: Arrival): number {
  const { trace, setup } = run
  if (setup.protocol && at !== NONE) return trace.time(at) - trace.time(item.at)
  if (!isFrame(run, item)) return Infinity
  const queued = trace.recordsOf(item.entity).find((each) => trace.kind(each) === Kind.frameQueued)
  const bytes = queued === undefined ? 0 : trace.field(queued, 'frameQueued', 'bytes')
  const { preset } = setup.hosts.find(({ entity }) => entity === to.host) ?? {}
  return setup.costs
    .filter((row) => row.preset === preset && RECEIVING.includes(row.stage))
    .reduce(
      (sum, { nanos, nanosPerByte }) => sum + nanos + nanosPerByte * bytes,
      (8 * bytes + setup.cable.preambleBits) * setup.cable.bitNs,
    )
}

export const isHeld = (transit: number): boolean => transit >= HELD_US * NS_PER_US

/** When the fault took place that makes a protocol lose a message, whatever happens afterwards. */
function doomedAt({ trace, setup }: Run, { at, lost }: Arrival): number {
  const isStruck = setup.protocol && lost && lost !== 'host down' && trace.kind(at) === Kind.lost
  return isStruck && trace.because(at) !== NONE ? trace.time(trace.because(at)) : Infinity
}

/** From 0 to 1. A frame that waits for the cable has not left, and one that waits for its receiver has come all the way. */
export function progressAt(run: Run, item: Item, arrival: Arrival, now: Instant): number {
  const start = transmissionOf(run, item, now.prefix)
  const transit = transitNs(run, item, arrival)
  if (start === undefined) return 0
  if (isHeld(transit)) return HALFWAY
  const partAt = (time: number): number => (time - run.trace.time(start)) / Math.max(1, transit)
  const limit = Math.max(HALFWAY, partAt(doomedAt(run, arrival)))
  return Math.max(0, Math.min(partAt(now.time), limit, 1))
}
