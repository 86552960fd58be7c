/** A query to a group in the Lesson view: members, bystanders, and what became of each reply. */

import type { EntityId, Lesson } from '../../../analysis/api.ts'
import { count, declareGroupOf } from '../../../analysis/api.ts'
import { addProcessorTime } from './processor-time.ts'
import { describeWork } from './query-work.ts'
import { describeBuffers } from './receive-buffers.ts'
import { addReplyStar } from './reply-star.ts'
import { addWaitingChart } from './waiting-chart.ts'

function describeMembers(
  lesson: Lesson,
  members: readonly EntityId[],
  warmUps: ReadonlySet<EntityId>,
): void {
  for (const member of members) lesson.status(0, member, 'idle', 'muted')
  for (const { index, entity, receiver } of lesson.records('received'))
    if (!warmUps.has(entity)) lesson.status(index, receiver, 'queried', 'request')
  // A reply that waits in a receive buffer has been sent, although its arrow has not ended.
  const buffered = new Map(lesson.records('accepted').map(({ entity, index }) => [entity, index]))
  for (const { type, entity, exchange, from, sent, arrivals } of lesson.packets) {
    if (type !== 'REPLY' || warmUps.has(exchange)) continue
    lesson.status(sent, from, 'replying', 'pending')
    for (const { at, lost } of arrivals)
      if (lost) lesson.status(at, from, 'reply lost', 'loss')
      else lesson.status(Math.min(at, buffered.get(entity) ?? at), from, 'replied', 'reply')
  }
}

function describeBystanders(
  lesson: Lesson,
  bystanders: readonly EntityId[],
  warmUps: ReadonlySet<EntityId>,
): void {
  const { trace } = lesson
  lesson.group('Bystanders', bystanders, { pool: true, fold: true })
  for (const process of bystanders) {
    lesson.role(process, 'bystander')
    lesson.status(0, process, 'idle', 'muted')
  }
  for (const { index, entity, receiver, reason } of lesson.records('ignored'))
    if (reason === 'noMember' && !warmUps.has(trace.parentOf(entity)))
      lesson.status(index, receiver, 'discarded', 'timer')
  // The trace only counts the interfaces that filter a frame out, so they are named only if all the others did.
  const hosts = bystanders.map((each) => trace.parentOf(each))
  const accepted = lesson.records('accepted')
  for (const { index, entity, filtered } of lesson.records('tally')) {
    const frame = trace.parentOf(entity)
    if (filtered === 0 || warmUps.has(trace.parentOf(frame))) continue
    const others = hosts.filter(
      (host) => !accepted.some((each) => each.entity === frame && each.receiver === host),
    )
    if (others.length === filtered)
      for (const host of others) lesson.status(index, host, 'filtered', 'muted')
  }
}

/** The replies wait in the kernel, so the client is still busy after the last has arrived. */
function describeCollection(lesson: Lesson, warmUps: ReadonlySet<EntityId>): void {
  const clients = lesson.processes('questioner')
  const collected = lesson.records('gotReply')
  const counts = lesson.records('change:value').filter(({ name }) => name === 'replies')
  for (const { index, entity, host } of lesson.records('sendClose')) {
    if (warmUps.has(entity) || !clients.includes(lesson.trace.parentOf(entity))) continue
    const last = collected.findLast((each) => each.entity === entity)
    if (!last) continue
    const end = last.replier < 0 ? last : counts.find((each) => each.index > last.index)
    lesson.span(index, end, host, 'collecting', { tone: 'muted' })
  }
}

/** Counts the query's frames in both directions, as they are sent. */
function describeFrames(lesson: Lesson, client: EntityId, warmUps: ReadonlySet<EntityId>): void {
  const frames = lesson.packets.filter(
    ({ program, exchange }) => program === 'questioner' && !warmUps.has(exchange),
  )
  for (const [n, at] of [0, ...frames.map(({ sent }) => sent).sort((a, b) => a - b)].entries())
    lesson.row(at, client, 'Frames', [count(n, 'frame')], { stageOnly: true })
}

export function describeLesson(lesson: Lesson): void {
  const { trace } = lesson
  lesson.omit('variables', 'groups')
  // The questioner's query 0 only teaches its kernel the members' addresses.
  const warmUps = new Set(
    lesson.packets
      .filter(
        ({ program, type, value }) => program === 'questioner' && type === 'SEND' && value === 0,
      )
      .map(({ exchange }) => exchange),
  )
  lesson.nameMessages(({ program, type, exchange }) => {
    if (program !== 'asker' && program !== 'questioner') return undefined
    if (warmUps.has(exchange)) return null
    return type === 'SEND' ? 'QUERY' : type
  })
  const addressed = new Set(
    Object.values(lesson.setup.programs ?? {})
      .filter(({ program }) => program === 'asker' || program === 'questioner')
      .map(({ args }) => trace.find(String(args.group))),
  )
  const joins = lesson.records('joined')
  const members = joins.filter(({ entity }) => addressed.has(entity)).map(({ member }) => member)
  lesson.group('Process group', members, { pool: true })
  declareGroupOf(lesson, members, 'Process group')
  for (const member of members) lesson.role(member, 'member')
  describeMembers(lesson, members, warmUps)
  describeCollection(lesson, warmUps)
  lesson.work((work) => describeWork(lesson, work, members))
  const bystanders = joins.map(({ member }) => member).filter((each) => !members.includes(each))
  describeBystanders(lesson, bystanders, warmUps)
  const query = lesson.packets.find(({ exchange }) => !warmUps.has(exchange))
  const [questioner] = lesson.processes('questioner')
  if (questioner !== undefined) {
    addWaitingChart(lesson, questioner, members, warmUps)
    addProcessorTime(lesson, query?.sent ?? trace.length, members, bystanders)
  }
  for (const client of lesson.processes('asker', 'questioner')) {
    lesson.role(client, 'client')
    lesson.row(0, client, 'Replies', ['0'])
  }
  for (const client of lesson.processes('questioner')) describeFrames(lesson, client, warmUps)
  for (const client of lesson.processes('asker')) {
    describeBuffers(lesson, client)
    addReplyStar(lesson, client, members)
  }
  for (const record of lesson.records('change:value'))
    if (record.name === 'replies')
      lesson.row(record, trace.parentOf(record.entity), 'Replies', [String(record.after)])
  for (const record of lesson.records('gotReply'))
    if (record.replier < 0) lesson.mark(record, record.entity, 'timeout', 'timer')
}
