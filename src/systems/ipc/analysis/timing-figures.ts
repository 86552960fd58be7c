/** Where a call's time goes: processors and network to scale, and the totals by activity. */

import type { Figure, GanttBar, Lesson, LessonRecord, Now, Tone } from '../../../analysis/api.ts'
import { brief, NONE } from '../../../analysis/api.ts'
import { sum } from '../../../base/arithmetic.ts'

interface Activity extends GanttBar {
  readonly index: number
  readonly row: string
}

type Chart = Extract<Figure, { type: 'gantt' }>

const ACTIVITIES_IN_VIEW = 36
const SHORT_CALL_NS = 10e6
const TONES: Readonly<Record<string, Tone>> = {
  protocol: 'request',
  copy: 'group',
  scheduling: 'timer',
  cleanup: 'muted',
  kernel: 'plain',
  REQUEST: 'request',
}

/** Rounding to 5 µs hides the signal's travel time, which is no part of the budget. */
const rounded = (micros: number): number => Math.round(micros / 5) * 5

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
  const latestCall = ({ past, time }: Now) => past(sends, 2).findLast((send) => send.time < time)
  const ofLatestCall = (now: Now): Activity[] => {
    const start = latestCall(now)?.time ?? now.time
    return now
      .past(activities, ACTIVITIES_IN_VIEW)
      .filter(({ from }) => from >= start && from < now.time)
  }
  const timing = (now: Now): Chart => {
    const [shown, call] = [ofLatestCall(now), latestCall(now)]
    const end = call ? lesson.trace.closeOf(call.index) : NONE
    // The axis stays still from step to step of a short call.
    const returned = end === NONE ? 0 : lesson.trace.time(end)
    const to = Math.max(now.until, returned < now.until + SHORT_CALL_NS ? returned : 0)
    return {
      type: 'gantt',
      title: 'Processors and network, to scale',
      origin: call?.time ?? 0,
      from: shown[0]?.from ?? now.time,
      to: shown.length < ACTIVITIES_IN_VIEW - 2 ? to : now.time,
      rows: rows.map((label) => ({
        label,
        bars: joinAdjacent(shown.filter(({ row }) => row === label)),
      })),
    }
  }
  lesson.figure('timing', timing)
  lesson.figure('budget', (now) => withTotals(timing(now), now.time))
  lesson.figure('costs', (now) => {
    const [shown, origin] = [ofLatestCall(now), latestCall(now)?.time ?? 0]
    return {
      type: 'gantt',
      title: 'The call so far, to scale',
      origin,
      from: shown[0]?.from ?? now.time,
      to: now.until,
      rows: rows.map((label) => ({
        label,
        bars: joinAdjacent(shown.filter(({ row }) => row === label)).map((bar) => ({
          ...bar,
          label: `${bar.label} ${brief((bar.to - bar.from) / 1000)} µs`,
        })),
      })),
    }
  })
  addTotalsFigures(lesson, ofLatestCall)
  lesson.figure('processors', (now) => {
    const [start, end] = [latestCall(now)?.time ?? now.time, timing(now).to]
    // The scale is that of the finished call, so the bars grow.
    const max = activities
      .filter(({ row, from }) => row !== 'Network' && from >= start && from < end)
      .reduce((sum, { from, to }) => sum + (Math.min(to, end) - from) / 1e6, 0)
    return {
      ...processorTime(ofLatestCall(now), start, now.time),
      max: Math.max(max, (end - start) / 1e6),
    }
  })
}

/** Adds a row in which the bars of each activity are laid end to end. */
function withTotals(chart: Chart, time: number): Chart {
  const totals = new Map<string, number>()
  for (const { label, from, to } of chart.rows
    .flatMap(({ bars }) => bars)
    .sort((a, b) => a.from - b.from))
    totals.set(label, (totals.get(label) ?? 0) + Math.min(to, time) - from)
  let end = chart.from
  const bars = [...totals].map(([activity, ns]): GanttBar => {
    end += ns
    const total = `${brief(rounded(ns / 1000))} µs`
    // A short bar has no room for its name.
    const label = ns > (chart.to - chart.from) / 4 ? `${activity} ${total}` : total
    return { from: end - ns, to: end, label, tone: TONES[activity] ?? 'reply' }
  })
  return {
    ...chart,
    rowHeight: 40,
    title: `Time since the call: ${brief(rounded((time - (chart.origin ?? 0)) / 1000) / 1000)} ms`,
    rows: [...chart.rows, { label: 'Added up', bars }],
  }
}

/** The processor time of all machines, beside the time that the call has taken. */
function processorTime(activities: readonly Activity[], start: number, end: number): Figure {
  const totals = new Map<string, number>()
  for (const { row, from, to } of activities)
    if (row !== 'Network') totals.set(row, (totals.get(row) ?? 0) + Math.min(to, end) - from)
  return {
    type: 'bars',
    title: 'Added up so far',
    unit: 'ms',
    legend: false,
    rows: [
      {
        label: 'Processor time',
        parts: [...totals].map(([label, ns]) => ({ label, value: ns / 1e6, tone: 'plain' })),
      },
      { label: 'Duration of the call', parts: [{ value: (end - start) / 1e6, tone: 'pending' }] },
    ],
  }
}

function addTotalsFigures(lesson: Lesson, ofLatestCall: (now: Now) => Activity[]): void {
  /** µs, by activity. */
  const totalsAt = (now: Now): Map<string, number> => {
    const totals = new Map<string, number>()
    for (const { label, from, to } of ofLatestCall(now))
      totals.set(label, (totals.get(label) ?? 0) + (Math.min(to, now.time) - from) / 1000)
    return totals
  }
  lesson.figure('shares', (now) => {
    const onNetwork = new Set(
      ofLatestCall(now).flatMap(({ row, label }) => (row === 'Network' ? [label] : [])),
    )
    const parts = [...totalsAt(now)].map(([label, value]) => ({
      label,
      value,
      tone: TONES[label] ?? 'reply',
    }))
    return {
      type: 'bars',
      title: 'The same time, added up',
      unit: 'µs',
      legend: false,
      rows: [
        { label: 'Software', parts: parts.filter(({ label }) => !onNetwork.has(label)) },
        { label: 'Network', parts: parts.filter(({ label }) => onNetwork.has(label)) },
      ],
    }
  })
  lesson.figure('latency', (now) => {
    const totals = totalsAt(now)
    const total = sum([...totals.values()])
    return {
      type: 'bars',
      title: `The call’s time by activity: ${brief(total / 1000)} ms in all`,
      unit: 'µs',
      rows: [...totals].map(([label, value]) => ({
        label,
        parts: [{ value: rounded(value), tone: TONES[label] ?? 'reply' }],
      })),
    }
  })
}
