/** Keyboard input in the Lesson view: where the line is buffered, who has the focus, and what crosses the network. */
import type { Lesson, MessageStyle, Packet } from '../../../analysis/lesson/description.ts'

const tail = (text: string): string => (text.length > 16 ? `…${text.slice(-15)}` : text)
const head = (text: string): string => `${text.split(' ', 2).join(' ')} …`

function nameOf({
  entity,
  exchange,
  type,
  request,
  code,
  text,
  isReply,
}: Packet): string | MessageStyle | null {
  if (entity === exchange) return null
  if (type === 'DATA') return 'PIXELS'
  if (type === 'QUERY') return 'ALIVE?'
  if (type !== 'SEND' && type !== 'REPLY') return null
  if (code === 'failed') return 'ERROR'
  if (request === 'get line') return isReply ? 'LINE' : 'GET LINE'
  if (request !== 'key') return 'YES'
  const train = isReply ? 'ECHO' : 'KEY'
  return { label: `${train} ${text.trim()}`.trim(), train }
}

export function describeLesson(lesson: Lesson): void {
  const { trace } = lesson
  lesson.omit('variables', 'timeouts', 'duplicates', 'states')
  lesson.nameMessages(nameOf)
  const isServer = lesson.records('inputAwaited').length > 0
  for (const typist of lesson.processes('line-typist'))
    for (const label of ['Typing', 'Focus']) lesson.row(0, typist, label, [])
  let partial = ''
  const lines: string[] = []
  for (const record of lesson.records('keyPressed', 'lineDelivered')) {
    if (record.type === 'lineDelivered') lines.shift()
    else if (record.key !== '\n') partial += record.key
    else {
      lines.push(head(partial))
      partial = ''
      lesson.mark(record, record.host, 'Enter')
    }
    lesson.row(record, record.host, 'Typing', partial ? [tail(partial)] : [])
    if (isServer) lesson.row(record, record.host, 'Unread', lines)
  }
  for (const record of lesson.records('focusChanged')) {
    const host = trace.localName(trace.parentOf(record.focus))
    lesson.row(record, record.host, 'Focus', [host])
    lesson.mark(record, record.host, `focus ${host}`)
  }
  for (const record of lesson.records('inputAwaited'))
    lesson.status(record, record.reader, 'waits for input', 'pending')
  for (const record of lesson.records('readerWithdrawn'))
    lesson.mark(record, record.host, 'line kept', 'strong')
  for (const record of lesson.records('lineConsumed'))
    lesson.row(record, record.host, 'Read', [head(record.line)])
}
