/** The delivery state of each group message at each member, at the cursor. */

import { exchangeName, groupName, processName } from '../../../analysis/names.ts'
import { count, moment } from '../../../analysis/numbers.ts'
import { type EntityId, NONE } from '../../../trace/record.ts'
import type { Trace } from '../../../trace/trace.ts'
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

/** Groups that were joined or sent to by now. */
export function groupsSoFar(trace: Trace, prefix: number): readonly EntityId[] {
  const index = groupIndexOf(trace, prefix)
  const groups = new Set<EntityId>()
  for (const [group, members] of index.members)
    for (const record of members.values()) if (record < prefix) groups.add(group)
  for (const { group, open } of index.messages) if (open < prefix) groups.add(group)
  return [...groups].sort((one, other) => one - other)
}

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

const SAYS: Readonly<Record<CellState, string>> = {
  none: 'has not received it',
  missed: 'missed it',
  queued: 'has it queued',
  received: 'has received it',
  replied: 'has replied',
  replyLost: 'has replied, and the reply was lost',
  late: 'has replied, too late',
  arrived: 'its reply is queued',
  thrown: 'its reply was discarded',
  taken: 'its reply was collected',
  kept: 'holds it, and has not delivered it',
  delivered: 'has delivered it',
  own: 'sent it',
  absent: 'was not a member when it was sent',
}

export function cellWords(trace: Trace, grid: DeliveryGrid, row: number, column: number): string {
  const message = grid.messages[column]
  const member = grid.members[row]
  const cell = grid.cells[row * grid.messages.length + column]
  if (!message || member === undefined || !cell) return ''
  const when = cell.record === NONE ? '' : `, ${moment(trace.time(cell.record))}`
  return `${processName(trace, member)}, ${exchangeName(trace, message.exchange)}: ${SAYS[cell.state]}${when}`
}

export function stateWords(state: CellState): string {
  return SAYS[state]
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

/** A text alternative for the grid. */
export function gridWords(trace: Trace, grid: DeliveryGrid): string {
  const name = groupName(trace, grid.group)
  const sizes = `${count(grid.members.length, 'member')}, ${count(grid.messages.length, 'message')}`
  const many = (states: readonly CellState[]): number =>
    grid.cells.filter(({ state }) => states.includes(state)).length
  const missed = many(['missed'])
  const heard = many(['queued', 'received', 'replied', 'replyLost', 'late', 'arrived', 'kept'])
  const delivered = many(['delivered'])
  const done = many(['thrown', 'taken']) + delivered
  const end =
    delivered > 0
      ? `delivered ${count(delivered, 'time')}`
      : `${count(many(['taken']), 'reply', 'replies')} collected`
  return `Group ${name}: ${sizes}. Received ${count(heard + done, 'time')}${missed ? `, missed ${count(missed, 'time')}` : ''}; ${end}.`
}
