/** Lets the inspector name messages by their labels ("PREPARE") instead of their numbers ("Send 3"). */
import type { EntityId } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { isPacketType } from '../lesson/message-fields.ts'

type LabelOf = (frameOrExchange: EntityId) => string | undefined

const labels = new WeakMap<Trace, LabelOf | undefined>()

/** Only the page sets labels. The command line's output keeps the numbers. */
export function setMessageLabels(trace: Trace, its: LabelOf | undefined): void {
  labels.set(trace, its)
}

/** Undefined if the label says no more than the packet's type, in which case the number is more useful. */
export function messageLabel(trace: Trace, frameOrExchange: EntityId): string | undefined {
  const label = labels.get(trace)?.(frameOrExchange)
  return isPacketType(label) ? undefined : label
}
