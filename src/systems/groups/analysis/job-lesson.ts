/** Job control in the Lesson view: a master, its workers, and operations on the whole group. */
import type { Lesson } from '../../../analysis/lesson/description.ts'
import type { EntityId } from '../../../trace/record.ts'

function nameMessages(lesson: Lesson): void {
  lesson.nameMessages(({ program, type, request, code, value, isRetransmission, field }) => {
    if (type === 'BOUND') return { label: `BOUND ${field('data', 0)}`, train: 'BOUND' }
    if (request === 'get task' && type === 'SEND') return 'GET TASK'
    if (request === 'get task' && type === 'REPLY')
      return code === 'ok' ? { label: `TASK ${value + 1}`, train: 'TASK' } : 'NO TASK'
    if (program === 'search-master')
      return type === 'QUERY' ? 'ALIVE?' : type === 'REPLY' ? 'YES' : undefined
    if (program !== 'job-operator') return undefined
    if (request === '') return type === 'REPLY' ? 'ACK' : undefined
    if (type === 'REPLY-PENDING' || (type === 'SEND' && isRetransmission)) return null
    return type === 'SEND' ? 'GET RESULT' : type === 'REPLY' ? `RESULT ${value}` : undefined
  })
}

function describeWorkers(lesson: Lesson, workers: ReadonlySet<EntityId>): void {
  const suspendedAt = new Map<EntityId, number>()
  for (const record of lesson.records('processCreated', 'controlled', 'processDestroyed')) {
    const worker = record.type === 'controlled' ? record.target : record.entity
    if (
      !workers.has(worker) ||
      (record.type === 'controlled' &&
        record.operation !== 'suspend' &&
        record.operation !== 'resume')
    )
      continue
    const since = suspendedAt.get(worker)
    if (record.type === 'controlled' && record.operation === 'suspend') {
      suspendedAt.set(worker, since ?? record.index)
      lesson.status(record, worker, 'suspended', 'pending')
      continue
    }
    if (since !== undefined) lesson.span(since, record, worker, 'suspended', { tone: 'pending' })
    suspendedAt.delete(worker)
    if (record.type !== 'processDestroyed') lesson.status(record, worker, 'running', 'strong')
    else lesson.status(record, worker, record.reason === 'exit' ? 'exited' : 'destroyed', 'muted')
  }
  for (const [worker, since] of suspendedAt)
    lesson.span(since, undefined, worker, 'suspended', { tone: 'pending' })
}

export function describeLesson(lesson: Lesson): void {
  lesson.omit('variables', 'groups', 'timeouts')
  const workers = lesson.processes('search-worker')
  const masters = lesson.processes('search-master')
  const used = new Set(lesson.records('processCreated').map(({ host }) => host))
  for (const { name } of lesson.setup.hosts) if (!used.has(name)) lesson.node(name, { card: false })
  lesson.group('Job', [...masters, ...workers])
  for (const process of workers) {
    lesson.role(process, 'worker')
    lesson.status(0, process, 'not started', 'muted')
    lesson.row(0, process, 'Best', [])
  }
  for (const process of masters) lesson.role(process, 'master')
  for (const process of lesson.processes('job-operator')) lesson.role(process, 'operator')
  for (const record of lesson.records('boundKnown'))
    lesson.row(record, record.host, 'Best', [String(record.length)])
  for (const record of lesson.records('jobEnded'))
    lesson.status(record, record.host, 'job ended', 'muted')
  const acknowledged = new Map<EntityId, number>()
  for (const record of lesson.records('controlAsked', 'replyQueued')) {
    if (
      record.type === 'controlAsked' &&
      lesson.setup.groups.every(({ entity }) => entity !== record.target)
    )
      continue
    const count = (acknowledged.get(record.entity) ?? -1) + 1
    acknowledged.set(record.entity, count)
    lesson.status(record, record.host, `ACKs: ${count}`, 'pending')
  }
  nameMessages(lesson)
  describeWorkers(lesson, new Set(workers))
}
