/** What both lessons draw: a lane for each thread, with its work and its waits. */

import type { Lesson, LessonRecord } from '../../../analysis/lesson/description.ts'
import type { Tone } from '../../../analysis/lesson/figure.ts'
import type { EntityId } from '../../../trace/record.ts'

/** Column `a` of `burstClose`. */
const PREEMPTED = 1

export const threadName = (name: string): string =>
  name.replace(/^.*-([a-z]+)(\d+)(#\d+)?$/, '$1 $2')

export function drawActivities(
  lesson: Lesson,

  hidden: readonly string[] = [],
): void {
  const open = new Map<EntityId, LessonRecord>()
  const threads = new Set(lesson.records('threadActivity').map(({ entity }) => entity))
  const toneOf = ({ a }: LessonRecord): Tone => (a ? 'pending' : 'strong')
  const close = (thread: EntityId, end?: LessonRecord): void => {
    const start = open.get(thread)
    if (start && !hidden.includes(start.text))
      lesson.span(start, end, thread, start.text, { tone: toneOf(start) })
    open.delete(thread)
  }

  // An interrupt is not drawn: a thread counts as preempted only if another gets its processor.
  const lastBurst = new Map<EntityId, { thread: EntityId; interrupted?: LessonRecord }>()
  const preempted = new Map<EntityId, string>()
  const followProcessor = (record: LessonRecord): void => {
    const { type, entity: processor, a } = record
    const last = lastBurst.get(processor)
    if (type === 'burstClose') {
      if (last && a === PREEMPTED) last.interrupted ??= record
      return
    }
    if (!threads.has(a)) return
    const activity = last && open.get(last.thread)
    if (
      last?.interrupted &&
      last.thread !== a &&
      activity?.a === 0 &&
      !hidden.includes(activity.text)
    ) {
      close(last.thread, last.interrupted)
      open.set(last.thread, { ...last.interrupted, a: 1, text: 'preempted' })
      preempted.set(last.thread, activity.text)
    }
    const text = preempted.get(a)
    if (text) {
      close(a, record)
      open.set(a, { ...record, a: 0, text })
      preempted.delete(a)
    }
    lastBurst.set(processor, { thread: a })
  }

  for (const { entity, name } of lesson.records('processCreated'))
    if (threads.has(entity)) lesson.node(entity, { name: threadName(name), lane: true })
  for (const record of lesson.records(
    'threadActivity',
    'sectionLeft',
    'slotChosen',
    'threadSignalled',
    'processDestroyed',
    'executed',
    'burstOpen',
    'burstClose',
  )) {
    if (record.type === 'burstOpen' || record.type === 'burstClose') {
      followProcessor(record)
      continue
    }
    const thread = record.type === 'executed' ? record.a : record.entity
    if (!threads.has(thread)) continue
    close(thread, record)
    if (record.type === 'threadActivity') open.set(thread, record)
  }
  for (const thread of threads) close(thread)
}

/** A row on the host's card for the count of each of these semaphores. */
export function drawSemaphores(lesson: Lesson, names: readonly string[]): void {
  for (const record of lesson.records('change:value'))
    if (names.includes(record.name))
      lesson.row(record, record.host, record.name, [String(record.b)])
}
