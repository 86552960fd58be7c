/** Server load in the Lesson view: utilization, and throughput against mean-value analysis. */

import type { EntityId, Figure, Lesson, LessonRecord, RecordIndex } from '../../../analysis/api.ts'
import { indexesBetween } from '../../../analysis/api.ts'
import { count } from '../../../base/words.ts'
import {
  LOAD_KINDS,
  meanValueAnalysis,
  populationOf,
  ServerLoad,
  type Totals,
} from '../../../simulation/trace/server-load.ts'
import {
  burstsOf,
  describeDisks,
  describeProcessing,
  isTransferDetail,
} from '../../files/analysis/transfers.ts'
import { describeQueues, movesOf } from './queues.ts'
import { describeWork } from './request-work.ts'
import { describeStageState } from './stage-state.ts'

const WARM_UP_NS = 5e9
const FEWEST_PLOTTED = 50
const RESOURCES = [
  ['Processor', 'processor', 'strong'],
  ['Disk', 'disk', 'request'],
  ['Network', 'network', 'reply'],
] as const

type Point = readonly [number, number]

/** Most of a run's records are the workstations' bursts, which are no load on a server. */
function loadRecordsOf(lesson: Lesson): RecordIndex[] {
  const { trace } = lesson
  const bursts = lesson.setup.hosts
    .filter(({ role }) => role === 'file-server')
    .flatMap(({ processor }) => burstsOf(lesson, processor))
  const others = LOAD_KINDS.filter((kind) => !kind.startsWith('burst'))
  return bursts.concat(indexesBetween(trace, others, 0, trace.length)).sort((a, b) => a - b)
}

function describeFigures(lesson: Lesson): void {
  const { setup, trace } = lesson
  const load = new ServerLoad(setup, WARM_UP_NS)
  const samples: (Totals & { index: number })[] = []
  for (const index of loadRecordsOf(lesson)) {
    const record = trace.read(index, LOAD_KINDS)
    load.add(record)
    if (record.type === 'loadAnswered' && load.totals.requests > 0)
      samples.push({ ...load.totals, index })
  }
  // The figures end on the same totals as the metrics.
  for (const { index } of samples.length > 0 ? lesson.records('runEnd') : [])
    samples.push({ ...load.totals, index })
  // The totals of processors and disks are means over the servers.
  const demandMs = (totals: Totals, key: (typeof RESOURCES)[number][1]): number =>
    (totals[key] * (key === 'network' ? 1 : load.servers)) / totals.requests / 1e6
  const moves = movesOf(lesson)
  describeStageState(lesson, moves, samples)
  describeQueues(lesson, moves, (now) => {
    const [last] = now.past(samples, 1)
    return last ? last.response / last.requests / 1e6 : null
  })
  const shared = load.servers > 1 ? ` ÷ ${load.servers} servers` : ''
  lesson.figure('utilization', (now) => {
    const [last] = now.past(samples, 1)
    const perSecond = last ? (last.requests * 1e9) / (now.time - WARM_UP_NS) : 0
    return {
      type: 'bars',
      title: last
        ? `Utilization at ${count(Math.round(perSecond), 'request')} a second`
        : 'Utilization: not measured yet',
      unmeasured: !last,
      unit: '%',
      max: 100,
      markers: [{ at: 100, label: 'saturation' }],
      rows: RESOURCES.map(([label, key, tone]) => ({
        label: last
          ? `${label}: ${demandMs(last, key).toFixed(0)} ms${key === 'network' ? '' : shared}`
          : label,
        parts: last
          ? [{ value: Math.round((100 * last[key]) / (now.time - WARM_UP_NS)), tone }]
          : [],
      })),
    }
  })
  const { clients, thinkNs } = populationOf(setup)
  lesson.figure('throughput', (now) => {
    const [last] = now.past(samples, 1)
    const point: Point[] = last ? [[clients, (last.requests * 1e9) / (now.time - WARM_UP_NS)]] : []
    return throughputPlot(
      last && load.demands(last),
      thinkNs,
      Math.max(FEWEST_PLOTTED, clients),
      point,
    )
  })
}

/** The predicted throughput between its two bounds, which cross at the knee. */
function throughputPlot(
  demands: readonly number[] | undefined,
  thinkNs: number,
  most: number,
  measured: readonly Point[],
): Figure {
  const cycleNs = (demands ?? []).reduce((a, b) => a + b, thinkNs)
  const largestNs = Math.max(...(demands ?? [cycleNs]))
  const knee = cycleNs / largestNs
  const bounds: Point[] = [
    [0, 0],
    [Math.min(knee, most), (Math.min(knee, most) * 1e9) / cycleNs],
  ]
  if (knee < most) bounds.push([most, 1e9 / largestNs])
  const curve = demands ? meanValueAnalysis(demands, thinkNs, most) : []
  return {
    type: 'plot',
    title: 'Throughput',
    legend: true,
    x: {
      label: 'Workstations',
      min: 0,
      markers: demands && knee < most ? [{ at: knee, label: `knee: ${Math.round(knee)}` }] : [],
    },
    y: { label: 'Requests per second', min: 0 },
    series: [
      { label: 'bounds', points: demands ? bounds : [], tone: 'timer' },
      { label: 'predicted', points: curve.map(({ perSecond }, i) => [i + 1, perSecond]) },
      { label: 'this run', points: measured, dots: true },
    ],
  }
}

function describeRequests(lesson: Lesson): void {
  const sent = new Map<EntityId, LessonRecord<'loadRequested'>>()
  const queues = new Map<EntityId, number>()
  for (const record of lesson.records('loadRequested', 'loadAnswered', 'processDestroyed')) {
    const isRequest = record.type === 'loadRequested'
    const request = isRequest ? record : sent.get(record.entity)
    if (!request || request.server < 0) continue
    const server = lesson.trace.parentOf(request.server)
    queues.set(server, (queues.get(server) ?? 0) + (isRequest ? 1 : -1))
    lesson.row(record, server, 'Requests', [`${queues.get(server)} outstanding`])
    if (isRequest) sent.set(record.entity, record)
    else sent.delete(record.entity)
    if (record.type === 'processDestroyed') continue
    lesson.status(
      record,
      record.host,
      isRequest ? 'waiting' : 'thinking',
      isRequest ? 'strong' : 'muted',
    )
    if (!isRequest && !record.isSuccess) lesson.mark(record, record.host, 'error', 'loss')
    if (!isRequest && record.isSuccess)
      lesson.row(record, server, 'Last response', [
        `${Math.round((record.time - request.time) / 1e6)} ms`,
      ])
  }
}

export function describeLesson(lesson: Lesson): void {
  lesson.work((work) => describeWork(lesson, work))
  const clients = lesson.processes('thinking-client')
  lesson.omit('variables', 'repeats')
  lesson.group('Workstations', clients, { pool: true, fold: true })
  for (const client of clients) lesson.status(0, client, 'thinking', 'muted')
  lesson.nameMessages((packet) => {
    if (isTransferDetail(packet)) return null
    if (packet.isReply) return packet.code === 'ok' ? 'DATA' : 'ERROR'
    return packet.request === 'read page' ? 'READ' : 'LOAD'
  })
  describeDisks(lesson, lesson.records('mapRead')[0]?.index ?? 0)
  describeRequests(lesson)
  describeProcessing(lesson, { label: 'processor', tone: 'strong', gapNs: 1e6 })
  describeFigures(lesson)
}
