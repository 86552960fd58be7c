/** What became of each invocation of the mailbox. */

import type { EntityId, Fate, Lesson, RecordIndex, WorkDraft } from '../../../analysis/api.ts'
import { callsOf, count, done, failed, lastBefore, OpenOperations } from '../../../analysis/api.ts'

/** A move and a read begin with the same record, so the request tells them apart. */
function movesOf(lesson: Lesson): Set<RecordIndex> {
  const calls = callsOf(lesson)
  const moving = new Set<RecordIndex>()
  const invocations = new Map<EntityId, RecordIndex>()
  for (const record of lesson.records('ejectInvoked', 'sendClose'))
    if (record.type === 'ejectInvoked') invocations.set(record.entity, record.index)
    else if (calls.get(record.index)?.request.code === 'move object')
      moving.add(invocations.get(lesson.trace.parentOf(record.entity)) ?? record.index)
  return moving
}

function readFate(host: string, messages: number, acknowledged: number): Fate {
  const isWrong = messages < acknowledged
  const found = isWrong
    ? `only ${messages} of ${acknowledged} acknowledged messages`
    : count(messages, 'message')
  return {
    ...done(`finds ${count(messages, 'message')}`, `${host} finds ${found} in the mailbox`),
    isWrong,
  }
}

export function describeWork(lesson: Lesson, work: WorkDraft): void {
  const operations = new OpenOperations(work)
  const moving = movesOf(lesson)
  const acknowledged = new Set<number>()
  let restored: RecordIndex[] = []
  let holder: string | undefined
  for (const record of lesson.records(
    'ejectInvoked',
    'ejectReturned',
    'ejectUnavailable',
    'ejectActivated',
    'crash',
  )) {
    const { type, host, entity, index } = record
    const [begun, stored] = [
      operations.get(entity)?.start,
      lastBefore(lesson.records('ejectActivated', 'ejectCheckpointed'), record),
    ]
    if (type === 'ejectReturned' && begun && stored && stored.index > begun.index)
      work.timing(
        record,
        host,
        'has waited for the checksite’s disk',
        `the checksite must record ${stored.type === 'ejectActivated' ? 'an activation' : 'a checkpoint'} before the node may reply`,
      )
    const label = operations.get(entity)?.label
    if (type === 'ejectInvoked')
      operations.begin(
        record,
        record.message ? `delivery of m${record.message}` : moving.has(index) ? 'move' : 'read',
        'invocations',
      )
    else if (type === 'crash' || type === 'ejectActivated') {
      if (type === 'ejectActivated') holder = host
      if (host === holder) restored = [...restored.slice(-1), index]
    } else if (type === 'ejectUnavailable' && label === 'read')
      operations.end(record, failed('fails', `${host}’s read fails`))
    else if (type === 'ejectUnavailable')
      operations.end(record, failed('outcome unknown', `${host}’s ${label} is not confirmed`))
    else if (label === 'read')
      operations.end(record, {
        ...readFate(host, record.messages, acknowledged.size),
        restsOn: restored,
      })
    else {
      if (record.message) acknowledged.add(record.message)
      operations.end(record, done('acknowledged', `${host}’s ${label} succeeds`))
    }
  }
  operations.leaveWaiting('the mailbox’s reply')
}
