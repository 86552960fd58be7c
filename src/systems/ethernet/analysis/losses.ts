/** Which frames are sent but lost, and why their senders do not notice. */

import type {
  EntityId,
  Lesson,
  LessonRecord,
  RecordIndex,
  Trace,
  WorkDraft,
} from '../../../analysis/api.ts'
import { EntityType, eachRecordOf, hostName, indexesOf } from '../../../analysis/api.ts'

export type Arrival = LessonRecord<'accepted' | 'damaged' | 'lost' | 'overrun'>

export function unnoticedReason(trace: Trace, arrival: Arrival | undefined): string {
  const receiver =
    arrival && arrival.receiver >= 0 ? hostName(trace, arrival.receiver) : 'the receiver'
  const fact =
    arrival?.type === 'lost' && arrival.reason === 'powerOff' ? 'was down' : 'missed the frame'
  return `without acknowledgements it cannot know that ${receiver} ${fact}`
}

/** By frame: its last attempt, and that attempt's loss if no station receives it. */
export function lastAttemptsOf({ trace }: Lesson): {
  lastAttempts: ReadonlyMap<EntityId, RecordIndex>
  losses: ReadonlyMap<EntityId, Arrival>
} {
  const frameOf = (at: RecordIndex): EntityId => trace.within(trace.entity(at), EntityType.frame)
  const lastAttempts = new Map<EntityId, RecordIndex>()
  for (const at of indexesOf(trace, 'transmitOpen')) lastAttempts.set(frameOf(at), at)
  const losses = new Map<EntityId, Arrival>()
  for (const loss of eachRecordOf(trace, ['lost', 'damaged'])) {
    const frame = frameOf(loss.index)
    if (loss.index > (lastAttempts.get(frame) ?? 0)) losses.set(frame, loss)
  }
  for (const at of indexesOf(trace, 'accepted')) losses.delete(frameOf(at))
  return { lastAttempts, losses }
}

/** An isolation may be taken for a break in the cable, so signals that cross it need a reason. */
export function addSharedCable(work: WorkDraft): void {
  const reason = 'this partition blocks only reception, not signals'
  for (const { at, isolated = [] } of work.model.partitions)
    for (const host of isolated) work.because(at, host, 'can still collide', reason)
}
