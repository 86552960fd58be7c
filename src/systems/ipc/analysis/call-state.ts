/** The state of a call that only a stage draws: what each side is doing, and the client's timer and retries. */
import type { Chip, EntityId, Lesson } from '../../../analysis/api.ts'

export const ON_STAGE = { stageOnly: true }

const WAITING: Chip = { text: 'waiting', tone: 'pending' }
const RETURNED: Chip = { text: 'call returned', tone: 'reply' }
const FAILED: Chip = { text: 'call failed', tone: 'loss' }

/** `name` chooses among the client's calls. */
export function describeCallState(
  lesson: Lesson,
  client: string,
  server: string,
  name = /^send/,
): void {
  const { trace } = lesson
  const [clients, servers] = [client, server].map((each) => new Set(lesson.processes(each)))
  const calls = new Set<EntityId>()
  for (const record of lesson.records('sendOpen', 'sendClose')) {
    if (!clients?.has(trace.parentOf(record.entity)) || !name.test(record.name)) continue
    calls.add(record.entity)
    const isOpening = record.type === 'sendOpen'
    const state = isOpening ? WAITING : record.result === 'replied' ? RETURNED : FAILED
    lesson.row(record, record.host, 'Activity', [state], ON_STAGE)
    if (isOpening) lesson.row(record, record.host, 'Retries', ['0'], ON_STAGE)
  }
  for (const record of lesson.records('change:retries'))
    if (calls.has(record.entity))
      lesson.row(record, record.host, 'Retries', [String(record.after)], ON_STAGE)
  for (const record of lesson.records('timerSet', 'timerEnd')) {
    const { type, time, host, entity } = record
    if (!calls.has(trace.parentOf(entity))) continue
    lesson.row(record, host, 'Timer', [], {
      ...ON_STAGE,
      ...(type === 'timerSet' && { during: [time, time + record.durationUs * 1000] }),
    })
  }
  for (const record of lesson.records('change:state')) {
    if (!servers?.has(record.entity)) continue
    const { after, host } = record
    const text = after === 'receiving' ? 'idle' : after === 'dead' ? 'exited' : 'working'
    lesson.row(record, host, 'Activity', [text], ON_STAGE)
  }
}
