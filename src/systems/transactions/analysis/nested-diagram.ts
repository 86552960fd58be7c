/** Nested transactions in the Lesson view: the transaction tree, and who holds each lock. */

import type { EntityId, Figure, Graph, Lesson, LessonRecord, Tone } from '../../../analysis/api.ts'
import { argumentsOf, callsOf, hostName, joinWithAnd, userNames } from '../../../analysis/api.ts'
import { describeBranches, describeLogs, describeMessages, describePhases } from './diagram.ts'
import { describeTripWork, isWithin, topOf } from './nested-work.ts'

const parentOf = (path: string): string => path.replace(/\.\d+$/, '')
/** Enough for the two latest attempts. */
const RECORDS_SHOWN = 64
const TONES: Readonly<Record<string, Tone>> = {
  committed: 'reply',
  provisional: 'pending',
  tentative: 'pending',
  aborted: 'loss',
  undone: 'loss',
  'no reply': 'loss',
}

/** The server at which each subtransaction books. */
function serversOf(lesson: Lesson): ReadonlyMap<string, string> {
  const targets = new Map(
    lesson.records('sendOpen').map(({ entity, destination }) => [entity, destination]),
  )
  const servers = new Map<string, string>()
  for (const { code, text, exchange } of lesson.packets) {
    const [path = ''] = text.split(' ')
    const target = targets.get(exchange) ?? -1
    if (code === 'book' && target >= 0 && path !== parentOf(path))
      servers.set(path, hostName(lesson.trace, target))
  }
  return servers
}

interface Unanswered {
  readonly type: 'unanswered'
  readonly index: number
  readonly label: string
}
type TreeRecord = LessonRecord<'treeNodeBegun' | 'bookingMade' | 'clientEnded'> | Unanswered

/** The bookings that timed out, each labelled with its transaction and its server. */
const unansweredOf = (lesson: Lesson): Unanswered[] =>
  [...callsOf(lesson).values()]
    .filter(({ request, result }) => request.code === 'book' && result === 'noAnswer')
    .map(({ request, to, end }) => ({
      type: 'unanswered',
      index: end,
      label: `${request.text.split(' ')[0]} ${to}`,
    }))

interface TreeNode {
  readonly id: string
  readonly parent: string
  readonly label: string
  readonly note: string
  readonly tone: Tone
}

function nodesOf(
  records: readonly TreeRecord[],
  servers: ReadonlyMap<string, string>,
  named: (text: string) => string,
): TreeNode[] {
  const ends = records.filter((each) => each.type === 'clientEnded')
  const outcomes = new Map(ends.map((each) => [each.transaction, each.outcome]))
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
    .flatMap((each) => (each.type === 'treeNodeBegun' && each.depth === 0 ? topOf(each.label) : []))
    .slice(-2)
  const nodes = records
    .filter((each) => each.type !== 'clientEnded')
    .flatMap(({ type, label: text }) => {
      const [path = '', task = ''] = text.split(' ')
      if (!tops.includes(topOf(path))) return []
      // A user's transaction has no task, and may write at several servers.
      const isUsers = !records.some((each) => 'depth' in each && each.label.startsWith(`${path} `))
      const written = records.flatMap((each) =>
        each.type === 'bookingMade' && each.label.startsWith(`${path} `)
          ? each.label.slice(path.length + 1)
          : [],
      )
      const where = isUsers ? [...new Set(written)].join(', ') : servers.get(path)
      const label = named(text) + (where ? ` at ${where}` : '')
      if (type === 'treeNodeBegun')
        return [{ id: path, label, parent: parentOf(path), note: stateOf(path) }]
      // A flat transaction has operations instead of children.
      if (isUsers || path !== parentOf(path)) return []
      return type === 'unanswered'
        ? [{ id: text, label: `book at ${task}`, parent: path, note: 'no reply' }]
        : [{ id: text, label: task, parent: path, note: under(path, 'tentative') }]
    })
  return nodes.map((node) => ({ ...node, tone: TONES[node.note] ?? 'plain' }))
}

/** A flat transaction is one box around its operations, so that they do not look like children. */
function flatFigure(nodes: readonly TreeNode[]): Figure {
  return {
    type: 'message',
    title: 'Flat transactions',
    stacked: true,
    fields: nodes
      .filter(({ id, parent }) => id === parent)
      .map((top) => ({
        text: `${top.label}: ${top.note}`,
        tone: top.tone === 'loss' ? 'loss' : 'plain',
        fields: nodes
          .filter((node) => node !== top && node.parent === top.id)
          .map(({ label, note, tone }) => ({ text: label, note, tone })),
      })),
  }
}

function treeFigure(nodes: readonly TreeNode[]): Figure & Graph {
  return {
    type: 'graph',
    title: 'Transaction tree',
    layout: 'down',
    // A server's crash does not change a transaction that has ended.
    nodes: nodes.map((node) =>
      node.tone === 'loss' || node.tone === 'reply' ? { ...node, machine: '' } : node,
    ),
    edges: nodes
      .filter(({ id, parent }) => id !== parent)
      .map(({ id, parent }) => ({ from: parent, to: id })),
  }
}

/**
 * The tree with room for the nodes that are still to come. `columnOf` places a leaf in the order of the servers, and
 * each parent is centred above its children.
 */
function pinnedTree(
  nodes: readonly TreeNode[],
  eventual: readonly TreeNode[],
  columnOf: (id: string) => number,
): Figure {
  const placed: Graph['nodes'][number][] = []
  let column = -1
  const place = (node: TreeNode, depth: number): number => {
    const xs = eventual
      .filter((each) => each !== node && each.parent === node.id)
      .map((each) => place(each, depth + 1))
    if (xs.length === 0) column = Math.max(column + 1, columnOf(node.id))
    const x = xs.length > 0 ? (Math.min(...xs) + Math.max(...xs)) / 2 : column
    const present = nodes.find(({ id }) => id === node.id)
    placed.push({ ...(present ?? node), machine: '', at: [x, depth], hidden: !present })
    return x
  }
  for (const root of eventual.filter(({ id, parent }) => id === parent)) place(root, 0)
  return { ...treeFigure(nodes), nodes: placed }
}

/** If a child's commit is permanent at once, the booking is no longer tentative when the log is on the disk. */
function describeDurableBookings(lesson: Lesson): void {
  const [values, forcing] = [new Map<string, number>(), new Set<string>()]
  for (const record of lesson.records(
    'tentativeWrite',
    'childUndone',
    'lockInherited',
    'logWritten',
    'crash',
  )) {
    const { host } = record
    if (record.type === 'tentativeWrite' || record.type === 'childUndone')
      values.set(host, record.value)
    else if (record.type === 'lockInherited') {
      if (argumentsOf(lesson, record.entity).childCommit === 'at-once') forcing.add(host)
    } else if (forcing.delete(host) && record.type === 'logWritten')
      lesson.row(record, host, 'Booked', [String(values.get(host))])
  }
}

function describeServers(lesson: Lesson): void {
  const named = userNames(lesson)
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
    const { type, entity, host } = record
    if (type === 'recovered') {
      if (record.state === 'prepared') inDoubt.set(host, record.name)
      continue
    }
    let held = type === 'itemSettled' ? [] : (holders.get(entity) ?? [])
    if (type === 'tentativeWrite') held = [...held, record.transaction]
    if (type === 'lockInherited')
      held = held.map((path) => (path === record.transaction ? parentOf(path) : path))
    if (type === 'childUndone') held = held.filter((path) => !isWithin(path, record.transaction))
    if (type === 'childUndone') lesson.mark(record, host, 'undo', 'loss')
    holders.set(entity, held)
    const since = seen.has(host) ? record : 0
    seen.add(host)
    if (type !== 'lockInherited')
      lesson.row(since, host, 'Booked', [
        held.length > 0
          ? { text: `${record.value}, tentative`, tone: 'pending' }
          : String(record.value),
      ])
    const owner = held.at(-1) ?? inDoubt.get(host)
    inDoubt.delete(host)
    lesson.row(since, host, 'Lock', [owner ? named(owner) : { text: 'free', tone: 'muted' }])
  }
}

/** A server at which all of a user's writers have aborted has no part in the top level's outcome, and names them instead. */
function describeOutcomes(lesson: Lesson): void {
  const named = userNames(lesson)
  const [writers, unreported] = [new Map<string, string[]>(), new Set<number>()]
  const clients = lesson.records('treeNodeBegun').map(({ host }) => host)
  for (const record of lesson.records('tentativeWrite', 'childUndone', 'change:branchState')) {
    const [{ host }, path] = [record, 'after' in record ? record.name : record.transaction]
    const key = `${host} ${topOf(path)}`
    const before = writers.get(key) ?? []
    if ('after' in record) {
      if (writers.get(key)?.length === 0) unreported.add(record.index)
      else if (record.after === 'aborted' && !clients.includes(host))
        lesson.mark(record, host, named(`abort ${path}`), 'loss')
    } else if (named(path) !== path) {
      const left = before.filter((each) => !isWithin(each, path))
      writers.set(key, record.type === 'childUndone' ? left : [...new Set([...before, path])])
      if (record.type !== 'childUndone') lesson.status(record, host, named(`${topOf(path)} active`))
      else if (!left[0])
        lesson.status(record, host, named(`${joinWithAnd(before)} aborted`), 'loss')
    }
  }
  describeBranches(lesson, unreported)
  for (const record of lesson.records('voted'))
    if (record.vote === 'no') lesson.status(record, record.host, 'voted NO', 'loss')
}

export function describeLesson(lesson: Lesson): void {
  lesson.omit('variables')
  lesson.work((work) => describeTripWork(lesson, work))
  // The client's final reads only serve the checks.
  describeMessages(lesson, 'read item')
  const named = userNames(lesson)
  lesson.nameMessages(({ code, text }) => {
    const [path = ''] = text.split(' ')
    if (named(path) !== path)
      return { name: code === 'book' ? 'WRITE' : code.toUpperCase(), transaction: named(path) }
    return code === 'try again' ? 'LOCKED' : undefined
  })
  describeServers(lesson)
  describeDurableBookings(lesson)
  for (const process of lesson.processes('booking-server', 'commit-coordinator'))
    lesson.row(0, process, 'Log', [], { durable: true, stageOnly: true })
  describeLogs(lesson, false, false)
  describeOutcomes(lesson)
  describePhases(lesson)
  const records = lesson.records('treeNodeBegun', 'bookingMade', 'clientEnded')
  for (const record of records) {
    if (record.type === 'treeNodeBegun') {
      // A user's children have no task, and need not run one after another.
      if (record.depth > 0 && record.label.includes(' ')) lesson.phase(record, record.label)
      lesson.event(record, `${named(record.label)} begins.`)
    } else if (record.type === 'clientEnded' && record.outcome === 'aborted')
      lesson.mark(record, record.host, named(`abort ${record.transaction}`), 'loss')
  }
  const servers = serversOf(lesson)
  const changes = [...records, ...unansweredOf(lesson)].sort((a, b) => a.index - b.index)
  const isNested = records.some(
    (each) => each.type === 'treeNodeBegun' && (each.depth > 0 || !each.label.includes(' ')),
  )
  const draw = isNested ? treeFigure : flatFigure
  lesson.figure('tree', (now) => draw(nodesOf(now.past(changes, RECORDS_SHOWN), servers, named)))
  const hosts = lesson.processes('booking-server').map((each) => hostName(lesson.trace, each))
  lesson.figure('trip', (now) => {
    const nodes = nodesOf(now.past(changes, RECORDS_SHOWN), servers, named)
    if (!isNested) return flatFigure(nodes)
    const begun = records.filter(
      (each) => each.type === 'treeNodeBegun' && nodes.some(({ id }) => id === topOf(each.label)),
    )
    return pinnedTree(nodes, nodesOf(begun, servers, named), (id) =>
      hosts.indexOf(servers.get(id) ?? ''),
    )
  })
}
