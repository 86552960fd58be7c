/** The processor pool in the Lesson view: where each job waits and where it runs. */

import {
  count,
  groupBy,
  hostName,
  isRunByHand,
  type Lesson,
  type LessonRecord,
  Schedule,
} from '../../../analysis/api.ts'
import { sum } from '../../../base/arithmetic.ts'
import { describeRunServer, hostsOf, type Loads } from './load-table.ts'
import { describeSandboxJobs } from './pool-jobs.ts'
import { describePoolStage, poolLabel } from './pool-stage.ts'
import { describeWork } from './pool-work.ts'
import { describeQueues } from './queues-figure.ts'

interface Sample {
  readonly index: number
  readonly time: number
  readonly waiting: number
  readonly idle: number
}

/** Jobs are labelled by their user's workstation, which is what shows sharing. */
function describeJobs(lesson: Lesson, loads: Loads, schedule: Schedule): Sample[] {
  const owners = new Map(lesson.records('jobSubmitted').map(({ job, host }) => [job, host]))
  const queued = new Map<string, number>()
  const running = new Map<string, string>()
  const down = new Set<string>()
  const samples: Sample[] = []
  const show = (record: LessonRecord): void => {
    const { host, index, time } = record
    const [owner, waiting] = [running.get(host), queued.get(host) ?? 0]
    loads.get(host)?.push({ index, load: waiting + (owner ? 1 : 0) })
    samples.push({
      index,
      time,
      waiting: sum([...queued.values()]),
      idle: loads.size - running.size - down.size,
    })
    if (owner)
      lesson.status(record, host, waiting ? `${owner} +${waiting}` : `for ${owner}`, 'strong')
    else if (waiting) lesson.status(record, host, `${waiting} queued`, 'pending')
    else if (record.type !== 'crash') lesson.status(record, host, 'idle')
  }
  for (const record of lesson.records(
    'jobQueued',
    'jobDispatched',
    'jobStarted',
    'jobFinished',
    'crash',
    'reboot',
    'processDestroyed',
  )) {
    const { type, host, entity } = record
    if (type === 'processDestroyed' && !lesson.processes('job-worker').includes(entity)) continue
    if (type === 'jobDispatched' && hostName(lesson.trace, record.worker) === host)
      running.set(host, owners.get(record.job) ?? 'job')
    if (type === 'jobQueued' || type === 'jobDispatched')
      queued.set(host, (queued.get(host) ?? 0) + (type === 'jobQueued' ? 1 : -1))
    else if (type === 'jobStarted') {
      running.set(host, owners.get(record.job) ?? 'job')
      schedule.begin(record, host, owners.get(record.job) ?? 'job')
    } else {
      const isDown = type === 'crash' || type === 'processDestroyed'
      const lost = running.get(host)
      running.delete(host)
      // A crash first destroys the worker, which has begun the bar already.
      const isKnown = isDown && down.has(host)
      if (!isKnown) schedule.end(record, host)
      if (type === 'crash') queued.delete(host)
      if (isDown && !isKnown)
        schedule.begin(record, host, lost ? `down: ${lost}’s job is lost` : 'down', 'loss')
      down[isDown && loads.has(host) ? 'add' : 'delete'](host)
    }
    show(type === 'processDestroyed' ? { ...record, type: 'crash' } : record)
  }
  return samples
}

/**
 * Each workstation shows what it knows: how many jobs it has sent, or that its last one was rejected.
 * Stored steps find this status by the number of its unfinished jobs.
 */
function describeUsers(lesson: Lesson): void {
  const owners = new Map(lesson.records('jobSubmitted').map(({ job, host }) => [job, host]))
  const records = lesson.records('jobSubmitted', 'jobFinished', 'jobRefused', 'crash')
  const byOwner = groupBy(records, (each) =>
    each.type === 'crash' ? each.host : owners.get(each.job),
  )
  for (const user of hostsOf(lesson, 'pool-user')) {
    const open = new Set<number>()
    let [sent, isRejected] = [0, false]
    lesson.status(0, user, '0 sent', 'plain', '0 jobs')
    for (const record of byOwner.get(user) ?? []) {
      if (record.type !== 'jobFinished') isRejected = record.type === 'jobRefused'
      if (record.type === 'crash') {
        sent = 0
        continue
      }
      if (record.type === 'jobSubmitted') {
        open.add(record.job)
        sent++
      } else open.delete(record.job)
      const alias = count(open.size, 'job')
      if (isRejected) lesson.status(record, user, 'rejected', 'loss', alias)
      else lesson.status(record, user, `${sent} sent`, 'plain', alias)
    }
  }
}

/** A job passes through a queue in milliseconds even when it does not have to wait. */
const TRANSIENT_NS = 50e6

function plotWaiting(lesson: Lesson, all: readonly Sample[]): void {
  const samples = all.filter(
    ({ time }, i) => (all[i + 1]?.time ?? Number.POSITIVE_INFINITY) - time > TRANSIENT_NS,
  )
  lesson.figure('waiting', (now) => {
    const past = now.past(samples, 400)
    const points = (key: 'waiting' | 'idle'): [number, number][] =>
      past.map((each) => [each.time / 1e9, each[key]])
    return {
      type: 'plot',
      title: 'Capacity is wasted whenever both lines are above zero',
      x: { label: 'Time (s)', max: now.until / 1e9 },
      y: { label: 'Count', min: 0 },
      series: [
        { label: 'idle processors', points: points('idle'), tone: 'request', stepped: true },
        { label: 'waiting jobs', points: points('waiting'), tone: 'loss', stepped: true },
      ],
    }
  })
}

/** Every accepted job counts with its whole processor time, so that two runs of one workload differ only in waiting. */
function describeResponse(lesson: Lesson): void {
  const submissions = lesson.records('jobSubmitted')
  const [starts, refusals] = [lesson.records('jobStarted'), lesson.records('jobRefused')]
  lesson.figure('response', (now) => {
    const started = new Map(now.past(starts).map(({ job, time }) => [job, time]))
    const refused = new Set(now.past(refusals).map(({ job }) => job))
    const jobs = now.past(submissions).filter(({ job }) => !refused.has(job))
    const mean = (seconds: (job: (typeof jobs)[number]) => number): number =>
      jobs.reduce((sum, job) => sum + seconds(job), 0) / Math.max(1, jobs.length)
    const running = mean(({ durationMs }) => durationMs / 1e3)
    const waiting = mean(({ job, time }) => ((started.get(job) ?? now.time) - time) / 1e9)
    return {
      type: 'bars',
      title: `Mean times of ${count(jobs.length, 'job')}`,
      unit: 's',
      rows: [
        { label: 'Running', parts: [{ value: running, tone: 'request' }] },
        { label: 'Waiting', parts: [{ value: waiting, tone: 'loss' }] },
        { label: 'Response time', parts: [{ value: running + waiting, tone: 'strong' }] },
      ],
    }
  })
}

/** Rejected jobs get a row of marks, once there are any. A line shows which jobs outlast the run server. */
function describeSchedule(lesson: Lesson, schedule: Schedule): void {
  const source = schedule.figure('Jobs on each processor, labelled by user', 90)
  const refusals = lesson.records('jobRefused')
  const servers = hostsOf(lesson, 'run-server')
  const crashes = lesson.records('crash').filter(({ host }) => servers.includes(host))
  lesson.figure('jobs', (now) => {
    const chart = source(now)
    if (chart.type !== 'gantt') return chart
    const bars = now
      .past(refusals, 90)
      .filter(({ time }) => time >= chart.from)
      .map(({ time }) => ({ from: time, to: time, label: '', tone: 'loss' }) as const)
    const markers = now
      .past(crashes, 1)
      .filter(({ time }) => time >= chart.from)
      .map(({ time, host }) => ({ at: time, label: `${host} crashes`, tone: 'loss' }) as const)
    const rows = bars.length > 0 ? [...chart.rows, { label: 'Rejected', bars }] : chart.rows
    return { ...chart, rows, markers }
  })
}

export function describeLesson(lesson: Lesson): void {
  lesson.work((work) => describeWork(lesson, work))
  const users = hostsOf(lesson, 'pool-user')
  const workers = hostsOf(lesson, 'job-worker')
  const pool = hostsOf(lesson, 'job-queue').filter(
    (host) => !users.includes(host) && !hostsOf(lesson, 'run-server').includes(host),
  )
  const policy = Object.values(lesson.setup.programs ?? {}).find(
    ({ program }) => program === 'pool-user',
  )?.args.processors
  const loads: Loads = new Map(workers.map((host) => [host, []]))
  const schedule = new Schedule(workers)
  lesson.omit('variables')
  // In a Sandbox, each machine needs its own lane for the bars of its jobs.
  const grouping = { pool: true, fold: !isRunByHand(lesson) }
  lesson.group('Workstations', users, grouping)
  lesson.group(poolLabel(policy), pool, grouping)
  for (const worker of workers) lesson.status(0, worker, 'idle')
  lesson.nameMessages(({ program, type, request }) => {
    if (request === 'job result') return type === 'SEND' ? 'RESULT' : 'ACK'
    if (program === 'job-worker') return null
    if (request !== 'start a program') return undefined
    return type === 'SEND' ? 'RUN JOB' : 'ACCEPTED'
  })
  plotWaiting(lesson, describeJobs(lesson, loads, schedule))
  describeRunServer(lesson, loads)
  if (policy !== 'pooled')
    for (const host of hostsOf(lesson, 'run-server'))
      lesson.role(host, policy === 'private' ? 'unused server' : 'shared queue', 1)
  for (const record of lesson.records('jobSubmitted')) lesson.mark(record, record.host, 'new job')
  if (isRunByHand(lesson)) describeSandboxJobs(lesson, workers)
  else {
    for (const record of lesson.records('jobRefused'))
      lesson.mark(record, record.host, 'job rejected', 'loss')
    if (!workers.some((host) => users.includes(host))) describeUsers(lesson)
  }
  describeSchedule(lesson, schedule)
  describeQueues(lesson, workers)
  describeResponse(lesson)
  describePoolStage(lesson, users, workers, String(policy))
  lesson.defaultFigure('jobs')
}
