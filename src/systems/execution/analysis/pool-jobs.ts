/** The jobs of a Sandbox. Each waits, runs, and finishes or is lost on the machine that has it. Its workstation is told only the result. */
import type { Chip, EntityId, Lesson, LessonRecord } from '../../../analysis/api.ts'
import { count, groupBy, hostName } from '../../../analysis/api.ts'
import { NS_PER_MS } from '../../../base/time-units.ts'
import { isSilence } from './pool-descriptions.ts'

const ON_STAGE = { stageOnly: true }
/** A loss stays in view while its machine is down. */
const THROUGH_CRASH = { ...ON_STAGE, durable: true }

interface Change {
  readonly at: LessonRecord
  readonly job: LessonRecord<'jobSubmitted'>
  readonly state: 'accepted' | 'waits' | 'runs' | 'finished' | 'lost'
}

function changesOf(lesson: Lesson, workers: readonly string[]): Change[] {
  const changes: Change[] = []
  const jobs = new Map(lesson.records('jobSubmitted').map((each) => [each.job, each]))
  const open = new Map<number, Change>()
  const steps = ['jobQueued', 'jobDispatched', 'jobStarted', 'jobFinished'] as const
  const isBusy = (host: string): boolean =>
    [...open.values()].some(({ at, state }) => at.host === host && state === 'runs')
  for (const at of lesson.records(...steps, 'processDestroyed')) {
    const enter = (state: Change['state'], job: Change['job'] | undefined): void => {
      if (!job) return
      changes.push({ at, job, state })
      if (state === 'finished' || state === 'lost') open.delete(job.job)
      else open.set(job.job, { at, job, state })
    }
    if (at.type === 'processDestroyed') {
      for (const each of open.values())
        if (at.reason !== 'exit' && each.at.entity === at.entity) enter('lost', each.job)
    } else if (at.type === 'jobQueued')
      // A job passes through the queue of an idle processor without waiting.
      enter(isBusy(at.host) || !workers.includes(at.host) ? 'waits' : 'accepted', jobs.get(at.job))
    else if (at.type === 'jobFinished') enter('finished', jobs.get(at.job))
    else if (workers.includes(at.host)) enter('runs', jobs.get(at.job))
  }
  return changes
}

function drawJob(lesson: Lesson, changes: readonly Change[]): void {
  for (const [i, { at, job, state }] of changes.entries()) {
    if (state === 'waits') lesson.mark(at, at.host, `${job.host} queued`, 'timer')
    if (state === 'finished') lesson.mark(at, at.host, 'finished', 'reply')
    if (state === 'lost') {
      const label = `${job.host}’s job lost`
      // A workstation that has had no answer sends its job again.
      const survives = i < changes.length - 1
      lesson.mark(at, at.host, survives ? `copy of ${label}` : label, 'loss', undefined, label)
    }
    if (at.type !== 'jobStarted') continue
    const end = changes.slice(i + 1).find((each) => each.at.entity === at.entity)?.at
    lesson.span(at, end, at.host, `${job.host}’s job`, { tone: 'request' })
    lesson.row(at, at.host, 'Progress', [], {
      ...ON_STAGE,
      during: [at.time, at.time + job.durationMs * NS_PER_MS],
    })
    if (end) lesson.row(end, at.host, 'Progress', [], ON_STAGE)
  }
}

/** The jobs that a machine has lost stand beside it until it restarts. */
function listLosses(lesson: Lesson, host: string, losses: readonly Change[]): void {
  const restarts = lesson.records('reboot').filter((each) => each.host === host)
  for (const restart of restarts) lesson.row(restart, host, 'Lost', [], THROUGH_CRASH)
  for (const { at } of losses) {
    const since = restarts.findLast(({ index }) => index < at.index)?.index ?? 0
    const chips = losses
      .filter((each) => since < each.at.index && each.at.index <= at.index)
      .map(({ job }): Chip => ({ text: job.host, tone: 'loss' }))
    lesson.row(at, host, 'Lost', chips, THROUGH_CRASH)
  }
}

/** A workstation's screen has only what it has heard of its latest request. */
function describeScreens(lesson: Lesson): void {
  const acceptors = new Map<EntityId, string>()
  for (const { type, request, exchange, from } of lesson.packets)
    if (type === 'REPLY' && request === 'start a program')
      acceptors.set(exchange, hostName(lesson.trace, from))
  for (const record of lesson.records('jobSubmitted', 'jobRefused', 'sendClose')) {
    const show = (...chips: Chip[]): void =>
      lesson.row(record, record.host, 'Screen', chips, ON_STAGE)
    if (record.type === 'jobSubmitted') show()
    else if (record.type === 'jobRefused') {
      const text = isSilence(record.reason) ? 'no answer' : 'job rejected'
      show({ text, tone: 'loss' })
      lesson.mark(record, record.host, text, 'loss', undefined, 'job rejected')
    } else if (record.result === 'replied' && acceptors.has(record.entity))
      show(`${acceptors.get(record.entity)} accepted`)
  }
}

/** A workstation cannot tell a lost job from a slow one, so that job's result stays due. */
function describeResults(lesson: Lesson): void {
  if (lesson.processes('result-receiver').length === 0) return
  const records = lesson.records('jobSubmitted', 'jobRefused', 'resultReceived', 'crash')
  for (const [host, own] of groupBy(records, (each) => each.host)) {
    const due = new Set<number>()
    const received = new Set<number>()
    for (const record of own) {
      const show = (...chips: Chip[]): void => lesson.row(record, host, 'Results', chips, ON_STAGE)
      if (record.type === 'resultReceived') received.add(record.job)
      if (record.type === 'crash') for (const jobs of [due, received]) jobs.clear()
      else due[record.type === 'jobSubmitted' ? 'add' : 'delete'](record.job)
      if (due.size > 0) show({ text: `${count(due.size, 'result')} due`, tone: 'timer' })
      else if (record.type === 'resultReceived')
        show({ text: `has ${count(received.size, 'result')}`, tone: 'reply' })
      else show()
    }
  }
}

export function describeSandboxJobs(lesson: Lesson, workers: readonly string[]): void {
  describeScreens(lesson)
  describeResults(lesson)
  const changes = changesOf(lesson, workers)
  for (const own of groupBy(changes, ({ job }) => job).values()) drawJob(lesson, own)
  const losses = changes.filter(({ state }) => state === 'lost')
  for (const [host, own] of groupBy(losses, ({ at }) => at.host)) listLosses(lesson, host, own)
}
