/** Injects a fault on a drawn message, as its menu does. */
import type { Intervention } from '../../../simulation/trace/run-inputs.ts'
import { lessonModelOf } from '../../../ui/drawing/picture/load-model.ts'
import type { Store } from '../../../ui/store/app-state.ts'

export interface MessageFault extends Pick<Intervention, 'action' | 'amount'> {
  /** The start of the message's label. Without it, the fault strikes the first message. */
  readonly label?: string
  /** The one receiver of a multicast that it strikes. */
  readonly receiver?: string
  readonly afterNs?: number
}

export function strike(
  state: Store,
  { label = '', receiver, afterNs = 0, ...fault }: MessageFault,
) {
  const { items, trace } = lessonModelOf(state.run)
  const message = items.all.find(
    (item) =>
      item.type === 'message' && item.label.startsWith(label) && trace.time(item.at) >= afterNs,
  )
  if (!message) throw new Error(`${state.document.id} draws no message “${label}”.`)
  const target = [trace.nameOf(message.entity), receiver].filter(Boolean).join('@')
  state.intervene({ time: trace.time(message.at), target, ...fault })
}
