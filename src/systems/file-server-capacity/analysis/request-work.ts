/** What became of each request. */

import type { Lesson, LessonRecord, WorkDraft } from '../../../analysis/api.ts'
import { count, done, failed, NONE, OpenOperations, roughLength } from '../../../analysis/api.ts'

/** The timeout is long, so the run may end before a loss is noticed. */
function describePendingTimeouts(
  { records, trace }: Lesson,
  work: WorkDraft,
): Map<string, LessonRecord> {
  const pending = new Map<string, LessonRecord>()
  const losses = new Map(records('lost').map((each) => [trace.parentOf(each.entity), each]))
  for (const { index, entity, host, durationUs } of records('timerSet')) {
    const loss = losses.get(trace.parentOf(entity))
    if (records('crash').some((each) => each.host === host)) continue
    if (!loss || loss.index < index || trace.closeOf(index) !== NONE) continue
    losses.delete(trace.parentOf(entity))
    const reason = `its timeout of ${roughLength(durationUs * 1000)} has not expired by the end of the run`
    work.because(loss, host, 'keeps waiting', reason)
    pending.set(host, loss)
  }
  return pending
}

export function describeWork(lesson: Lesson, work: WorkDraft): void {
  const operations = new OpenOperations(work)
  const clients = lesson.processes('thinking-client').length
  for (const record of lesson.records('loadRequested', 'loadAnswered'))
    if (record.type === 'loadRequested') operations.begin(record, 'request', 'requests')
    else if (record.isSuccess) {
      work.timing(
        record,
        record.host,
        'has waited for its data',
        `a request takes time on a server${clients > 1 ? `, and ${count(clients, 'workstation')} queue whenever it is busy` : ''}`,
      )
      operations.end(record, done('answered', `${record.host}’s request is answered`))
    } else operations.end(record, failed('fails', `${record.host}’s request fails`))
  const pending = describePendingTimeouts(lesson, work)
  // Without a fault, a request only stands in a queue, however long that is.
  const isFaultless = lesson.records('intervention').length === 0
  operations.leaveWaiting(
    'the server’s reply',
    ({ host }) => [pending.get(host) ?? []].flat(),
    isFaultless || undefined,
  )
}
