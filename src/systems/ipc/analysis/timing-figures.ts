/** Where a call's time goes: processors and network to scale, and the totals by activity. */
import type { Lesson, LessonRecord } from '../../../analysis/lesson/description.ts'
import type { GanttBar, Now, Tone } from '../../../analysis/lesson/figure.ts'
import { NONE } from '../../../trace/record.ts'

interface Activity extends GanttBar {
  readonly index: number
  readonly row: string
}

const ACTIVITIES_IN_VIEW = 36
const SHORTEST_AXIS_NS = 1e6
const TONES: Readonly<Record<string, Tone>> = {
  protocol: 'request',
  copy: 'group',
  scheduling: 'timer',
  cleanup: 'muted',
  kernel: 'request',
}

function activityOf({ stage, owner }: LessonRecord<'burstOpen'>, isBudget: boolean): string {
  if (stage.startsWith('after')) return 'cleanup'
  if (stage.endsWith('interface')) return 'copy'
  if (stage === 'switch') return isBudget ? 'scheduling' : 'kernel'
  if (owner >= 0 || stage === 'paused') return stage
  return isBudget ? 'protocol' : 'kernel'
}

/** `SEND.1` is a REQUEST, `MOVE-ACK.2` an ACK. */
const packetLabel = (frame: string): string =>
  frame.replace(/^MOVE-(?=ACK)|[.].*/g, '').replace('SEND', 'REQUEST')

function activitiesOf(lesson: Lesson): Activity[] {
  const { trace, setup } = lesson
  // The survey's budget counts the interfaces and the cable as one item.
  const isBudget = setup.costs.some(({ preset }) => preset === 'survey')
  const endOf = ({ type, entity, index }: LessonRecord): number => {
    const handed =
      type === 'frameQueued'
        ? trace.recordsOf(entity).find((i) => trace.read(i).type === 'handed')
        : undefined
    const end = handed ?? trace.closeOf(index)
    return end === NONE ? trace.simulatedNs : trace.time(end)
  }
  const activities: Activity[] = []
  for (const record of lesson.records('burstOpen', isBudget ? 'frameQueued' : 'transmitOpen')) {
    const [row, label] =
      record.type === 'burstOpen'
        ? [`CPU of ${record.host}`, activityOf(record, isBudget)]
        : [
            'Network',
            isBudget ? 'hardware' : packetLabel(trace.localName(trace.parentOf(record.entity))),
          ]
    const to = endOf(record)
    if (to > record.time)
      activities.push({
        index: record.index,
        row,
        label,
        from: record.time,
        to,
        tone: TONES[label] ?? 'reply',
      })
  }
  return activities
}

function joinAdjacent(bars: readonly GanttBar[]): GanttBar[] {
  const joined: GanttBar[] = []
  for (const bar of bars) {
    const last = joined.at(-1)
    if (last?.label === bar.label && last.to === bar.from)
      joined[joined.length - 1] = { ...last, to: bar.to }
    else joined.push(bar)
  }
  return joined
}

export function addTimingFigures(lesson: Lesson): void {
  const activities = activitiesOf(lesson)
  const sends = lesson.records('sendOpen')
  const rows = lesson.setup.hosts.map(({ name }) => `CPU of ${name}`).toSpliced(1, 0, 'Network')
  /** The next call may start at the instant at which this one returns. */
  const ofLatestCall = ({ past, time }: Now): Activity[] => {
    const start = past(sends, 2).findLast((send) => send.time < time)?.time ?? time
    return past(activities, ACTIVITIES_IN_VIEW).filter(({ from }) => from >= start && from < time)
  }
  lesson.figure('timing', (now) => {
    const shown = ofLatestCall(now)
    return {
      type: 'gantt',
      title: 'Processors and network, to scale',
      from: shown[0]?.from ?? now.time,
      to: shown.length < ACTIVITIES_IN_VIEW - 2 ? Math.max(now.until, SHORTEST_AXIS_NS) : now.time,
      rows: rows.map((label) => ({
        label,
        bars: joinAdjacent(shown.filter(({ row }) => row === label)),
      })),
    }
  })
  lesson.figure('latency', (now) => {
    const totals = new Map<string, number>()
    for (const { label, from, to } of ofLatestCall(now))
      totals.set(label, (totals.get(label) ?? 0) + (Math.min(to, now.time) - from) / 1000)
    const parts = [...totals].map(([label, value]) => ({
      label,
      value,
      tone: TONES[label] ?? 'reply',
    }))
    return {
      type: 'bars',
      title: 'Time spent on this call',
      unit: 'µs',
      rows: [
        ...parts.map((part) => ({ label: part.label, parts: [part] })),
        { label: 'total', parts },
      ],
    }
  })
}
