/** What the lessons built on these transports share. */
import type { Lesson, MessageStyle, Packet } from '../../../analysis/api.ts'

const ANSWERS = ['REPLY', 'RESULT', 'HEREIS', 'NEXT', 'ALIVE', 'NAK', 'ACK']
const REFUSALS = ['NOT-HERE', 'STALE', 'FAIL']

export function transportStyle({ type }: Packet): MessageStyle {
  if (REFUSALS.includes(type)) return { name: type, tone: 'loss' }
  return ANSWERS.includes(type) ? { name: type, tone: 'reply' } : { name: type }
}

export function showCallStatus(lesson: Lesson): void {
  for (const record of lesson.records('rpcBegun', 'rpcEnded')) {
    const { type, host } = record
    if (type === 'rpcBegun') lesson.status(record, host, `in ${record.procedure}`, 'pending')
    else if (record.outcome === 'ok') lesson.status(record, host, 'returned', 'plain')
    else if (record.outcome === 'no such process')
      lesson.status(record, host, 'gets “no such process”', 'loss')
    else lesson.status(record, host, record.outcome, 'loss')
  }
}
