import type { Chip, EntityId, Lesson } from '../../../analysis/api.ts'
import { drawActivities, drawSemaphores } from './activities.ts'
import { describeInterleaving, describeProcessor, describeSection } from './server-figures.ts'
import { describeWork } from './server-work.ts'

const CACHE_SLOTS = 64

export function describeLesson(lesson: Lesson): void {
  lesson.work((work) => describeWork(lesson, work))
  const { trace } = lesson
  lesson.omit('variables', 'states', 'timeouts', 'duplicates')
  lesson.group('Clients', lesson.processes('block-client'), { pool: true, fold: true })
  const queued = drawQueuedRequests(lesson)
  // Copies of a request that the server already holds only ask whether it is alive.
  const lastPending = new Map(
    lesson.packets
      .filter(({ type }) => type === 'REPLY-PENDING')
      .map(({ exchange, sent }) => [exchange, sent]),
  )
  const arrived = new Set(lesson.records('duplicate').map(({ entity }) => entity))
  lesson.nameMessages(({ exchange, sent, entity, program, type, code, value }) => {
    if (program !== 'block-client') return undefined
    if (arrived.has(entity) && sent < (lastPending.get(exchange) ?? 0)) return null
    if (type === 'SEND') return queued.has(entity) ? null : { name: 'READ', subject: `b${value}` }
    if (type !== 'REPLY') return null
    return code === 'ok' ? { name: 'OK', subject: `b${value}` } : 'ERROR'
  })
  const spans = drawActivities(lesson, ['look up'])
  describeSection(lesson, spans)
  describeInterleaving(lesson, spans)
  describeProcessor(lesson, spans)
  drawSemaphores(lesson, ['mutex'])
  for (const host of new Set(
    lesson.processes('threaded-server').map((each) => trace.parentOf(each)),
  )) {
    lesson.node(host, { role: 'server', lane: true })
    drawServer(lesson, host, new Set(queued.values()))
  }
  for (const record of lesson.records('mutexReleased')) lesson.mark(record, record.entity, 'V')
  for (const record of lesson.records('releaseOmitted'))
    lesson.mark(record, record.entity, 'V omitted', 'loss')
}

/**
 * A request that waits for another's reply arrives at the server, not at the thread that will later take it.
 * Returns the exchange of each such frame.
 */
function drawQueuedRequests(lesson: Lesson): Map<EntityId, EntityId> {
  const lastReply = new Map<EntityId, number>()
  const threadFreed = new Map<EntityId, number>()
  for (const record of lesson.records('replied', 'received'))
    if (record.type === 'replied') lastReply.set(record.replier, record.index)
    else threadFreed.set(record.entity, lastReply.get(record.receiver) ?? 0)
  const drawn = new Map<EntityId, EntityId>()
  for (const {
    type,
    entity,
    exchange,
    sent,
    from,
    value,
    arrivals: [arrival],
  } of lesson.packets) {
    if (type !== 'SEND' || !arrival || arrival.at > (threadFreed.get(exchange) ?? 0)) continue
    lesson.message(sent, from, [{ ...arrival, to: lesson.trace.parentOf(arrival.to) }], {
      name: 'READ',
      subject: `b${value}`,
    })
    drawn.set(entity, exchange)
  }
  return drawn
}

function drawServer(lesson: Lesson, host: EntityId, waiting: ReadonlySet<EntityId>): void {
  const { trace } = lesson
  const queue = new Map<EntityId, string>()
  const cache: Chip[] = []
  lesson.row(0, host, 'Queue', [])
  lesson.row(0, host, 'Cache', [])
  for (const record of lesson.records('queued', 'received', 'slotChosen', 'slotFilled', 'crash')) {
    const { type, entity } = record
    if (type === 'crash') {
      if (entity !== host) continue
      queue.clear()
      cache.length = 0
    } else if (type === 'queued' || type === 'received') {
      if (trace.parentOf(record.receiver) !== host) continue
      if (type === 'queued' && waiting.has(entity)) queue.set(entity, record.host)
      else queue.delete(entity)
      lesson.row(record, host, 'Queue', [...queue.values()])
    } else if (trace.parentOf(entity) !== host) continue
    else if (type === 'slotChosen') lesson.mark(record, entity, `slot ${record.slot}`)
    else {
      const { slot, block } = record
      if (cache[slot]) lesson.mark(record, entity, `overwrites ${slot}`, 'loss')
      cache[slot] = { text: `${slot}: b${block}`, tone: cache[slot] ? 'loss' : 'plain' }
      lesson.row(record, host, 'Cache', cache.slice(-CACHE_SLOTS))
    }
  }
}
