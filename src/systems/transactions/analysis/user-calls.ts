/** Finds the calls of a user's transactions in the records. */

import type { Lesson, LessonRecord, RecordIndex } from '../../../analysis/api.ts'
import { groupBy } from '../../../analysis/api.ts'
import { isCall } from '../../../trace/calls.ts'

const KINDS = ['userAsked', 'userBegan', 'clientRead', 'clientWrote', 'clientEnded'] as const
export type ClientEvent = LessonRecord<(typeof KINDS)[number]>

export interface UserCall {
  /** Where the user asks for it. It may then wait for an earlier call of its transaction. */
  readonly asked: RecordIndex
  readonly start: LessonRecord<'userAsked'>
  readonly verb: string
  /** 0 until its transaction has begun. */
  tid: number
  end?: ClientEvent
}

/** Returns a function that finds the user's request for each call in turn. */
function requestFinder(lesson: Lesson): (start: UserCall['start']) => RecordIndex {
  const given = groupBy(lesson.inputs?.interventions?.filter(isCall) ?? [], ({ time }) => time)
  const refused = new Set(lesson.trace.notes?.work.operations.map(({ start }) => start))
  const requests = groupBy(
    lesson.records('intervention').flatMap(({ action, time, index }) => {
      const call = action === 'call' ? given.get(time)?.shift() : undefined
      return call && !refused.has(index) ? { index, key: `${call.target} ${call.text}` } : []
    }),
    ({ key }) => key,
  )
  const reboots = lesson.records('reboot')
  return ({ host, request, index }) => {
    const boot = reboots.findLast((each) => each.host === host && each.index < index)?.index ?? 0
    const own = requests.get(`${host} ${request}`) ?? []
    const place = own.findIndex((each) => each.index > boot && each.index < index)
    return (place < 0 ? undefined : own.splice(place, 1)[0]?.index) ?? index
  }
}

export function userCallsOf(lesson: Lesson): UserCall[] {
  const calls: UserCall[] = []
  const latest = new Map<number, UserCall>()
  const requestOf = requestFinder(lesson)
  for (const record of lesson.records(...KINDS)) {
    const call = latest.get(record.entity)
    if (record.type === 'userAsked') {
      const next = {
        asked: requestOf(record),
        start: record,
        verb: record.request.split(' ')[0] ?? '',
        tid: record.transaction,
      }
      calls.push(next)
      latest.set(record.entity, next)
    } else if (call) {
      if (record.type === 'userBegan') call.tid = record.transaction
      if (record.type !== 'userBegan' || call.verb === 'begin') call.end = record
    }
  }
  return calls
}

/** Whether a call has the outcome of its whole transaction. */
export const endsTransaction = ({ verb }: UserCall): boolean =>
  verb === 'commit' || verb === 'abort' || verb === 'run'
