/** Figures for a loaded Ethernet: goodput, each station's share, and the backoff ranges. */
import type { EntityId, FigureSource, Lesson, LessonRecord, Tone } from '../../../analysis/api.ts'
import {
  count,
  countWhile,
  eachRecordOf,
  indexesOf,
  NONE,
  Schedule,
} from '../../../analysis/api.ts'
import { cached } from '../../../base/cached.ts'
import { lastAttemptsOf } from './losses.ts'

const SAMPLES = 80
const MARKS_MAX = 5
const ROWS_MAX = 6
const STATIONS_DRAWN = 4

const countUntil = (records: readonly LessonRecord[], ns: number): number =>
  countWhile(records, ({ time }) => time <= ns)

/** A station's frames have the colour of its signal on the cable. */
const toneOf = ({ setup }: Lesson, station: string): Tone =>
  setup.hosts.findIndex(({ name }) => name === station) % 2 ? 'reply' : 'request'

function sampled(untilNs: number, value: (ns: number) => number): [number, number][] {
  return Array.from({ length: SAMPLES + 1 }, (_, i) => {
    const ns = (untilNs * i) / SAMPLES
    return [ns / 1e6, value(ns)]
  })
}

function byStation<R extends Pick<LessonRecord, 'host'>>(
  { setup }: Lesson,
  records: readonly R[],
): [string, R[]][] {
  const lists = new Map(setup.hosts.map(({ name }): [string, R[]] => [name, []]))
  for (const record of records) lists.get(record.host)?.push(record)
  return [...lists]
}

/** Only frames that arrive count, so that a crash or a partition shows. */
function goodputFigure(lesson: Lesson): FigureSource {
  const arrived = lesson.records('accepted')
  const bytes = new Map(lesson.records('frameQueued').map(({ entity, bytes }) => [entity, bytes]))
  const totalBits = [0]
  for (const { entity } of arrived)
    totalBits.push((totalBits.at(-1) ?? 0) + 8 * (bytes.get(entity) ?? 0))
  const mbps = (ns: number): number =>
    (1000 * (totalBits[countUntil(arrived, ns)] ?? 0)) / (ns || 1)
  const crashes = lesson.records('crash').map(({ index, time, host }) => ({
    index,
    at: time / 1e6,
    label: `${host} crashes`,
    tone: 'loss' as const,
  }))
  return ({ time, until, past }) => ({
    type: 'plot',
    title: 'Goodput: data that arrives, averaged from the start',
    x: { label: 'time (ms)', max: until / 1e6, markers: past(crashes, 2) },
    y: { label: 'Mb/s' },
    series: [
      {
        label: 'capacity',
        tone: 'pending',
        points: sampled(time, () => 1000 / lesson.setup.cable.bitNs),
      },
      { label: 'goodput', tone: 'request', points: sampled(time, mbps) },
    ],
  })
}

function sharesFigure(lesson: Lesson): FigureSource {
  const sent = lesson.records('frameDone').filter(({ outcome }) => outcome === 'sent')
  const stations = byStation(lesson, sent)
  // With more stations, most marks would belong to neither line.
  const abandoned = lesson
    .records('frameDone')
    .filter(({ outcome }) => outcome === 'abandoned' && stations.length === 2)
    .map(({ index, time, host }) => ({
      index,
      at: time / 1e6,
      label: host,
      tone: 'loss' as const,
    }))
  return ({ time, until, past }) => ({
    type: 'plot',
    title: 'The stations with the most and the fewest frames sent',
    x: { label: 'time (ms)', max: until / 1e6, markers: past(abandoned, MARKS_MAX) },
    y: { label: 'frames sent' },
    series: stations
      .toSorted(([, a], [, b]) => countUntil(b, time) - countUntil(a, time))
      .filter((_, rank) => rank === 0 || rank === stations.length - 1)
      .map(([name, frames], i) => ({
        label: `${name} (${i === 0 ? 'most' : 'fewest'})`,
        ...(stations.length === 2 && { tone: toneOf(lesson, name) }),
        points: sampled(time, (ns) => countUntil(frames, ns)),
      })),
  })
}

function backoffFigure(lesson: Lesson): FigureSource {
  // A station that has finished its frame has no range.
  const changes = Array.from(
    eachRecordOf(lesson.trace, ['backoffOpen', 'frameDone']),
    (record) => ({
      index: record.index,
      host: record.host,
      range: record.type === 'backoffOpen' ? record.window : 0,
    }),
  )
  const stations = byStation(lesson, changes)
  return ({ past }) => {
    const ranges = stations.flatMap(([, own]) => past(own, 1)).map(({ range }) => range)
    return {
      type: 'bars',
      title: 'Number of stations by backoff range',
      unit: `of ${stations.length}`,
      max: stations.length,
      rows: Array.from({ length: (Math.max(16, ...ranges) - 1).toString(2).length }, (_, i) => ({
        label: `${count(i + 1, 'collision')}: 0–${(2 << i) - 1} slots`,
        parts: [{ value: ranges.filter((range) => range === 2 << i).length, tone: 'timer' }],
      })),
    }
  }
}

const collidedAttempts = ({ trace }: Lesson): ReadonlySet<EntityId> =>
  new Set(indexesOf(trace, 'collision').map((at) => trace.entity(at)))

/** Each attempt is drawn as what it turns out to be: a frame, a lost frame or a collision. */
function attemptsOf(lesson: Lesson, rows: number): Schedule {
  const stations = lesson.setup.hosts.slice(0, rows).map(({ name }) => name)
  const collided = collidedAttempts(lesson)
  const { lastAttempts, losses } = lastAttemptsOf(lesson)
  const lost = new Set([...losses.keys()].map((frame) => lastAttempts.get(frame)))
  const schedule = new Schedule(stations)
  const { trace, setup } = lesson
  // A station that waits for longer than the gap between frames has sensed a carrier.
  const isLong = ({ index, time }: LessonRecord): boolean =>
    trace.closeOf(index) === NONE ||
    trace.time(trace.closeOf(index)) - time > Math.round(setup.cable.gapBits * setup.cable.bitNs)
  for (const record of eachRecordOf(trace, [
    'transmitOpen',
    'transmitClose',
    'backoffOpen',
    'backoffClose',
    'deferOpen',
    'crash',
  ])) {
    const { type, host, entity } = record
    if (!stations.includes(host)) continue
    if (type === 'backoffOpen' && record.slots > 0)
      schedule.begin(record, host, count(record.slots, 'slot'), 'timer')
    else if (type === 'deferOpen' && isLong(record))
      schedule.begin(record, host, 'defers', 'pending')
    else if (type !== 'transmitOpen') schedule.end(record, host)
    else if (collided.has(entity)) schedule.begin(record, host, 'collision', 'loss')
    else if (lost.has(record.index)) schedule.begin(record, host, 'lost', 'loss')
    else schedule.begin(record, host, 'frame', toneOf(lesson, host))
  }
  return schedule
}

const contentionFigure = (lesson: Lesson): FigureSource =>
  attemptsOf(lesson, ROWS_MAX).figure('Frames, collisions and backoffs (in slots)', 90)

/** The first few stations, above the cable on which frames alternate with contention for it. */
function channelFigure(lesson: Lesson): FigureSource {
  const collided = collidedAttempts(lesson)
  const schedule = new Schedule(['Cable'])
  let isContended = false
  for (const record of eachRecordOf(lesson.trace, ['transmitOpen', 'transmitClose', 'crash'])) {
    const collides = collided.has(record.entity)
    if (collides && !isContended && record.type === 'transmitOpen')
      schedule.begin(record, 'Cable', 'contention', 'loss')
    else if (collides || (record.type === 'crash' && !isContended)) continue
    else if (record.type === 'transmitOpen')
      schedule.begin(record, 'Cable', record.host, toneOf(lesson, record.host))
    else schedule.end(record, 'Cable')
    isContended = collides
  }
  const cable = schedule.figure('Collisions (narrow, red), backoffs (in slots) and frames', 24)
  const stations = attemptsOf(lesson, STATIONS_DRAWN).figure('', 200)
  return (now) => {
    const [above, below] = [stations(now), cable(now)]
    return above.type === 'gantt' && below.type === 'gantt'
      ? { ...below, rowHeight: 36, rows: [...above.rows, ...below.rows] }
      : below
  }
}

/** Each figure reads most of a long run's records, so it is prepared only when it is first drawn. */
export function addLoadFigures(lesson: Lesson): void {
  const add = (name: string, prepare: (lesson: Lesson) => FigureSource): void => {
    const prepared = cached(prepare)
    lesson.figure(name, (now) => prepared(lesson)(now))
  }
  add('goodput', goodputFigure)
  add('shares', sharesFigure)
  add('contention', contentionFigure)
  add('channel', channelFigure)
  add('backoff', backoffFigure)
}
