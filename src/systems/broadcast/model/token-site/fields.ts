/** Decodes packets. */
import type { Datagram } from '../../../../kernel/api.ts'
import type { GroupMessage } from '../ordering/history.ts'
import { NO_MESSAGE } from './site.ts'

export interface Fields {
  readonly list: number
  readonly stamp: number
  readonly confirmed: number
  readonly have: number
  /** Sites of a list, a bit each. */
  readonly sites: number
  readonly sender: number
  readonly number: number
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
    have: at(3),
    sites: at(4),
    sender: at(5),
    number: at(6),
    next: at(7),
    historyOf: at(8),
    text,
    bytes: text.length + filler,
  }
}

export function messageOf({ sender, number, text, bytes }: Fields): GroupMessage {
  return number === 0 ? NO_MESSAGE : { sender, number, text, bytes }
}

/** Decodes a membership bitmap. */
export function indexesIn(bits: number): readonly number[] {
  const indexes: number[] = []
  for (let i = 0; i < 32; i++) if (((bits >>> i) & 1) === 1) indexes.push(i)
  return indexes
}
