/** The header that all packets of the sequencer protocol share. */
import type { Datagram } from '../../../../simulation/kernel/api.ts'
import type { GroupMessage } from './history.ts'

export interface Packet {
  readonly type: Datagram['type']
  readonly view: number
  readonly sequenceNumber: number
  /** Piggybacked: how far the packet's sender may deliver, and how far it has received. */
  readonly accepted: number
  readonly lastInOrder: number
  /** The members of the view, one bit each. */
  readonly members: number
  /** In a reset: the view that the history comes from. It shares a word with the message's sender. */
  readonly historyOf: number
  readonly message: GroupMessage
  /** False if the packet only identifies the message. */
  readonly hasData: boolean
}

export function decode({ type, words, text, filler }: Datagram): Packet {
  const [
    view = 0,
    sequenceNumber = 0,
    accepted = 0,
    lastInOrder = 0,
    members = 0,
    sender = 0,
    id = 0,
  ] = words
  const message = { sender, id, text, bytes: text.length + filler }
  return {
    type,
    view,
    sequenceNumber,
    accepted,
    lastInOrder,
    members,
    historyOf: sender,
    message,
    hasData: text !== '',
  }
}
