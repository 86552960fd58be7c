/** Decodes packets. */
import type { Datagram } from '../../../../simulation/kernel/api.ts'
import type { GroupMessage } from '../ordering/history.ts'
import { NO_MESSAGE } from './site.ts'

export interface Fields {
  readonly list: number
  readonly stamp: number
  readonly confirmed: number
  readonly lastInOrder: number
  /** Sites of a list, a bit each. */
  readonly sites: number
  readonly sender: number
  readonly id: number
  readonly next: number
  readonly historyOf: number
  readonly text: string
  readonly bytes: number
}

export function parse({ words, text, filler }: Datagram): Fields {
  const at = (i: number): number => words[i] ?? 0
  return {
    list: at(0),
    stamp: at(1),
    confirmed: at(2),
    lastInOrder: at(3),
    sites: at(4),
    sender: at(5),
    id: at(6),
    next: at(7),
    historyOf: at(8),
    text,
    bytes: text.length + filler,
  }
}

export function messageOf({ sender, id, text, bytes }: Fields): GroupMessage {
  return id === 0 ? NO_MESSAGE : { sender, id, text, bytes }
}
