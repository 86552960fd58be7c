/** The reasons of the layers below every lesson's protocol. */
import { Kind } from '../../../simulation/trace/kinds.ts'
import type { Decision } from '../../../simulation/trace/work.ts'
import type { Lesson, Packet } from '../description.ts'
import type { WorkDraft } from '../work.ts'
import { ReasonContext } from './context.ts'
import { addDiskReasons } from './disks.ts'
import { addExchangeReasons } from './exchanges.ts'
import { addFrameReasons } from './frames.ts'

export function addSharedReasons(
  lesson: Lesson,
  work: WorkDraft,
  defaultLabel: (packet: Packet) => string,
): void {
  const context = new ReasonContext(lesson, work, defaultLabel)
  addExchangeReasons(context)
  addFrameReasons(context)
  addDiskReasons(context)
}

/** In a large system, it is routine that a search ends at its first answer, and that a kernel drops a packet that nobody awaits. */
export function markHousekeeping({ trace }: Lesson, work: WorkDraft): void {
  const isRoutine = ({ at, rule }: Decision): boolean =>
    rule === 'stops waiting' ||
    (trace.kind(at) === Kind.ignored && trace.field(at, 'ignored', 'reason') !== 'checksum')
  work.reword((each) => (each.isShared && isRoutine(each) ? { ...each, isRoutine: true } : each))
}
