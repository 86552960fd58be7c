/** The records behind an event, along a path that leads to an injected fault if there is one. */

import { EntityType } from '../../trace/entities.ts'
import { Kind } from '../../trace/kinds.ts'
import { type EntityId, NONE, type RecordIndex } from '../../trace/record.ts'
import { countBelow } from '../../trace/search.ts'
import type { Trace } from '../../trace/trace.ts'
import { causeOf, isWakeUp } from '../why.ts'
import { indexesOf } from './records.ts'

const RECORDS_SEARCHED = 50_000
/** Enough to find the few causes that are shown. */
const RECORDS_FOLLOWED = 2000

/** A Receive that timed out missed whatever was lost on the way to its host meanwhile. */
function missedByReceive(trace: Trace, index: RecordIndex): RecordIndex {
  if (!isWakeUp(trace, index) || trace.field(index, 'change:state', 'before') !== 'receiving')
    return NONE
  const host = trace.within(trace.entity(index), EntityType.host)
  const losses = indexesOf(trace, 'lost')
  return (
    losses
      .slice(countBelow(losses, trace.because(index)), countBelow(losses, index))
      .findLast((lost) => trace.field(lost, 'lost', 'receiver') === host) ?? NONE
  )
}

type CausesOf = (record: RecordIndex) => readonly RecordIndex[]

/** The deciding cause comes first. Other traffic only delays a message, so its wait for the cable is passed over. */
function causesIn(trace: Trace, isMessage: (frame: EntityId) => boolean): CausesOf {
  return (record) => {
    const frame =
      trace.kind(record) === Kind.transmitOpen ? trace.parentOf(trace.entity(record)) : NONE
    const [queued = record] = frame !== NONE && isMessage(frame) ? trace.recordsOf(frame) : []
    if (queued < record) return [queued]
    return [causeOf(trace, record, true), missedByReceive(trace, record), trace.cause(record)]
  }
}

/** The shortest path, so that it does not wander through bystanders. */
function pathToFault(
  causesOf: CausesOf,
  subject: RecordIndex,
  faults: readonly RecordIndex[],
): RecordIndex[] | null {
  const earliest = Math.min(...faults)
  const effectOf = new Map([[subject, NONE]])
  for (const at of effectOf.keys()) {
    if (faults.includes(at)) {
      const path: RecordIndex[] = []
      for (let each = at; each !== NONE; each = effectOf.get(each) ?? NONE) path.push(each)
      return path.reverse()
    }
    if (effectOf.size > RECORDS_SEARCHED) break
    for (const cause of causesOf(at))
      if (cause >= earliest && cause < at && !effectOf.has(cause)) effectOf.set(cause, at)
  }
  return null
}

/** From the subject backwards. `faults` holds lists of intervention records, the preferred list first. */
export function pathBehind(
  trace: Trace,
  subject: RecordIndex,
  faults: readonly (readonly RecordIndex[])[],
  isMessage: (frame: EntityId) => boolean,
): RecordIndex[] {
  const causesOf = causesIn(trace, isMessage)
  for (const some of faults) {
    const found = pathToFault(causesOf, subject, some)
    if (found) return found
  }
  const path = [subject]
  for (
    let at = subject;
    path.length < RECORDS_FOLLOWED && trace.kind(at) !== Kind.processCreated;
  ) {
    at = causesOf(at)[0] ?? NONE
    if (at === NONE) break
    path.push(at)
  }
  return path
}
