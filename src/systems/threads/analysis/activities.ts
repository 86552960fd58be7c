/** What both lessons draw: a lane for each thread, with its work and its waits. */

import type { Lesson, LessonRecord } from '../../../analysis/lesson/description.ts'
import type { Tone } from '../../../analysis/lesson/figure.ts'
import type { EntityId } from '../../../trace/record.ts'

type Activity = Pick<LessonRecord<'threadActivity'>, 'index' | 'activity' | 'label'>

export const threadName = (name: string): string =>
  name.replace(/^.*-([a-z]+)(\d+)(#\d+)?$/, '$1 $2')

export function drawActivities(
  lesson: Lesson,

  hidden: readonly string[] = [],
): void {
  const open = new Map<EntityId, Activity>()
  const threads = new Set(lesson.records('threadActivity').map(({ entity }) => entity))
  const toneOf = ({ activity }: Activity): Tone => (activity === 'waiting' ? 'pending' : 'strong')
  const close = (thread: EntityId, end?: LessonRecord): void => {
    const start = open.get(thread)
    if (start && !hidden.includes(start.label))
      lesson.span(start, end, thread, start.label, { tone: toneOf(start) })
    open.delete(thread)
  }

  // An interrupt is not drawn: a thread counts as preempted only if another gets its processor.
  const lastBurst = new Map<EntityId, { thread: EntityId; interrupted?: LessonRecord }>()
  const preempted = new Map<EntityId, string>()
  const followProcessor = (record: LessonRecord<'burstOpen' | 'burstClose'>): void => {
    const { type, entity: processor } = record
    const last = lastBurst.get(processor)
    if (type === 'burstClose') {
      if (last && record.outcome === 'pre-empted') last.interrupted ??= record
      return
    }
    const thread = record.owner
    if (!threads.has(thread)) return
    const activity = last && open.get(last.thread)
    if (
      last?.interrupted &&
      last.thread !== thread &&
      activity?.activity === 'working' &&
      !hidden.includes(activity.label)
    ) {
      close(last.thread, last.interrupted)
      open.set(last.thread, { ...last.interrupted, activity: 'waiting', label: 'preempted' })
      preempted.set(last.thread, activity.label)
    }
    const label = preempted.get(thread)
    if (label) {
      close(thread, record)
      open.set(thread, { ...record, activity: 'working', label })
      preempted.delete(thread)
    }
    lastBurst.set(processor, { thread })
  }

  for (const { entity, name } of lesson.records('processCreated'))
    if (threads.has(entity)) lesson.node(entity, { name: threadName(name), lane: true })
  for (const record of lesson.records(
    'threadActivity',
    'sectionLeft',
    'slotChosen',
    'threadSignalled',
    'processDestroyed',
    'replied',
    'burstOpen',
    'burstClose',
  )) {
    if (record.type === 'burstOpen' || record.type === 'burstClose') {
      followProcessor(record)
      continue
    }
    const thread = record.type === 'replied' ? record.replier : record.entity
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
      lesson.row(record, record.host, record.name, [String(record.after)])
}
