/** Name resolution in the Lesson view: who owns the names in use, and the clients' caches. */

import {
  argumentsOf,
  declareGroupOf,
  type EntityId,
  EntityType,
  hostName,
  isRunByHand,
  type Lesson,
} from '../../../analysis/api.ts'
import { describeWork } from './lookup-work.ts'
import { describeSandboxStage, offeredNames } from './sandbox-stage.ts'
import { type Bindings, describeStageState } from './stage-state.ts'

function nameMessages(lesson: Lesson, hidden: readonly EntityId[]): void {
  lesson.nameMessages(({ type, program, request, code, value, exchange }) => {
    if (hidden.includes(lesson.trace.within(exchange, EntityType.host))) return null
    if (program.startsWith('name-') && type === 'NACK')
      return { name: 'NO SUCH PROCESS', tone: 'loss' }
    if (program === 'name-client' && type.startsWith('GETPID'))
      return type === 'GETPID' ? 'FIND NAME SERVER' : 'HERE'
    if (!program.startsWith('name-') || (type !== 'SEND' && type !== 'REPLY')) return undefined
    const isRequest = type === 'SEND'
    if (!isRequest && code !== 'ok') return { name: 'NOT HERE', tone: 'loss' }
    if (request === 'look up name')
      return isRequest ? { name: 'LOOKUP', subject: `n${value}` } : 'FOUND'
    if (request === 'open') return isRequest ? { name: 'OPEN', subject: `n${value}` } : 'OK'
    if (request === 'release names') return isRequest ? 'RELEASE' : 'NAMES'
    if (request === 'list names') return isRequest ? 'LIST' : 'NAMES'
    if (request === 'take names') return isRequest ? 'TAKE' : 'OK'
    return undefined
  })
}

/** Only the names that some client opens are listed, lowest last, where a full row keeps them. */
function describeOwners(lesson: Lesson): void {
  const used = new Set(
    isRunByHand(lesson)
      ? offeredNames(lesson)
      : lesson.records('nameSought').map(({ entry }) => entry),
  )
  const tables = new Map<EntityId, Set<number>>()
  for (const { index, entity, entry, isManager } of lesson.records('nameHeld')) {
    if (!used.has(entry)) continue
    const names = tables.get(entity) ?? new Set()
    tables.set(entity, names)
    names[isManager ? 'add' : 'delete'](entry)
    lesson.row(
      index,
      entity,
      'Owns',
      [...names].sort((x, y) => y - x).map((name) => `n${name}`),
    )
  }
}

function describeCaches(lesson: Lesson): void {
  const { trace } = lesson
  const caches = new Map<EntityId, Map<number, string>>()
  // By hand, a hint to a crashed server is not stale, because the server keeps its files.
  const hintFailure = isRunByHand(lesson) ? 'drops hint' : 'stale hint'
  const history: Bindings[] = []
  const lastServer = new Map<EntityId, EntityId>()
  for (const record of lesson.records('replied', 'nameOpened')) {
    if (record.type === 'replied') {
      lastServer.set(trace.parentOf(record.entity), record.replier)
      continue
    }
    const { index, entity, entry, outcome } = record
    if (outcome !== 'opened')
      lesson.mark(index, entity, outcome === 'failed' ? 'open fails' : hintFailure, 'loss')
    if (argumentsOf(lesson, entity).hints === 'off') continue
    const cache = caches.get(entity) ?? new Map<number, string>()
    caches.set(entity, cache)
    cache.delete(entry)
    if (outcome === 'opened') cache.set(entry, hostName(trace, lastServer.get(entity) ?? entity))
    lesson.row(
      index,
      entity,
      'Cache',
      [...cache].map(([name, server]) => `n${name}→${server}`),
    )
    history.push({ index, host: record.host, servers: new Map(cache) })
  }
  describeStageState(lesson, history)
}

export function describeLesson(lesson: Lesson): void {
  lesson.work((work) => describeWork(lesson, work))
  lesson.omit('variables', 'groups', 'states', 'repeats')
  const servers = lesson.processes('name-manager')
  const clients = [
    ...new Set(lesson.processes('name-client').map((each) => lesson.trace.parentOf(each))),
  ]
  lesson.group('File servers', servers)
  declareGroupOf(lesson, servers, 'File servers')
  // The lesson's diagram follows one client; the others do the same with other names.
  const others = isRunByHand(lesson) ? [] : clients.slice(1)
  lesson.group('Other clients (messages not drawn)', others, { pool: true })
  for (const process of servers) lesson.role(process, 'server')
  for (const process of lesson.processes('name-server')) {
    lesson.role(process, 'name server')
    lesson.row(0, process, 'Lookups', ['0'])
    const answers = lesson.packets.filter(
      ({ from, type, request }) =>
        from === process && type === 'REPLY' && request === 'look up name',
    )
    for (const [i, { sent }] of answers.entries())
      lesson.row(sent, process, 'Lookups', [String(i + 1)])
  }
  for (const process of lesson.processes('name-mover')) lesson.role(process, 'operator')
  for (const host of clients) {
    lesson.node(host, { lane: !others.includes(host) })
    lesson.role(host, 'client')
    lesson.row(0, host, 'Cache', [])
  }
  nameMessages(lesson, others)
  describeOwners(lesson)
  describeCaches(lesson)
  if (isRunByHand(lesson)) describeSandboxStage(lesson)
}
