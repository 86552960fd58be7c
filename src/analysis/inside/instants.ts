/** The instants of a level at which the arrow keys stop. */
import { distinctAscending } from '../../base/arithmetic.ts'
import type { EntityId, RecordIndex } from '../../simulation/trace/record.ts'
import type { Item } from '../lesson/model.ts'
import type { Level } from './level.ts'

/** A machine's bars and the ends of its arrows. The Wire has no bars, and draws the states of its interface instead. */
function recordsOn(level: Level, host: EntityId): RecordIndex[] {
  const { trace, setup, unfolded } = level.chart()
  const ofItem = ({ type, node, at, end, arrivals }: Item): RecordIndex[] => [
    ...(node.host !== host ? [] : type === 'message' ? [at] : [at, end]),
    ...arrivals.flatMap((arrival) => (arrival.to.host === host ? arrival.at : [])),
  ]
  const tap = level.kind === 'frame' && setup.hosts.find(({ entity }) => entity === host)
  return [
    ...(unfolded.all.length > 0 ? unfolded.all : level.traffic()).flatMap(ofItem),
    ...(tap
      ? trace.recordsOf(tap.interface, trace.firstAt(level.from), trace.firstAt(level.to + 1))
      : []),
  ]
}

/** When something begins or ends in the level, or only on one of its machines. */
export function instantsOf(level: Level, host?: EntityId): number[] {
  const { trace } = level.chart()
  const records = host === undefined ? level.events.map(({ at }) => at) : recordsOn(level, host)
  const general = host === undefined ? [level.from, ...level.pace().changesNs, level.to] : []
  const times = records.flatMap((at) => (at < trace.length ? trace.time(at) : []))
  return distinctAscending([...general, ...times]).filter(
    (ns) => level.from <= ns && ns <= level.to,
  )
}
