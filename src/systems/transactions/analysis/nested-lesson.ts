/** Nested transactions in the Lesson view: the transaction tree, and who holds each lock. */

import type { Lesson, LessonRecord } from '../../../analysis/lesson/description.ts'
import type { Figure, Tone } from '../../../analysis/lesson/figure.ts'
import { hostName } from '../../../analysis/names.ts'
import { BRANCH_STATES } from '../../../trace/fields.ts'
import type { EntityId } from '../../../trace/record.ts'
import { ClientOutcome } from '../records.ts'
import { describeBranches, describeLogs, describeMessages, describePhases } from './lesson.ts'

const parentOf = (path: string): string => path.replace(/\.\d+$/, '')
/** Enough for the two latest attempts. */
const RECORDS_SHOWN = 64
const TONES: Readonly<Record<string, Tone>> = {
  committed: 'strong',
  provisional: 'pending',
  tentative: 'pending',
  aborted: 'loss',
  undone: 'loss',
}

/** The server at which each subtransaction books. */
function serversOf(lesson: Lesson): ReadonlyMap<string, string> {
  const targets = new Map(lesson.records('sendOpen').map(({ entity, a }) => [entity, a]))
  const servers = new Map<string, string>()
  for (const { code, text, exchange } of lesson.packets) {
    const [path = ''] = text.split(' ')
    const target = targets.get(exchange) ?? -1
    if (code === 'book' && target >= 0 && path !== parentOf(path))
      servers.set(path, hostName(lesson.trace, target))
  }
  return servers
}

function treeOf(records: readonly LessonRecord[], servers: ReadonlyMap<string, string>): Figure {
  const outcomes = new Map(
    records
      .filter(({ type }) => type === 'clientEnded')
      .map(({ text, a }) => [text, Object.keys(ClientOutcome)[a]]),
  )
  const stateOf = (path: string): string => {
    const own = outcomes.get(path) ?? 'active'
    return own === 'committed' && path !== parentOf(path)
      ? under(parentOf(path), 'provisional')
      : own
  }
  const under = (parent: string, pending: string): string => {
    const state = stateOf(parent)
    if (state === 'aborted' || state === 'undone') return 'undone'
    return state === 'committed' ? state : pending
  }
  const tops = records
    .filter(({ type, a }) => type === 'treeNodeBegun' && a === 0)
    .slice(-2)
    .map(({ text }) => text.split(' ')[0])
  const nodes = records.flatMap(({ type, text }) => {
    const [path = '', task = ''] = text.split(' ')
    if (type === 'clientEnded' || !tops.includes(path.split('.')[0])) return []
    const label = servers.has(path) ? `${text} at ${servers.get(path)}` : text
    if (type === 'treeNodeBegun')
      return [{ id: path, label, parent: parentOf(path), note: stateOf(path) }]
    // A flat transaction has operations instead of children.
    return path === parentOf(path)
      ? [{ id: text, label: task, parent: path, note: under(path, 'tentative') }]
      : []
  })
  return {
    type: 'graph',
    title: 'Transaction tree',
    layout: 'down',
    nodes: nodes.map((node) => ({ ...node, tone: TONES[node.note] ?? 'plain' })),
    edges: nodes
      .filter(({ id, parent }) => id !== parent)
      .map(({ id, parent }) => ({ from: parent, to: id })),
  }
}

function describeServers(lesson: Lesson): void {
  const holders = new Map<EntityId, string[]>()
  const inDoubt = new Map<string, string>()
  const seen = new Set<string>()
  for (const record of lesson.records(
    'tentativeWrite',
    'lockInherited',
    'childUndone',
    'itemSettled',
    'recovered',
  )) {
    const { type, entity, host, text, a } = record
    if (type === 'recovered') {
      if (BRANCH_STATES[a] === 'prepared') inDoubt.set(host, record.name)
      continue
    }
    let held = type === 'itemSettled' ? [] : (holders.get(entity) ?? [])
    if (type === 'tentativeWrite') held = [...held, text]
    if (type === 'lockInherited') held = held.map((path) => (path === text ? parentOf(path) : path))
    if (type === 'childUndone') held = held.filter((path) => !`${path}.`.startsWith(`${text}.`))
    if (type === 'childUndone') lesson.mark(record, host, 'undo', 'loss')
    holders.set(entity, held)
    const since = seen.has(host) ? record : 0
    seen.add(host)
    if (type !== 'lockInherited')
      lesson.row(since, host, 'Booked', [
        held.length > 0 ? { text: `${a}, tentative`, tone: 'pending' } : String(a),
      ])
    const owner = held.at(-1) ?? inDoubt.get(host)
    inDoubt.delete(host)
    lesson.row(since, host, 'Lock', [owner ?? { text: 'free', tone: 'muted' }])
  }
}

export function describeLesson(lesson: Lesson): void {
  lesson.omit('variables')
  describeMessages(lesson)
  lesson.nameMessages(({ code, request, isReply, value }) => {
    if (code === 'try again') return 'LOCKED'
    return isReply && request === 'read item' && code === 'ok' ? `${value} booked` : undefined
  })
  describeServers(lesson)
  describeLogs(lesson, false)
  describeBranches(lesson)
  describePhases(lesson)
  const records = lesson.records('treeNodeBegun', 'bookingMade', 'clientEnded')
  for (const record of records) {
    const { type, text, a, host } = record
    if (type === 'treeNodeBegun' && a > 0) lesson.phase(record, text)
    if (type === 'treeNodeBegun') lesson.event(record, `${text} begins.`)
    else if (type === 'clientEnded' && a === ClientOutcome.aborted)
      lesson.mark(record, host, `abort ${text}`, 'loss')
  }
  const servers = serversOf(lesson)
  lesson.figure('tree', (now) => treeOf(now.past(records, RECORDS_SHOWN), servers))
}
