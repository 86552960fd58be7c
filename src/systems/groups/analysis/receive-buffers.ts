/** A client's receive buffers in the Lesson view: a row on its card, and their occupancy to scale. */
import type { Chip, EntityId, GanttBar, Lesson, LessonRecord, Now } from '../../../analysis/api.ts'
import { hostName, NONE } from '../../../analysis/api.ts'
import type { HostSetup } from '../../../simulation/trace/setup.ts'

const BUFFERS_DRAWN = 4
const BUFFERS_NAMED = 2

const MARGIN_NS = 200_000
type Bar = GanttBar & { readonly index: number }

/** The stage names the reply in each buffer, and counts those that found none. */
function describeContents(
  lesson: Lesson,
  host: HostSetup,
  changes: readonly LessonRecord<'change:buffersUsed'>[],
  buffers: readonly (readonly Bar[])[],
  overruns: readonly Bar[],
): void {
  for (const { index, time, after } of [{ index: 0, time: 0, after: 0 }, ...changes]) {
    const contents = Array.from({ length: host.buffers }, (_, i): Chip => {
      const bar = buffers[i]?.find(({ from, to }) => from <= time && time < to)
      return bar ? { text: bar.label, tone: 'reply' } : { text: 'free', tone: 'muted' }
    })
    const cells =
      host.buffers > BUFFERS_NAMED ? [`${after} full`, `${host.buffers - after} free`] : contents
    lesson.row(index, host.name, 'Buffer contents', cells, { stageOnly: true })
  }
  for (const [i, { index }] of overruns.entries())
    lesson.row(index, host.name, 'Dropped', [{ text: `${i + 1}`, tone: 'loss' }], {
      stageOnly: true,
    })
}

/** The kernel copies each reply out of its buffer, which is then free. */
function kernelCopies(lesson: Lesson, host: HostSetup): Bar[] {
  const bars: Bar[] = []
  for (const burst of lesson.records('burstOpen')) {
    if (burst.entity !== host.processor) continue
    const end = lesson.trace.closeOf(burst.index)
    if (burst.stage !== 'from interface' || end === NONE) continue
    const to = lesson.trace.time(end)
    bars.push({ index: burst.index, from: burst.time, to, label: '', tone: 'request' })
  }
  return bars
}

function addOccupancyChart(
  lesson: Lesson,
  host: HostSetup,
  changes: readonly LessonRecord<'change:buffersUsed'>[],
): void {
  const senders = new Map(
    lesson.packets.map(({ entity, from }) => [entity, hostName(lesson.trace, from)]),
  )
  // Buffers are emptied in the order in which they were filled.
  const releases = changes.flatMap(({ time, before, after }) =>
    new Array<number>(Math.max(0, before - after)).fill(time),
  )
  const arrivals = lesson
    .records('accepted', 'overrun')
    .filter(({ receiver }) => receiver === host.entity)
  // An overrun's bar is its frame's transmission, so that it does not reach into a time when a buffer is free.
  const starts = new Map(
    lesson.records('transmitOpen').map(({ entity, time }) => [lesson.trace.parentOf(entity), time]),
  )
  const buffers: Bar[][] = []
  const overruns: Bar[] = []
  let accepted = 0
  for (const { index, type, time, entity } of arrivals) {
    const bar = { index, from: time, to: time, label: senders.get(entity) ?? '' }
    if (type === 'overrun') {
      // The members’ tiles say whose replies were lost; names here would cover the marks.
      overruns.push({ ...bar, from: starts.get(entity) ?? time, label: '', tone: 'loss' })
      continue
    }
    const free = buffers.find((bars) => (bars.at(-1)?.to ?? 0) <= time) ?? []
    if (free.length === 0) buffers.push(free)
    free.push({ ...bar, to: releases[accepted++] ?? time, tone: 'reply' })
  }
  describeContents(lesson, host, changes, buffers, overruns)
  const from = Math.max(0, (arrivals[0]?.time ?? 0) - MARGIN_NS)
  const work = kernelCopies(lesson, host)
  // The axis counts from the query, as the metrics do.
  const origin = lesson.records('sendOpen')[0]?.time ?? 0
  const axis = ({ until }: Now) => ({
    origin,
    from,
    to: Math.max(from, releases.at(-1) ?? until) + MARGIN_NS,
  })
  const overrunRow = ({ past }: Now) => ({
    label: `Overruns: ${past(overruns).length}`,
    bars: past(overruns),
  })
  lesson.figure('buffers', (now) => ({
    type: 'gantt',
    title: `Whose reply occupies each of ${host.name}’s receive buffers`,
    ...axis(now),
    rows: [
      ...buffers.map((bars, i) => ({ label: `Buffer ${i + 1}`, bars: now.past(bars) })),
      { label: 'Kernel copies', bars: now.past(work) },
      overrunRow(now),
    ],
  }))
  // On a long axis, the names and the kernel's work would only crowd the bars.
  const unnamed = buffers.map((bars) => bars.map((bar) => ({ ...bar, label: '' })))
  lesson.figure('occupancy', (now) => ({
    type: 'gantt',
    title: `When ${host.name}’s receive buffers are full`,
    ...axis(now),
    rows: [
      ...unnamed.map((bars, i) => ({ label: `Buffer ${i + 1}`, bars: now.past(bars) })),
      overrunRow(now),
    ],
  }))
}

export function describeBuffers(lesson: Lesson, client: EntityId): void {
  const host = lesson.setup.hosts.find(({ entity }) => entity === lesson.trace.parentOf(client))
  if (!host) return
  const changes = lesson
    .records('change:buffersUsed')
    .filter(({ entity }) => entity === host.interface)
  addOccupancyChart(lesson, host, changes)
  for (const { index, after: used } of [{ index: 0, after: 0 }, ...changes]) {
    const slots = Array.from({ length: host.buffers }, (_, i) =>
      i < used
        ? ({ text: 'full', tone: 'reply' } as const)
        : ({ text: 'free', tone: 'muted' } as const),
    )
    lesson.row(
      index,
      client,
      'Buffers',
      host.buffers > BUFFERS_DRAWN ? [`${used} of ${host.buffers} full`] : slots,
    )
  }
}
