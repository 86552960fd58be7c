import type { Bars, Lesson, Now, Tone } from '../../../analysis/api.ts'
import { hostName, Schedule } from '../../../analysis/api.ts'
import { describeQueue, starvedLabel } from './disk-queue.ts'
import { describeWork } from './disk-work.ts'
import { PICTURE_COLUMNS, pixelsOf } from './picture.ts'

/** The least lengths of the axes, which give the lesson's bit rates one scale. */
const CHART_AXIS_NS = 500e6
const BUDGET_AXIS_MS = 350

export function describeLesson(lesson: Lesson): void {
  lesson.work((work) => describeWork(lesson, work))
  const name = (process: number): string => hostName(lesson.trace, process)
  lesson.nameMessages((packet) =>
    ['READ', 'DATA'].includes(packet.type)
      ? { name: packet.type, value: `#${packet.field('sequence')}` }
      : undefined,
  )
  const viewers = lesson.processes('film-viewer').map(name)
  const [server] = lesson.processes('film-server').map(name)
  const chart = new Schedule(['disk', ...viewers], (row) => (row === 'disk' ? server : row))
  const ends = lesson.records('filmReadEnded', 'crash')
  for (const record of lesson.records(
    'filmReadBegan',
    'filmReadEnded',
    'filmBuffered',
    'filmPlaying',
    'filmStarved',
    'filmClosed',
    'crash',
  )) {
    const { type, host } = record
    if (type === 'filmReadBegan') {
      const isBulk = record.viewer === record.entity
      const label = isBulk ? 'bulk' : `${name(record.viewer)} #${record.block}`
      const tone = isBulk ? 'muted' : 'request'
      const end = ends.find((each) => each.index > record.index && each.host === host)
      chart.begin(record, 'disk', label, tone)
      lesson.span(record, end, host, label, { tone })
    } else if (type === 'filmBuffered') {
      const { block } = record
      if (block === 1) lesson.status(record, host, '#1 buffered')
      else lesson.status(record, host, `plays #${block - 1}, holds #${block}`, 'strong')
    } else if (type === 'filmPlaying' || type === 'filmStarved') {
      const [label, tone] =
        type === 'filmPlaying'
          ? ([`plays #${record.block}`, 'strong'] as const)
          : ([starvedLabel(record.block), 'loss'] as const)
      chart.begin(record, host, label, tone)
      lesson.status(record, host, label, tone)
    } else if (type === 'filmClosed' && record.outcome === 'refused')
      chart.begin(record, host, 'refused', 'pending')
    else chart.end(record, viewers.includes(host) ? host : 'disk')
    if (type === 'filmClosed')
      lesson.status(record, host, record.outcome, record.outcome === 'finished' ? 'muted' : 'loss')
  }
  for (const { type, arrivals } of lesson.packets)
    for (const { at, to, lost } of type === 'ADMIT' ? arrivals : [])
      if (!lost) lesson.status(at, to, 'admitted')
  const period = (lesson.records('filmOpened')[0]?.periodUs ?? 0) / 1000
  describeStreams(lesson, chart, period * 1e6)
  describeQueue(lesson, period * 1e6)
  describeBudget(lesson, viewers, period)
  describeScreen(lesson, viewers, period)
}

/** The chart, with the deadlines of the first viewer's reads. */
function describeStreams(lesson: Lesson, chart: Schedule, periodNs: number): void {
  const { trace } = lesson
  const [first, ...others] = lesson.processes('film-viewer')
  // More viewers make shorter bars, whose labels need a larger scale.
  const shownNs = others.length < 3 ? Math.max(CHART_AXIS_NS, 2.25 * periodNs) : 2.5 * periodNs
  const blocks = new Set<number>()
  const deadlines = lesson.packets.flatMap(({ type, from, sent, field }) => {
    const block = field('sequence')
    if (type !== 'READ' || from !== first || blocks.has(block)) return []
    blocks.add(block)
    const label = `${hostName(trace, from)} #${block} due`
    return [{ index: sent, at: trace.time(sent) + periodNs, label, tone: 'timer' as const }]
  })
  const hasBulk = lesson.records('filmReadBegan').some(({ viewer, entity }) => viewer === entity)
  const request = deadlines.slice(0, hasBulk ? 1 : 0).map(({ index, at, label }) => ({
    index,
    at: at - periodNs,
    label: label.replace(/due$/, 'requested'),
    tone: 'request' as const,
  }))
  const freezes = lesson.records('filmStarved')
  const drops = lesson
    .records('lost')
    .filter(({ reason }) => reason === 'intervention')
    .map(({ index, time }) => ({ index, at: time, label: 'packet lost', tone: 'loss' as const }))
  const source = chart.figure('What the disk reads, and what each viewer plays', 200)
  lesson.figure('streams', (now) => {
    const from = Math.max(0, now.time - shownNs)
    // A freeze that begins at the end of the step needs room for its label.
    const isFreezing = now.past(freezes, 1)[0]?.time === now.time
    const to = Math.max(now.time + (isFreezing ? periodNs / 3 : 0), shownNs)
    const figure = source(now)
    return figure.type === 'gantt'
      ? {
          ...figure,
          rows: figure.rows.map((row) => ({
            ...row,
            bars: row.bars.map((bar) => (bar.tone === 'loss' ? { ...bar, alias: 'frozen' } : bar)),
          })),
          rowHeight: 26,
          from,
          to,
          markers: [...now.past(request), ...now.past(deadlines, 5), ...now.past(drops, 1)],
        }
      : figure
  })
}

/** One row for each viewer: the time that its stream needs, after that of the streams admitted before it. */
function describeBudget(lesson: Lesson, viewers: readonly string[], period: number): void {
  const admissions = lesson
    .records('filmAdmitted')
    .map(({ index, viewer, reservedUs }, i, all) => ({
      index,
      label: hostName(lesson.trace, viewer),
      value: (reservedUs - (all[i - 1]?.reservedUs ?? 0)) / 1000,
      tone: reservedUs / 1000 > period ? ('loss' as const) : ('request' as const),
    }))
  const refusals = lesson.records('filmClosed').filter(({ outcome }) => outcome === 'refused')
  const rowOf = (viewer: string, now: Now): Bars['rows'][number] => {
    const place = now.past(admissions).findIndex(({ label }) => label === viewer)
    if (place >= 0) return { label: `${viewer} admitted`, parts: admissions.slice(0, place + 1) }
    // The first reservation includes the network, so only the second tells what one more stream costs.
    const own = (tone: Tone) =>
      admissions.slice(1, 2).map(({ value }) => ({ label: viewer, value, tone }))
    return now.past(refusals).some(({ host }) => host === viewer)
      ? { label: `${viewer} refused`, parts: [...admissions, ...own('loss')] }
      : { label: `${viewer} asks for`, parts: own('pending') }
  }
  lesson.figure('budget', (now) => ({
    type: 'bars',
    title: 'Worst-case time needed in each period',
    unit: 'ms',
    legend: false,
    max: BUDGET_AXIS_MS,
    markers: [{ at: period, label: `period: ${Math.round(period)} ms`, tone: 'timer' }],
    rows: viewers.map((viewer) => rowOf(viewer, now)),
  }))
}

function describeScreen(lesson: Lesson, viewers: readonly string[], period: number): void {
  const playback = lesson
    .records('filmPlaying', 'filmStarved')
    .filter(({ host }) => host === viewers[0])
  lesson.figure('screen', (now) => {
    const [last] = now.past(playback, 1)
    const playing = last?.type === 'filmPlaying'
    const blocks = last
      ? last.block - 1 + (playing ? Math.min(1, (now.time - last.time) / 1e6 / period) : 0)
      : 0
    return {
      type: 'grid',
      columns: PICTURE_COLUMNS,
      title: `${viewers[0]}’s screen${last && !playing ? `: ${starvedLabel(last.block)}` : ''}`,
      cells: pixelsOf(Math.ceil((blocks * period) / 40)),
    }
  })
}
