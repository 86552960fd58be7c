/** The stage of two-phase commit by hand: each participant's items, with their values, their locks and the transactions that wait. */

import type { Chip, Lesson, RecordIndex, StagePlan } from '../../../analysis/api.ts'
import { fewOrCounted, groupBy, hostName, userNames } from '../../../analysis/api.ts'
import { itemsAmong, participantOfItem } from '../records.ts'
import { lockWaitsAt } from './lock-waits.ts'

const LOG = { state: 'Log', as: 'list', room: 2 } as const
const STATUS = { state: 'status', large: true }
const lockRow = (place: number): string => (place === 0 ? 'Lock' : `Lock ${place + 1}`)

function planOf(coordinators: string[], participants: string[], items: number): StagePlan {
  const site = { shape: 'server', width: 164 } as const
  const locks = Array.from({ length: items }, (_, i) => ({
    state: lockRow(i),
    as: 'lock' as const,
  }))
  return {
    layout: 'cable',
    share: 0.52,
    wraps: true,
    machines: [
      {
        ...site,
        names: coordinators,
        label: coordinators.length > 1 ? 'Coordinators' : 'Coordinator',
        inside: [LOG],
        outside: [{ state: 'Votes', as: 'cells', room: participants.length }, STATUS],
      },
      {
        ...site,
        names: participants,
        label: 'Participants',
        inside: [{ state: 'Items', as: 'list', room: items, large: items === 1 }, LOG],
        outside: [...locks, { state: 'Queue' }, STATUS],
      },
    ],
  }
}

interface Write {
  readonly type: 'write'
  readonly index: RecordIndex
  readonly host: string
  /** The id of its transaction. */
  readonly name: string
  readonly item: string
  readonly value: string
}

/** The writes that participants have accepted, each at its first reply. */
function writesOf({ trace, packets }: Lesson): Write[] {
  const updates = packets.filter(({ request }) => request === 'update')
  return [...groupBy(updates, ({ exchange }) => exchange).values()].flatMap(([first, ...rest]) => {
    const reply = rest.find(({ isReply, code }) => isReply && code === 'ok')
    const [, item, value] = /^(\w+)=(\d+)/.exec(first?.text ?? '') ?? []
    if (!first || !reply || !item || !value) return []
    const host = hostName(trace, reply.from)
    return { type: 'write', index: reply.sent, host, name: `T${first.value}`, item, value }
  })
}

/** Shows each committed value, and after an arrow a tentative one. Both survive a crash if they are in the log. */
function describeValues(lesson: Lesson, itemsAt: ReadonlyMap<string, readonly string[]>): void {
  const events = [
    ...lesson.records('change:branchState', 'recovered', 'crash'),
    ...writesOf(lesson),
  ]
  const eventsAt = groupBy(
    events.sort((a, b) => a.index - b.index),
    ({ host }) => host,
  )
  for (const [host, items] of itemsAt) {
    const values = new Map<string, string>()
    const writes = new Map<string, Map<string, string>>()
    const open = new Map<string, string>()
    const chipOf = (item: string): Chip => {
      const text = `${item} = ${values.get(item) ?? 0}`
      const [tentative] = [...open.keys()].flatMap((id) => writes.get(id)?.get(item) ?? [])
      return tentative
        ? { text: `${text} → ${tentative}`, tone: 'pending' }
        : { text, tone: 'reply' }
    }
    const show = (at: RecordIndex): void =>
      lesson.row(at, host, 'Items', items.map(chipOf), { stageOnly: true, durable: true })
    show(0)
    for (const event of eventsAt.get(host) ?? []) {
      const { type, name } = event
      if (type === 'write')
        writes.set(name, (writes.get(name) ?? new Map()).set(event.item, event.value))
      else if (type === 'crash') {
        for (const [id, state] of open) if (state !== 'prepared') open.delete(id)
      } else {
        const state = type === 'recovered' ? event.state : event.after
        if (state === 'active' || state === 'prepared') open.set(name, state)
        else if (open.delete(name) && state === 'committed')
          for (const [item, value] of writes.get(name) ?? []) values.set(item, value)
      }
      show(event.index)
    }
  }
}

function describeLocks(lesson: Lesson, itemsAt: ReadonlyMap<string, readonly string[]>): void {
  const { trace, setup } = lesson
  const named = userNames(lesson)
  const show = (at: RecordIndex, host: string): void => {
    const locks = lockWaitsAt(trace, setup, at + 1).filter((each) => each.host === host)
    for (const [i, item] of (itemsAt.get(host) ?? []).entries()) {
      const { holders = [], isShared } = locks.find((each) => each.item === item) ?? {}
      const text = named(`${item} ${isShared ? 'shared' : 'held'} by ${holders.join(', ')}`)
      const chip: Chip = holders.length > 0 ? text : { text: `${item} is free`, tone: 'muted' }
      lesson.row(at, host, lockRow(i), [chip], { stageOnly: true })
    }
    const waiters = locks.flatMap((each) => each.waiters).map(named)
    const text = `${fewOrCounted(waiters, 'transactions')} ${waiters.length > 1 ? 'wait' : 'waits'}`
    const queue: Chip[] = waiters.length > 0 ? [{ text, tone: 'timer' }] : []
    lesson.row(at, host, 'Queue', queue, { stageOnly: true })
  }
  for (const host of itemsAt.keys()) show(0, host)
  const changes = lesson.records(
    'change:lockHolder',
    'lockShared',
    'lockUpgraded',
    'lockWaitsFor',
    'lockGranted',
    'lockDenied',
    'reboot',
  )
  for (const { index, host } of changes) if (itemsAt.has(host)) show(index, host)
}

/** The votes on an earlier transaction must not stand under the name of a new one. */
function clearOldVotes(lesson: Lesson, coordinators: readonly string[]): void {
  for (const record of lesson.records('change:branchState'))
    if (record.after === 'active' && coordinators.includes(record.host))
      lesson.row(record, record.host, 'Votes', [], { stageOnly: true })
}

export function describeItemsStage(lesson: Lesson, participants: string[]): void {
  const coordinators = lesson
    .processes('commit-coordinator')
    .map((each) => hostName(lesson.trace, each))
  const { length } = participants
  const items = itemsAmong(length)
  const itemsAt = groupBy(items, (item) => participants[participantOfItem(item, length)] ?? '')
  lesson.stage(planOf([...new Set(coordinators)], participants, Math.ceil(items.length / length)), {
    overrides: true,
  })
  clearOldVotes(lesson, coordinators)
  describeValues(lesson, itemsAt)
  describeLocks(lesson, itemsAt)
}
