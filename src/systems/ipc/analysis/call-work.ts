/** What becomes of a client's Sends. */

import type {
  EntityId,
  Fate,
  Lesson,
  LessonRecord,
  Packet,
  RecordIndex,
  WorkDraft,
} from '../../../analysis/api.ts'
import {
  count,
  crashAfter,
  done,
  EntityType,
  failed,
  groupBy,
  hostName,
  isDeclared,
  joinWithAnd,
  NONE,
  PacketFields,
  servesCalls,
  waiting,
} from '../../../analysis/api.ts'
import type { MoveRefusalName } from '../../../simulation/trace/kinds.ts'

/** A request with another code is a call. */
const NOUNS: Readonly<Record<string, string>> = {
  'read page': 'read',
  'write page': 'write',
  'load program': 'program load',
}

const REFUSALS: Readonly<Record<MoveRefusalName, string>> = {
  notBlocked: 'a server may access a client’s memory only while that client waits for its reply',
  noGrant: 'the client has granted no segment',
  wrongRight: 'the client has not granted access in that direction',
  outsideSegment: 'the address lies outside the segment that the client has granted',
  outsideMemory: 'the address lies outside the process’s memory',
  tooLong: 'the data does not fit in one packet',
}

/** Returns the refusal or the illegal transfer that follows each request. */
function addAccessReasons(lesson: Lesson, work: WorkDraft): Map<EntityId, RecordIndex> {
  const grants = new Map(lesson.records('granted').map((each) => [each.entity, each]))
  const stated = new Map<EntityId, RecordIndex>()
  const latest = new Map<EntityId, LessonRecord<'received'>>()
  const { trace } = lesson
  for (const record of lesson.records('received', 'moveRefused', 'moveRange')) {
    const client =
      record.type === 'moveRefused' ? record.peer : trace.within(record.entity, EntityType.process)
    if (record.type === 'received') latest.set(client, record)
    const request = latest.get(client)
    if (!request || record.type === 'received') continue
    const { start = 0, bytes = 0 } = grants.get(request.entity) ?? {}
    if (record.type === 'moveRefused')
      work.because(record, record.host, 'denies the transfer', REFUSALS[record.reason])
    else if (record.start + record.bytes > start + bytes)
      work.because(
        record,
        request.receiver,
        'accesses memory outside the granted segment',
        'its kernel does not compare the address with the grant',
      )
    else continue
    stated.set(request.entity, record.index)
  }
  return stated
}

/** Returns the receipt of the first request that a restarted server gets. */
function addRestartReasons(lesson: Lesson, work: WorkDraft): Map<EntityId, RecordIndex> {
  const stated = new Map<EntityId, RecordIndex>()
  const restarts = new Map<string, LessonRecord>()
  const seen = new Set<EntityId>()
  for (const record of lesson.records('reboot', 'received')) {
    if (record.type === 'reboot') {
      restarts.set(record.host, record)
      continue
    }
    const server = hostName(lesson.trace, record.receiver)
    const restsOn = [restarts.get(server)]
    if (restarts.delete(server) && !seen.has(record.entity)) {
      const reason = 'the restarted server needs no state from before the crash'
      work.because(record, server, 'accepts the request', reason, { restsOn })
      stated.set(record.entity, record.index)
    }
    seen.add(record.entity)
  }
  return stated
}

function packetsNeeded(noun: string, packets: readonly Packet[]): string {
  if (packets.length === 0) return `even a local ${noun} blocks its client`
  const acks = packets.filter(({ type }) => type === 'MOVE-ACK').length
  const resent = packets.filter(({ isRetransmission }) => isRetransmission).length
  const extra = [
    acks > 0 ? count(acks, 'ACK') : [],
    resent > 0 ? count(resent, 'retransmission') : [],
  ].flat()
  return `this remote ${noun} needs ${count(packets.length, 'packet')}${extra.length > 0 ? `, including ${joinWithAnd(extra)}` : ''}`
}

function returned(call: string, executions: number): Fate {
  if (executions < 2) return done('completes', `${call} completes`)
  const result = `executed ${executions === 2 ? 'twice' : `${executions} times`}`
  return done(result, `${call} is ${result} before it completes`)
}

function failure(call: string, isExecuted: boolean): Fate {
  return failed(
    isExecuted ? 'fails, but is executed' : 'fails',
    `${call} fails${isExecuted ? ', although the server executes it' : ''}`,
  )
}

export function describeWork(lesson: Lesson, work: WorkDraft, ...programs: string[]): void {
  const { trace } = lesson
  const clients = new Set(lesson.processes(...programs))
  const executionsOf = groupBy(lesson.records('executed'), ({ entity }) => entity)
  const movesOf = groupBy(lesson.records('moveClose'), ({ entity }) => trace.parentOf(entity))
  const packetsOf = groupBy(lesson.packets, ({ exchange }) => exchange)
  const sends = lesson
    .records('sendOpen')
    .filter((each) => clients.has(trace.parentOf(each.entity)))
    // The user's calls report their own results.
    .filter((each) => !servesCalls(trace.nameOf(each.entity)))
  const accesses = addAccessReasons(lesson, work)
  const restarts = addRestartReasons(lesson, work)
  const rivals = [...clients].filter((each) => isDeclared(lesson, each)).length
  const sharing = rivals > 1 ? `${rivals} clients take turns on the same processors` : undefined
  const hasSeveral = sends.some(({ name }) => name !== 'send1')
  for (const { index, entity, host, name, contents } of sends) {
    const noun = NOUNS[new PacketFields(lesson, contents).code] ?? 'call'
    const label = name === 'send1' ? noun : name.replace('send', `${noun} `)
    const call = `${host}’s ${hasSeveral && label === noun ? 'first ' : ''}${label}`
    const close = trace.closeOf(index)
    const result = close === NONE ? undefined : trace.field(close, 'sendClose', 'result')
    const about = { label, plural: `${noun}s` }
    const lastMove = movesOf.get(entity)?.at(-1)
    const broken = lastMove?.result === 'done' ? undefined : lastMove
    const executions = broken ? 0 : (executionsOf.get(entity)?.length ?? 0)
    const effect = executionsOf.get(entity)?.at(-1)
    const crash = crashAfter(lesson, host, index)
    if (result === 'crashed' && noun === 'write' && effect && crash && !broken) {
      const sentence = `${host} crashes before it learns that its ${label} took effect`
      work.operation(index, Math.max(crash.index, effect.index), host, {
        ...about,
        ...failed('interrupted, but executed', sentence),
        restsOn: [effect],
      })
      continue
    }
    if (!result || result === 'crashed') {
      work.operation(index, undefined, host, {
        ...about,
        ...waiting('the reply'),
        restsOn: [broken],
      })
      continue
    }
    const isDone = result === 'replied' && !broken
    if (isDone) {
      const packets = packetsOf.get(entity)?.filter((p) => p.entity !== entity && p.sent < close)
      work.timing(
        close,
        host,
        'has waited for the reply',
        sharing ?? packetsNeeded(noun, packets ?? []),
      )
    }
    const fate = isDone ? returned(call, executions) : failure(call, executions > 0)
    work.operation(index, close, host, {
      ...about,
      ...fate,
      restsOn: [accesses.get(entity), restarts.get(entity), broken, close],
    })
  }
}
