/** A pipeline in the Lesson view: what each stage is doing, and what its buffer holds. */

import type { EntityId, Lesson, LessonRecord, Tone } from '../../../analysis/api.ts'
import { Schedule, withIdleTime } from '../../../analysis/api.ts'
import type { Chip } from '../../../analysis/lesson/figure.ts'
import { groupBy } from '../../../base/group-by.ts'
import { countWhile } from '../../../base/search.ts'
import { atFixedScale, describeStage } from './stage.ts'
import { describeStreamWork } from './stream-work.ts'

interface Stage {
  readonly name: string
  readonly host: string
  readonly input: string | number | undefined
  readonly output: string | number | undefined
  /** The last record that it output. */
  last: number
  outputFull: boolean
  /** Its mean processor time for a record, ns. */
  serviceNs: number
  state: 'working' | 'sending' | 'waiting' | 'stopped'
}

const ENDS: Readonly<Record<string, string>> = {
  streamEnded: 'finished',
  streamCut: 'input aborted',
  pipeBroken: 'broken pipe',
}

function stagesOf({ setup }: Lesson): Map<string, Stage> {
  const stages = Object.entries(setup.programs ?? {}).filter(([, { program }]) =>
    /^stream-(source|stage|sink)$/.test(program),
  )
  return new Map(
    stages.map(([identity, { args }]) => {
      const [host = '', name = ''] = identity.split('.')
      const isUnique = stages.filter(([other]) => other.endsWith(`.${name}`)).length === 1
      return [
        identity,
        {
          name: isUnique ? name : identity,
          host,
          input: args.input,
          output: args.output,
          last: 0,
          serviceNs: 0,
          outputFull: false,
          state: 'waiting',
        },
      ]
    }),
  )
}

const STAGE_RECORDS = [
  'stageKnown',
  'recordTaken',
  'recordPassed',
  'sendClose',
  'pipeLevel',
  'streamEnded',
  'streamCut',
  'pipeBroken',
  'processDestroyed',
] as const

/** Follows a stage through one record; returns what it now does, if that changed. */
function advance(
  stage: Stage,
  record: LessonRecord<(typeof STAGE_RECORDS)[number]>,
  lastRecord: number,
): readonly [string, Tone] | null {
  const { type } = record
  const end = ENDS[type]
  if (type === 'stageKnown') stage.serviceNs = record.durationUs * 1e3
  if (end || type === 'processDestroyed') {
    const wasStopped = stage.state === 'stopped'
    stage.state = 'stopped'
    return end
      ? [end, type === 'streamEnded' ? 'plain' : 'loss']
      : wasStopped
        ? null
        : ['down', 'loss']
  }
  if (type === 'recordPassed') {
    stage.last = record.item
    stage.state = 'sending'
    return stage.outputFull
      ? ['blocked', 'pending']
      : [stage.output ? 'sending' : 'waiting', 'plain']
  }
  if (type === 'sendClose' && stage.state !== 'sending') return null
  stage.state =
    type === 'recordTaken' || (!stage.input && stage.last < lastRecord) ? 'working' : 'waiting'
  return stage.state === 'waiting'
    ? ['waiting', 'plain']
    : [`#${type === 'recordTaken' ? record.item : stage.last + 1}`, 'strong']
}

/** Each stage's service time, as a running total. Time that it waits for a shared processor is not work. */
type Work = Map<string, { index: number; ms: number }[]>

function describeWork(lesson: Lesson, work: Work): void {
  const end = lesson.records('recordPassed').at(-1)?.time ?? 0
  const max = [...work.values()].reduce((sum, totals) => sum + (totals.at(-1)?.ms ?? 0), 0)
  lesson.figure('work', (now) => {
    const stages = [...work].map(([label, totals]) => ({
      label,
      value: now.past(totals, 1)[0]?.ms ?? 0,
    }))
    const total = stages.reduce((sum, { value }) => sum + value, 0)
    const elapsed = Math.min(now.time, end) / 1e6
    return {
      type: 'bars',
      title: `Total work ÷ elapsed time = ${(elapsed > 0 ? total / elapsed : 0).toFixed(1)}`,
      unit: 'ms',
      max,
      rows: [
        ...stages.map(
          ({ label, value }) => ({ label, parts: [{ value, tone: 'request' }] }) as const,
        ),
        { label: 'Total work', parts: [{ value: total, tone: 'muted' }] },
        { label: 'Elapsed time', parts: [{ value: elapsed, tone: 'strong' }] },
      ],
    }
  })
}

/** The number of the last record that a stage had passed on when it began each of its requests. */
function recordsByExchange(lesson: Lesson): Map<EntityId, number> {
  const passed = new Map<EntityId, number>()
  const sent = new Map<EntityId, number>()
  for (const record of lesson.records('recordPassed', 'sendOpen'))
    if (record.type === 'recordPassed') passed.set(record.entity, record.item)
    else sent.set(record.entity, passed.get(lesson.trace.parentOf(record.entity)) ?? 0)
  return sent
}

/** Only a timeout that ends a request is marked, because a blocked stage probes its reader all the time. */
function describeMessages(lesson: Lesson): void {
  const lastRecords = recordsByExchange(lesson)
  lesson.nameMessages(({ request, type, code, exchange, value: count }) => {
    if (type === 'ENQUIRE') return null
    if (request !== 'put records') return undefined
    if (type === 'REPLY') return code === 'ok' ? 'ACK' : 'BROKEN PIPE'
    if (type !== 'SEND') return null
    const last = lastRecords.get(exchange)
    const value = last && count === 1 ? `#${last}` : ''
    return { name: 'RECORD', value, train: 'RECORD', alias: 'RECORD' }
  })
  for (const record of lesson.records('sendClose', 'pipeBroken', 'streamCut'))
    if (record.type !== 'sendClose') lesson.mark(record, record.host, 'stop', 'loss')
    else if (record.result === 'noAnswer') lesson.mark(record, record.host, 'timeout', 'timer')
}

/** Whether the write that a stage begins at a record has to be repeated. The stage is then blocked, and not idle. */
function heldUpSends(lesson: Lesson): (record: LessonRecord) => boolean {
  const repeated = new Set(
    lesson.packets.flatMap(({ isRetransmission, exchange }) => (isRetransmission ? exchange : [])),
  )
  const sends = groupBy(lesson.records('sendOpen'), ({ entity }) => lesson.trace.parentOf(entity))
  return ({ entity, index }) => {
    const own = sends.get(entity) ?? []
    return repeated.has(own[countWhile(own, (each) => each.index < index)]?.entity ?? -1)
  }
}

function levelChip(items: number, capacity: number): Chip {
  if (items === 0) return 'empty'
  return items >= capacity
    ? { text: `${items} of ${capacity}, full`, tone: 'timer' }
    : { text: `${items} of ${capacity}`, tone: 'plain' }
}

function describeCharts(lesson: Lesson, schedule: Schedule, lastRecord: number): void {
  // A short stream is shown whole.
  const inView = lastRecord <= 10 ? 50 : 18
  lesson.figure(
    'stages',
    withIdleTime(schedule.figure('The record that each stage is working on', inView)),
  )
  const whole = withIdleTime(atFixedScale(schedule.figure('What each stage does over time', 200)))
  const reboots = lesson.records('reboot')
  lesson.figure('schedule', (now) => {
    const chart = whole(now)
    if (chart.type !== 'gantt') return chart
    const markers = now
      .past(reboots, 1)
      .filter(({ time }) => time >= chart.from)
      .map(({ time, host }) => ({ at: time, label: `${host} reboots`, tone: 'loss' as const }))
    return markers.length > 0 ? { ...chart, markers } : chart
  })
}

export function describeLesson(lesson: Lesson): void {
  lesson.work((work) => describeStreamWork(lesson, work))
  const stages = stagesOf(lesson)
  const all = [...stages.values()]
  const lastRecord = lesson
    .records('recordPassed')
    .reduce((most, { item }) => Math.max(most, item), 0)
  const schedule = new Schedule(
    all.map(({ name }) => name),
    (row) => all.find(({ name }) => name === row)?.host,
  )
  const work: Work = new Map(all.map(({ name }) => [name, []]))
  const neighbours = ({ host }: Stage): Stage[] => all.filter((each) => each.host === host)
  const bufferLabel = (stage: Stage): string =>
    neighbours(stage).length > 1 ? `To ${stage.name}` : 'Buffer'
  // Without a buffer, the pipe holds a record only while it hands it over.
  const hasBuffer = ({ input = '' }: Stage): boolean =>
    lesson.setup.programs?.[input]?.args.capacity !== 0
  const isHeldUp = heldUpSends(lesson)
  lesson.omit('variables', 'duplicates', 'timeouts')
  for (const stage of all) {
    lesson.role(stage.host, neighbours(stage).length > 1 ? 'processor' : `${stage.name} stage`)
    if (stage.input)
      lesson.row(0, stage.host, bufferLabel(stage), [hasBuffer(stage) ? 'empty' : 'none'])
  }
  for (const record of lesson.records(...STAGE_RECORDS)) {
    const { type } = record
    const identity = lesson.trace.nameOf(record.entity).replace(/[#/].*/, '')
    if (type === 'pipeLevel')
      for (const stage of all) {
        const { items, capacity } = record
        const isFull = items >= capacity
        if (stage.output === identity) stage.outputFull = isFull
        if (stage.input === identity && hasBuffer(stage))
          lesson.row(record, stage.host, bufferLabel(stage), [levelChip(items, capacity)])
      }
    const stage = stages.get(identity)
    const isRestart = type === 'stageKnown' && stage?.state === 'stopped'
    const activity = stage && advance(stage, record, lastRecord)
    if (!stage || !activity) continue
    const [text, tone] = activity
    const totals = work.get(stage.name) ?? []
    if (type === 'recordPassed')
      totals.push({ index: record.index, ms: (totals.at(-1)?.ms ?? 0) + stage.serviceNs / 1e6 })
    if (tone !== 'plain') schedule.begin(record, stage.name, text, tone)
    // A chart leaves the gap after a failure blank, so a restarted stage’s wait needs a bar.
    else if (isRestart) schedule.begin(record, stage.name, 'idle', tone)
    else schedule.end(record, stage.name)
    if (text === 'sending' && isHeldUp(record))
      schedule.begin(record, stage.name, 'blocked', 'pending')
    if (neighbours(stage).length > 1) lesson.row(record, stage.host, stage.name, [{ text, tone }])
    else lesson.status(record, stage.host, text.replace('#', 'record #'), tone)
  }
  describeMessages(lesson)
  describeCharts(lesson, schedule, lastRecord)
  describeStage(lesson, all)
  lesson.defaultFigure('stages')
  describeWork(lesson, work)
}
