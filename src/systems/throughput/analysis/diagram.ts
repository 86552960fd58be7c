import {
  argumentsOf,
  brief,
  type Lesson,
  type LessonRecord,
  Schedule,
  type Tone,
  withIdleTime,
} from '../../../analysis/api.ts'
import type { FigureSource } from '../../../analysis/lesson/figure.ts'
import { networksOf } from '../../../simulation/trace/networks.ts'
import { describeWork } from './transfer-work.ts'

const LAYERS = 'checksum'
const RECEIVER = 'receiver'
const CHART_HEIGHT = 120
/** A stage that has only just begun is too short to draw. */
const SLIVER_NS = 20_000

/** A packet keeps its colour through the stages; packet 0 is an ACK. */
const barOf = (packet: number): [string, Tone] =>
  packet ? [`#${packet}`, packet % 2 ? 'request' : 'group'] : ['ACK', 'reply']

/** The timed-token rule, for the sender's latest turn. */
function addTokenFigure(lesson: Lesson, sender: string | undefined): void {
  const targetMs = (networksOf(lesson.setup)[0]?.ttrtNs ?? 0) / 1e6
  const turns = lesson.records('tokenCaptured').filter(({ host }) => host === sender)
  lesson.figure('token', (now) => {
    const rotationMs = (now.past(turns, 1)[0]?.rotationUs ?? 0) / 1000
    return {
      type: 'bars',
      title: `How long ${sender ?? 'a station'} may keep the token`,
      unit: 'ms',
      rows: [
        { label: 'TTRT', parts: [{ value: targetMs, tone: 'muted' }] },
        { label: 'last rotation', parts: [{ value: rotationMs, tone: 'timer' }] },
        {
          label: 'may send for',
          parts: [{ value: Math.max(0, targetMs - rotationMs), tone: 'request' }],
        },
      ],
    }
  })
}

function addStagesFigure(lesson: Lesson, first: LessonRecord<'bulkStarted'> | undefined): void {
  const args = first && lesson.setup.programs?.[lesson.trace.nameOf(first.entity)]?.args
  // The layers' work follows the fixed cost per packet, whose length is known only at full speed.
  const isAtFullSpeed = lesson.records('slow').length === 0
  const isLayered = args?.protocol === 'layered' && isAtFullSpeed
  const atSender = ['protocol', ...(isLayered ? [LAYERS] : []), 'interface']
  const deliveries = lesson
    .records('bulkDelivered')
    .filter(({ host }, _, all) => host === all[0]?.host)
  const processingNs =
    first && isAtFullSpeed
      ? Number(argumentsOf(lesson, first.recipient).receiverMicros ?? 0) * 1000
      : 0
  const stages = new Schedule(
    [...atSender, 'wire', ...(processingNs > 0 ? [RECEIVER] : [])],
    (row) => (row === 'wire' ? undefined : (row === RECEIVER ? deliveries[0] : first)?.host),
  )
  for (const record of lesson.records(
    'bulkStageBegan',
    'bulkStageEnded',
    'bulkDelivered',
    'transmitOpen',
    'transmitClose',
    'crash',
  )) {
    const { type, host } = record
    if (type === 'transmitOpen') {
      const packet = Number(/packet(\d+)\/DATA/.exec(lesson.trace.nameOf(record.entity))?.[1] ?? 0)
      if (packet && host !== first?.host) stages.begin(record, 'wire', host, 'muted')
      else stages.begin(record, 'wire', ...barOf(packet))
    } else if (type === 'transmitClose') stages.end(record, 'wire')
    else if (type === 'bulkDelivered') {
      if (processingNs === 0 || host !== deliveries[0]?.host) continue
      stages.begin(
        { index: record.index, time: record.time - processingNs },
        RECEIVER,
        ...barOf(record.packet),
      )
      stages.end(record, RECEIVER)
    } else if (host !== first?.host) continue
    else if (type === 'bulkStageBegan') {
      // A bar without length would be drawn as a mark.
      if (record.stage === 'protocol' && args?.protocolMicros === 0 && args.protocol !== 'layered')
        continue
      stages.begin(record, record.stage, ...barOf(record.packet))
      if (isLayered && record.stage === 'protocol' && record.packet > 0) {
        const time = record.time + Number(args?.protocolMicros) * 1000
        stages.end({ index: record.index, time }, 'protocol')
        stages.begin({ index: record.index, time }, LAYERS, ...barOf(record.packet))
      }
    } else
      for (const row of type === 'crash' ? atSender : [record.stage, LAYERS])
        stages.end(record, row)
  }
  const chart = stages.figure('The stages that packets #1, #2, … pass', processingNs > 0 ? 44 : 33)
  lesson.figure('stages', chart)
  addThroughputFigure(lesson, chart, first, deliveries, atSender.length)
}

/** The chart of the stages, with the wire's idle time, under the throughput so far. */
function addThroughputFigure(
  lesson: Lesson,
  chart: FigureSource,
  first: LessonRecord<'bulkStarted'> | undefined,
  deliveries: readonly LessonRecord<'bulkDelivered'>[],
  wireRow: number,
): void {
  const ends = lesson.records('bulkEnded').filter(({ host }) => host === first?.host)
  const wire = `${brief(1000 / lesson.setup.cable.bitNs)} Mb/s wire`
  const setting = deliveries[0]
    ? `${wire}, ${Math.round(deliveries[0].bytes / 1000)} KB packets`
    : wire
  lesson.figure('throughput', (now) => {
    const [plain, idle] = [chart(now), withIdleTime(chart)(now)]
    if (plain.type !== 'gantt' || idle.type !== 'gantt') return plain
    const bytes = now.past(deliveries).reduce((sum, each) => sum + each.bytes, 0)
    // Like the metric, a complete transfer is measured up to its last delivery.
    const end = bytes >= (first?.bytes ?? 0) ? now.past(deliveries).at(-1) : now.past(ends)[0]
    const ns = (end ?? now).time - (first?.time ?? 0)
    const rows = plain.rows.map((row, i) => (i === wireRow && idle.rows[i]) || row)
    return {
      ...plain,
      title: bytes > 0 ? `${setting}: throughput ${brief((8000 * bytes) / ns)} Mb/s` : setting,
      // Compared charts have the same type, with or without the checksum's row.
      rowHeight: CHART_HEIGHT / rows.length,
      rows: rows.map((row) => ({
        ...row,
        bars: row.bars.filter(({ from }) => from < now.time - SLIVER_NS),
      })),
    }
  })
}

export function describeLesson(lesson: Lesson): void {
  lesson.omit('variables')
  lesson.nameMessages((packet) =>
    packet.type === 'DATA'
      ? { name: 'DATA', value: `#${packet.field('sequence')}`, train: 'DATA' }
      : packet.type === 'ACK'
        ? { name: 'ACK', note: `, next #${packet.field('sequence')}` }
        : undefined,
  )
  const first = lesson.records('bulkStarted')[0]
  addStagesFigure(lesson, first)
  for (const record of lesson.records('bulkStarted')) lesson.status(record, record.host, 'sending')
  for (const record of lesson.records('bulkResent'))
    lesson.mark(record, record.host, `goes back to #${record.packet}`, 'timer')
  for (const record of lesson.records('bulkEnded'))
    lesson.status(
      record,
      record.host,
      record.isComplete ? 'complete' : 'failed',
      record.isComplete ? 'strong' : 'loss',
    )
  for (const record of lesson.records('bulkEnded'))
    if (!record.isComplete) lesson.mark(record, record.host, 'failed', 'loss')
  addTokenFigure(lesson, first?.host)
  const totals = new Map<string, { index: number; mbps: number; bytes: number }[]>()
  for (const { index, host, time, bytes: size } of lesson.records('bulkDelivered')) {
    const history = totals.get(host) ?? []
    const bytes = (history.at(-1)?.bytes ?? 0) + size
    history.push({ index, bytes, mbps: (8000 * bytes) / (time - (first?.time ?? 0)) })
    totals.set(host, history)
    lesson.row(index, host, 'Received', [`${Math.round(bytes / 1000)} KB`])
  }
  lesson.figure('rates', (now) => ({
    type: 'bars',
    title: 'Bandwidth and throughput',
    unit: 'Mb/s',
    rows: [
      { label: 'bandwidth', parts: [{ value: 1000 / lesson.setup.cable.bitNs, tone: 'muted' }] },
      ...[...totals].map(([host, history]) => ({
        label: `file to ${host}`,
        parts: [{ value: now.past(history, 1)[0]?.mbps ?? 0, tone: 'request' as const }],
      })),
    ],
  }))
  lesson.work((work) => describeWork(lesson, work))
}
