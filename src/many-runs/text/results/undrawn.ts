/** Names the messages on the network for which a lesson has no arrow, so that no gap in a figure passes for silence. */

import { defaultStyle } from '../../../analysis/lesson/defaults.ts'
import type { Packet } from '../../../analysis/lesson/description.ts'
import { nameOf } from '../../../analysis/lesson/message-fields.ts'
import type { Item, LessonModel } from '../../../analysis/lesson/model.ts'
import { isInBuild } from '../../../analysis/timeline/detail.ts'

/** More would not be read. */
const MOST_KINDS = 6

const defaultNameOf = (packet: Packet): string => defaultStyle(packet).name ?? packet.type

function kindOf(packet: Packet, drawn: ReadonlySet<string>): string {
  const { type, isRetransmission } = packet
  if (type === 'REPLY') return 'some replies'
  if (type === 'SEND' && isRetransmission) return 'some retransmissions'
  const name = defaultNameOf(packet)
  return drawn.has(name) ? `some ${name}` : name
}

/** `drawn` has the messages that the figure draws. A build has its own remark. */
export function undrawnKinds(
  model: LessonModel,
  messages: readonly Item[],
  fromNs: number,
  endNs: number,
  drawn: readonly Item[],
): string[] {
  const { trace } = model
  const arrows = new Set(messages.map(({ at }) => at))
  const undrawn = model
    .packets()
    // A message within one machine has no frame, and its exchange stands for it.
    .filter(({ entity, exchange, sent }) => entity !== exchange && !arrows.has(sent))
    .filter(({ sent }) => fromNs <= trace.time(sent) && trace.time(sent) <= endNs)
    .filter(({ sent }) => !isInBuild(model, { at: sent }))
  // A lesson may give an arrow another name than its packet has, such as POLL for POLL LOAD.
  const records = new Set(drawn.map(({ at }) => at))
  const packets = model.packets().filter(({ sent }) => records.has(sent))
  const names = new Set([...drawn.map(nameOf), ...packets.map(defaultNameOf)])
  const kinds = [...new Set(undrawn.map((packet) => kindOf(packet, names)))]
  return kinds.length > MOST_KINDS ? [...kinds.slice(0, MOST_KINDS - 1), 'others'] : kinds
}
