/** Send, Receive and Reply in the Lesson view. */
import type { Lesson } from '../../../analysis/lesson/description.ts'
import { describeCalls } from './calls.ts'
import { addTimingFigures } from './timing-figures.ts'

export function describeLesson(lesson: Lesson): void {
  const { trace } = lesson
  const clients = new Set(lesson.processes('client'))
  describeCalls(lesson, 'client', 'server')
  addTimingFigures(lesson)
  lesson.nameMessages(({ program, type }) => {
    if (program !== 'client') return undefined
    return type === 'SEND' ? 'REQUEST' : type
  })
  for (const record of lesson.records('sendOpen', 'received', 'replied')) {
    const { type, entity, index } = record
    if (!clients.has(trace.parentOf(entity))) continue
    if (type === 'sendOpen')
      lesson.span(record, trace.closeOf(index), entity, 'Send()', { tone: 'pending' })
    else if (type === 'received')
      lesson.mark(record, record.receiver, 'Receive() returns', 'strong')
    else lesson.mark(record, record.replier, 'Reply()', 'strong')
  }
}
