/** Parallel make in the Lesson view: the dependency graph, the schedule and its lower bounds. */

import type { FigureSource, Gantt, Lesson, MessageFields, Tone } from '../../../analysis/api.ts'
import { count, nowAt, Schedule, withIdleTime } from '../../../analysis/api.ts'
import { describeRunServer, hostsOf, type Loads } from '../../execution/analysis/load-table.ts'
import { describeWork } from './build-work.ts'
import { baseName, describeGraph } from './graph-figures.ts'
import { jobGraph } from './make-graph.ts'
import { madeName, makeIndex } from './make-index.ts'
import { describeStage } from './stage.ts'

const LEGEND = '(solid: critical path; grey: reading files)'
const OTHER_ROWS = 3
/** More workers than this do not shorten the time axis, so that their gain can be seen. */
const AXIS_WORKERS = 4
/** The axis leaves this much room for file I/O, and for the label of the last job. */
const AXIS_MARGIN = 1.12
const WORKER_RECORDS = [
  'jobOpen',
  'inputRead',
  'sendOpen',
  'jobClose',
  'processDestroyed',
  'crash',
  'reboot',
] as const

/** By record index: the starts of the jobs that read files, and their last reads, after which they compute. */
function readsOfJobs(lesson: Lesson): { reading: Set<number>; reads: Set<number> } {
  const current = new Map<number, number>()
  const lastRead = new Map<number, number>()
  for (const { type, entity, index } of lesson.records('jobOpen', 'inputRead'))
    if (type === 'jobOpen') current.set(lesson.trace.parentOf(entity), index)
    else lastRead.set(current.get(entity) ?? -1, index)
  return { reading: new Set(lastRead.keys()), reads: new Set(lastRead.values()) }
}

/** The requests that never get a reply. */
const unansweredOf = (lesson: Lesson): ReadonlySet<number> =>
  new Set(
    lesson
      .records('sendClose')
      .flatMap(({ entity, result }) => (result === 'noAnswer' ? entity : [])),
  )

const workSecondsOf = ({ trace }: Lesson): number =>
  makeIndex(trace).files.reduce((sum, { ms }) => sum + (ms ?? 0), 0) / 1000

/** The build time counts from the first job, so the chart does too. */
function describeSchedule(lesson: Lesson, schedule: Schedule, workers: readonly string[]): void {
  const origin = lesson.records('jobOpen')[0]?.time ?? 0
  const source = schedule.figure(`Jobs ${LEGEND}`, 300)
  const ends = lesson.records('makeEnded')
  // A worker's crash has a bar in its row instead.
  const faults = lesson
    .records('crash', 'cableCut', 'isolated')
    .flatMap(({ type, host, index, time }) =>
      type === 'crash' && workers.includes(host)
        ? []
        : {
            index,
            at: time,
            label: type === 'crash' ? `${host} crashes` : 'partition',
            tone: 'loss' as const,
          },
    )
  const [work, path] = [workSecondsOf(lesson), jobGraph(lesson.trace).longestMs / 1000]
  const processors = Math.max(1, workers.length)
  // No order of the jobs takes longer than this sum (Graham's bound), so all orders share one axis.
  const span = (work / Math.min(processors, AXIS_WORKERS) + path) * AXIS_MARGIN * 1e9
  const jobs: FigureSource = (now) => {
    const chart = source(now)
    if (chart.type !== 'gantt' || now.time < origin) return chart
    const markers = now.past(ends, 1).map(({ time }) => ({
      at: time,
      label: `built in ${Number(((time - origin) / 1e9).toPrecision(3))} s`,
      tone: 'strong' as const,
    }))
    return {
      ...chart,
      origin,
      from: Math.max(origin, chart.from),
      to: chart.from > origin ? chart.to : Math.max(chart.to, origin + span),
      markers: [...now.past(faults, 1), ...markers],
    }
  }
  const whole = withIdleTime(jobs)
  lesson.figure('schedule', whole)
  const bounds = Object.entries({
    'critical path': path,
    [`work ÷ ${processors}`]: work / processors,
  }).map(([label, seconds]) => ({ at: origin + seconds * 1e9, label, tone: 'group' as const }))
  lesson.figure('schedule-bounds', (now) => {
    const chart = whole(now)
    return chart.type === 'gantt'
      ? { ...chart, markers: [...bounds, ...(chart.markers ?? [])] }
      : chart
  })
  // The rows are chosen at the end of the run, so that they stay in place.
  const last = jobs(nowAt(lesson.trace.length, lesson.trace.time(lesson.trace.length - 1)))
  const { title, rows } = excerptOf(last.type === 'gantt' ? last.rows : [])
  lesson.figure('schedule-excerpt', (now) => {
    const chart = whole(now)
    if (chart.type !== 'gantt') return chart
    // Until there is a build time to compare it with, the bound would look like a forecast.
    const bound = now.past(ends, 1).length > 0 ? bounds.slice(0, 1) : []
    return {
      ...chart,
      markers: [...bound, ...(chart.markers ?? [])],
      title,
      rows: rows.flatMap(({ label }) => chart.rows.filter((row) => row.label === label)),
    }
  })
}

/** The workers on the critical path, and a few of those that began together. */
function excerptOf(all: Gantt['rows']): { title: string; rows: Gantt['rows'] } {
  const critical = all.filter(({ bars }) => bars.some(({ tone }) => tone === 'strong'))
  const others = all
    .filter((row) => !critical.includes(row))
    .toSorted((a, b) => Math.round(startOf(a) / 1e9) - Math.round(startOf(b) / 1e9))
    .slice(0, OTHER_ROWS)
  const rows = [...others, ...critical.toSorted((a, b) => startOf(a) - startOf(b))]
  return { title: `${rows.length} of ${count(all.length, 'worker')} ${LEGEND}`, rows }
}

const startOf = ({ bars }: Gantt['rows'][number]): number => bars[0]?.from ?? Number.MAX_VALUE

function describeWorkers(lesson: Lesson, hosts: readonly string[]): Loads {
  const loads: Loads = new Map(hosts.map((host) => [host, []]))
  const schedule = new Schedule(hosts)
  const { reads, reading } = readsOfJobs(lesson)
  const unanswered = unansweredOf(lesson)
  const critical = new Set(
    jobGraph(lesson.trace)
      .jobs.filter((job) => job.critical)
      .map((job) => baseName(job.name)),
  )
  const toneOf = (name: string): Tone => (critical.has(name) ? 'strong' : 'request')
  const slots = new Map(
    hosts.map((host) => [
      host,
      [] as ({ worker: number; name: string; isStuck?: boolean } | null)[],
    ]),
  )
  for (const record of lesson.records(...WORKER_RECORDS)) {
    const { type, host, entity, index } = record
    const jobs = slots.get(host)
    if (!jobs) continue
    const rowOf = (slot: number): string => (slot === 0 ? host : `${host} slot ${slot + 1}`)
    if (type === 'inputRead') {
      const slot = jobs.findIndex((job) => job?.worker === entity)
      const name = jobs[slot]?.name
      if (name && reads.has(index)) schedule.begin(record, rowOf(slot), name, toneOf(name))
      continue
    }
    const worker = type === 'processDestroyed' ? entity : lesson.trace.parentOf(entity)
    if (type === 'sendOpen') {
      const job = jobs.find((each) => each?.worker === worker)
      if (!job || job.isStuck || !unanswered.has(entity)) continue
      job.isStuck = true
      schedule.begin(record, rowOf(jobs.indexOf(job)), `${job.name}: no answer`, 'loss')
      continue
    }
    if (type === 'jobOpen') {
      const slot = [...jobs, null].indexOf(null)
      const name = baseName(record.label)
      jobs[slot] = { worker, name }
      if (reading.has(index)) schedule.begin(record, rowOf(slot), '', 'muted')
      else schedule.begin(record, rowOf(slot), name, toneOf(name))
      lesson.span(record, lesson.trace.closeOf(index), host, name, { tone: toneOf(name) })
    } else if (type === 'crash' || type === 'reboot') {
      for (const slot of [0, ...jobs.splice(0).keys()]) schedule.end(record, rowOf(slot))
      if (type === 'crash') schedule.begin(record, host, 'down', 'loss')
    } else {
      const slot = jobs.findIndex((job) => job?.worker === worker)
      if (slot < 0) continue
      jobs[slot] = null
      schedule.end(record, rowOf(slot))
    }
    const names = jobs.flatMap((job) => job?.name ?? [])
    loads.get(host)?.push({ index, load: names.length })
    if (type !== 'crash')
      lesson.status(
        record,
        host,
        names.length > 1 ? count(names.length, 'job') : (names[0] ?? 'idle'),
        names.some((name) => critical.has(name)) ? 'strong' : names[0] ? 'request' : 'plain',
      )
  }
  describeSchedule(lesson, schedule, hosts)
  return loads
}

function describeMaster(lesson: Lesson): void {
  const ready = new Map<number, number>()
  for (const record of lesson.records('jobReady', 'jobGiven', 'jobLost', 'jobReturned')) {
    const { type, entity, file } = record
    const jobs = Math.max(0, (ready.get(entity) ?? 0) + (type === 'jobGiven' ? -1 : 1))
    ready.set(entity, jobs)
    lesson.row(record, entity, 'Ready', [count(jobs, 'job')])
    lesson.row(record, entity, 'Ready jobs', Array(jobs).fill({ text: 'job', tone: 'request' }), {
      stageOnly: true,
    })
    if (type === 'jobLost' || type === 'jobReturned')
      lesson.row(record, entity, 'Requeued', [
        { text: baseName(madeName(lesson.trace, entity, file)), tone: 'loss' },
      ])
  }
  for (const record of lesson.records('makeBegun', 'remakeBegun', 'change:value'))
    if (record.type !== 'change:value' || record.name === 'jobs left')
      lesson.status(
        record,
        record.host,
        `${count(record.type === 'change:value' ? record.after : record.jobs, 'job')} left`,
        'pending',
      )
  for (const record of lesson.records('makeEnded', 'remakeEnded'))
    lesson.status(record, record.host, 'build complete', 'strong')
  for (const record of lesson.records('makeFailed'))
    lesson.status(record, record.host, 'build failed', 'loss')
  for (const record of lesson.records('fileTouched'))
    lesson.row(record, record.host, 'Edited', [
      baseName(madeName(lesson.trace, record.entity, record.file)),
    ])
}

/** One arrow per file, in place of its pages. */
function describeFileServer(lesson: Lesson): void {
  const { trace, setup } = lesson
  const servers = new Map<string, { readers: Set<string>; built: number }>()
  for (const record of lesson.records('inputOpened', 'inputRead', 'jobClose', 'processDestroyed')) {
    const { type, entity, index } = record
    const worker = trace.nameOf(entity).replace(/[#/].*/, '')
    const server = setup.programs?.[worker]?.args.server
    if (typeof server !== 'string') continue
    const state = servers.get(server) ?? { readers: new Set<string>(), built: 0 }
    servers.set(server, state)
    if (type === 'inputOpened') state.readers.add(worker)
    if (type === 'inputOpened' || state.readers.delete(worker))
      lesson.row(record, server, 'Reading', [count(state.readers.size, 'worker')])
    if (type === 'jobClose' && record.wasBuilt)
      lesson.row(record, server, 'Built', [count(++state.built, 'file')], { durable: true })
    if (type === 'inputRead')
      lesson.message(index - 1, server, [{ to: entity, at: index }], {
        name: 'file',
        value: baseName(madeName(trace, entity, record.file)),
        tone: 'reply',
      })
  }
}

function describeBounds(lesson: Lesson, processors: number): void {
  const { trace } = lesson
  const { begun, ended } = makeIndex(trace)
  const work = workSecondsOf(lesson)
  lesson.figure('bounds', ({ time }) => {
    const elapsed =
      begun < 0 ? 0 : Math.min(time, ended < 0 ? time : trace.time(ended)) - trace.time(begun)
    return {
      type: 'bars',
      title: `Build time on ${count(processors, 'processor')}, and its lower bounds`,
      unit: 's',
      rows: [
        { label: 'Total work', parts: [{ value: work, tone: 'request' }] },
        { label: 'Work ÷ processors', parts: [{ value: work / processors, tone: 'request' }] },
        {
          label: 'Critical path',
          parts: [{ value: jobGraph(trace).longestMs / 1000, tone: 'strong' }],
        },
        { label: 'Build time', parts: [{ value: Math.max(0, elapsed) / 1e9, tone: 'reply' }] },
      ],
    }
  })
}

export function describeLesson(lesson: Lesson): void {
  lesson.work((work) => describeWork(lesson, work))
  const hosts = hostsOf(lesson, 'builder', 'job-place')
  lesson.omit('variables', 'timeouts', 'duplicates')
  lesson.group('Workers', hosts, { pool: true })
  for (const host of hosts) lesson.status(0, host, 'idle')
  for (const host of hostsOf(lesson, 'make-master')) lesson.role(host, 'master')
  lesson.nameMessages(({ program, request, type, code, value, from }) => {
    if (!/^(builder|job-place|virtual-processor|make-)/.test(program)) return undefined
    const about = (name: string): MessageFields => ({
      name,
      subject: baseName(madeName(lesson.trace, from, value)),
    })
    if (request === 'request job' && type === 'SEND') return value ? about('DONE') : 'GET JOB'
    if (request === 'request job' && type === 'REPLY')
      return code === 'ok' ? about('BUILD') : 'NO MORE JOBS'
    if (request === 'job failed' && type === 'SEND') return about('FAILED')
    if (request === 'run job' && type === 'SEND') return about('BUILD')
    if (request === 'run job' && type === 'REPLY') return code === 'ok' ? 'DONE' : undefined
    return null
  })
  describeFileServer(lesson)
  describeRunServer(lesson, describeWorkers(lesson, hosts))
  describeMaster(lesson)
  describeGraph(lesson)
  describeStage(lesson, hosts)
  describeBounds(lesson, Math.max(1, hosts.length))
  lesson.defaultFigure('schedule')
}
