/** Finds the calls of a user's transactions in the records. */

import type { Lesson, LessonRecord } from '../../../analysis/api.ts'
import { isWholeTransaction } from '../records.ts'

const KINDS = ['userAsked', 'userBegan', 'clientRead', 'clientWrote', 'clientEnded'] as const
export type ClientEvent = LessonRecord<(typeof KINDS)[number]>

export interface UserCall {
  readonly start: LessonRecord<'userAsked'>
  readonly verb: string
  /** 0 until its transaction has begun. */
  tid: number
  end?: ClientEvent
}

export function userCallsOf(lesson: Lesson): UserCall[] {
  const calls: UserCall[] = []
  const latest = new Map<number, UserCall>()
  for (const record of lesson.records(...KINDS)) {
    const call = latest.get(record.entity)
    if (record.type === 'userAsked') {
      const next = {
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
  verb === 'commit' || verb === 'abort' || isWholeTransaction(verb)
