/** The delivery state of each group message at each member, at the cursor. */

import { type EntityId, NONE } from '../../../simulation/trace/record.ts'
import type { Trace } from '../../../simulation/trace/trace.ts'
import { Delivery, type DeliveryAt } from './delivery-history.ts'
import { type GroupMessage, groupIndexOf } from './group-index.ts'

const MESSAGES_MAX = 50

export type CellState = keyof typeof Delivery | 'own' | 'absent'

export interface DeliveryCell {
  readonly state: CellState
  readonly record: DeliveryAt['record']
}

export interface DeliveryGrid {
  readonly group: EntityId
  readonly messages: readonly GroupMessage[]
  /** Messages to the group that are older than those shown. */
  readonly earlier: number
  /** Processes, in the order of joining. */
  readonly members: readonly EntityId[]
  /** Row by row, as many as members times messages. */
  readonly cells: readonly DeliveryCell[]
}

const STATES = Object.entries(Delivery).reduce<CellState[]>((all, [name, value]) => {
  all[value] = name as CellState
  return all
}, [])

export function deliveryGrid(trace: Trace, prefix: number, group: EntityId): DeliveryGrid {
  const index = groupIndexOf(trace, prefix)
  const sent = index.messages.filter((each) => each.group === group && each.open < prefix)
  const messages = sent.slice(-MESSAGES_MAX)
  const members = [...(index.members.get(group) ?? [])]
    .filter(([, joined]) => joined < prefix)
    .map(([process]) => process)
  const cells = members.flatMap((member) =>
    messages.map((message) => cellOf(message, member, prefix)),
  )
  return { group, messages, earlier: sent.length - messages.length, members, cells }
}

function cellOf(message: GroupMessage, member: EntityId, prefix: number): DeliveryCell {
  const at = message.histories.get(member)?.at(prefix)
  if (at && at.heard !== Delivery.none)
    return { state: STATES[at.heard] as CellState, record: at.record }
  if (member === message.sender) return { state: 'own', record: message.open }
  return { state: message.sentTo.has(member) ? 'none' : 'absent', record: NONE }
}

/** Over a column: a message's own name, as the logs have it; a Send to the group has a number only. */
export function columnName(
  trace: Trace,
  { messages, earlier }: DeliveryGrid,
  column: number,
): string {
  const open = messages[column]?.open ?? NONE
  const record = open === NONE ? undefined : trace.read(open)
  return record?.type === 'broadcast' ? record.message : String(earlier + column + 1)
}

/** How many members a message has reached and how many have answered it. */
export interface Tally {
  readonly members: number
  readonly heard: number
  readonly missed: number
  readonly replied: number
  readonly taken: number
  readonly thrown: number
  /** Of a message that members deliver. */
  readonly delivered: number
}

export function tallyOf(message: GroupMessage, prefix: number): Tally {
  const states = [...message.histories.values()].map((history) => history.at(prefix).heard)
  const many = (is: (heard: Delivery) => boolean): number => states.filter(is).length
  return {
    members: [...message.sentTo].filter((member) => member !== message.sender).length,
    heard: many((heard) => heard >= Delivery.queued),
    missed: many((heard) => heard === Delivery.missed),
    replied: many((heard) => heard >= Delivery.replied && heard <= Delivery.taken),
    taken: many((heard) => heard === Delivery.taken),
    delivered: many((heard) => heard === Delivery.delivered),
    thrown: many((heard) => heard === Delivery.thrown || heard === Delivery.late),
  }
}
