/** One row per video frame, from its capture to its playout time. */

import type { Lesson, LessonRecord } from '../../../analysis/lesson/description.ts'
import type { GanttBar, Now } from '../../../analysis/lesson/figure.ts'
import { VIDEO_FRAME_NS } from '../records.ts'

const ROWS = 8

interface Frame {
  readonly index: number
  readonly number: number
  readonly captured: number
  /** The record of a packet's loss. */
  lost?: number
  resent?: LessonRecord
  decoded?: LessonRecord
  due?: LessonRecord<'videoDue'>
}

function framesOf(lesson: Lesson): Frame[] {
  const frames = new Map<number, Frame>()
  for (const record of lesson.records('videoCaptured', 'videoResent', 'videoDecoded', 'videoDue')) {
    const { type, index, time, frame: number } = record
    const frame = frames.get(number)
    if (type === 'videoCaptured' && !frame)
      frames.set(number, { index, number: number, captured: time })
    else if (frame && type === 'videoResent') frame.resent ??= record
    else if (frame && type === 'videoDecoded') frame.decoded ??= record
    else if (frame && type === 'videoDue') frame.due ??= record
  }
  for (const { program, arrivals, field } of lesson.packets) {
    const loss = arrivals.find(({ lost }) => lost)
    const frame = program === 'media-camera' && frames.get(field('sequence'))
    if (frame && loss) frame.lost ??= loss.at
  }
  return [...frames.values()]
}

function barsOf(frame: Frame, { prefix }: Now): GanttBar[] {
  const past = <R extends LessonRecord>(record?: R): R | undefined =>
    record && record.index < prefix ? record : undefined
  const [resent, decoded, due] = [past(frame.resent), past(frame.decoded), past(frame.due)]
  const isLost = (frame.lost ?? prefix) < prefix
  const dueAt = due?.time ?? Number.POSITIVE_INFINITY
  const readyAt = decoded?.time ?? Number.POSITIVE_INFINITY
  const bars: GanttBar[] = [
    {
      from: frame.captured,
      to: Math.min(readyAt, dueAt),
      label: isLost ? 'packet lost' : 'not ready',
      tone: isLost ? 'timer' : 'request',
    },
  ]
  if (readyAt < dueAt) bars.push({ from: readyAt, to: dueAt, label: 'buffered', tone: 'pending' })
  if (due)
    bars.push({
      from: dueAt,
      to: dueAt + VIDEO_FRAME_NS,
      label: due.outcome,
      tone: due.outcome === 'played' ? 'strong' : 'loss',
    })
  if (resent) bars.push({ from: resent.time, to: resent.time, label: 'resent', tone: 'timer' })
  return bars
}

export function describePlayout(lesson: Lesson): void {
  const frames = framesOf(lesson)
  const delayNs = (lesson.records('playoutStarted')[0]?.dueMs ?? 0) * 1e6 - VIDEO_FRAME_NS
  const dues = lesson.records('videoDue')
  lesson.figure('playout', (now) => {
    // With a long delay, follow the frames that are playing rather than the newest.
    const last = Math.max(ROWS, (now.past(dues, 1)[0]?.frame ?? 0) + 2)
    const first = Math.max(1, Math.min(last, frames.length) - ROWS + 1)
    return {
      type: 'gantt',
      title: `Each frame is due ${delayNs / 1e6} ms after its capture`,
      from: first * VIDEO_FRAME_NS,
      to: (first + ROWS) * VIDEO_FRAME_NS + delayNs,
      rows: frames.slice(first - 1, first - 1 + ROWS).map((frame) => ({
        label: `frame #${frame.number}`,
        bars: frame.index < now.prefix ? barsOf(frame, now) : [],
      })),
    }
  })
}
