/** What becomes of each job. */

import type { Fate, Lesson, LessonRecord, WorkDraft } from '../../../analysis/api.ts'
import { crashBehind, groupBy, isRunByHand, waiting } from '../../../analysis/api.ts'
import { partitionsAt, sideOf } from '../../../analysis/lesson/cable.ts'
import type { Revision, Wait } from '../../../simulation/trace/work.ts'
import { namesOfJob } from './job-names.ts'
import { isSilence, REFUSALS } from './pool-descriptions.ts'

const STOPS_USING = 'stops using '
const STEPS = [
  'jobQueued',
  'jobDispatched',
  'jobStarted',
  'jobFinished',
  'jobRefused',
  'resultReceived',
  'resultUnanswered',
] as const
type JobStep = LessonRecord<(typeof STEPS)[number] | 'jobSubmitted'>

interface Ending extends Pick<Fate, 'state' | 'result' | 'isUnderWay'> {
  readonly at: LessonRecord
  readonly isUnanswered?: boolean
  readonly decision?: readonly [act: string, reason: string]
}

/** `loss` is the end of the process that had the job last, and `goal` the step that completes a job. */
function endingOf(last: JobStep, loss: LessonRecord | undefined, goal: JobStep['type']): Ending {
  if (last.type === goal) return { at: last, state: 'done', result: 'finished' }
  if (last.type === 'resultUnanswered')
    return {
      at: last,
      state: 'failed',
      result: 'result lost',
      decision: ['discards the result of', 'the workstation does not answer'],
    }
  if (last.type === 'jobRefused')
    return {
      at: last,
      state: 'failed',
      result: 'rejected',
      isUnanswered: isSilence(last.reason),
      decision: ['gives up on', REFUSALS[last.reason]],
    }
  if (loss)
    return {
      at: loss,
      state: 'failed',
      result: 'lost',
    }
  if (last.type === 'jobDispatched')
    return {
      at: last,
      ...waiting('a processor'),
      decision: ['forgets', 'the queue hands out each job only once'],
    }
  const isRunning = last.type === 'jobStarted' || last.type === 'jobFinished'
  return {
    at: last,
    ...waiting(isRunning ? 'its result' : 'a processor'),
    isUnderWay: isRunning || undefined,
  }
}

function wordsOf(name: string, isAsked: boolean, processor: string, ending: Ending): Partial<Fate> {
  const { at, state, result, isUnderWay, isUnanswered } = ending
  if (state === 'done') return { sentence: `${name} finishes on ${processor}` }
  if (at.type === 'resultUnanswered') return { sentence: `The result of ${name} is lost` }
  if (state === 'waiting')
    return { sentence: `${name} ${isUnderWay ? 'is still running' : 'has not started'}` }
  return isAsked && isUnanswered
    ? { sentence: `${name} is not placed`, result: 'no answer' }
    : { sentence: `${name} is ${result}` }
}

const WAITS: Partial<Record<JobStep['type'], string>> = {
  jobQueued: 'waits at',
  jobStarted: 'runs on',
  jobFinished: 'awaits the result from',
}

/** A queue that dispatches a job to its own processor has thereby started it. */
const waitsOf = (
  history: readonly JobStep[],
  deaths: ReadonlyMap<number, LessonRecord | undefined>,
): Wait[] =>
  history.flatMap(({ type, index, host, entity }, i) => {
    const next = history[i + 1]
    const startsHere = type === 'jobDispatched' && next?.type === 'jobStarted' && next.host === host
    const words = WAITS[startsHere ? 'jobStarted' : type]
    if (type === 'jobSubmitted') return { at: index, words: 'looks for a processor' }
    const waits = words ? [{ at: index, words: `${words} ${host}` }] : []
    const loss = deaths.get(entity)
    return loss && next?.type === 'jobQueued' && loss.index < next.index
      ? [...waits, { at: loss.index, words: 'must be sent again' }]
      : waits
  })

/** In a run without result messages, nothing else shows that a job has ended beyond its user's reach. */
function cutOffEnd(
  { model }: WorkDraft,
  user: string,
  { type, index, host }: LessonRecord,
): Revision | undefined {
  const sides = model.cards
    .filter(({ id }) => id === user || id === host)
    .map((card) => sideOf(partitionsAt(model, index), card))
  return type === 'jobFinished' && new Set(sides).size > 1
    ? { at: index, state: 'failed', words: `finished on ${host}, cut off from ${user}` }
    : undefined
}

/** A processor that has just restarted looks idle, so a Sandbox says why it gets no job. */
function describePassedOver(lesson: Lesson, work: WorkDraft): void {
  const { trace } = lesson
  const stated = trace.notes?.work.decisions ?? []
  const stops = stated.filter(({ act }) => act.startsWith(STOPS_USING))
  for (const { at, host, restsOn } of stated.filter(({ act }) => act.startsWith('recommends')))
    for (const { act } of stops.filter((each) => restsOn.includes(each.at))) {
      const name = act.slice(STOPS_USING.length)
      const isDown = work.model.outages.some(
        (each) => each.host === trace.find(name) && each.at <= at && at < each.end,
      )
      if (!isDown)
        work.because(at, host, `passes over ${name}`, `${name} did not answer its last poll`)
    }
}

export function describeWork(lesson: Lesson, work: WorkDraft): void {
  if (isRunByHand(lesson)) describePassedOver(lesson, work)
  const deaths = new Map(
    lesson
      .records('processDestroyed')
      .filter(({ reason }) => reason !== 'exit')
      .map((each) => [each.entity, crashBehind(lesson, each)]),
  )
  const steps = groupBy(lesson.records(...STEPS), ({ job }) => job)
  const goal = lesson.processes('result-receiver').length > 0 ? 'resultReceived' : 'jobFinished'
  const jobs = lesson.records('jobSubmitted').map((start) => {
    const history = [
      start,
      ...(steps.get(start.job) ?? []).filter(({ index }) => index > start.index),
    ]
    // A job that a queue has taken is not rejected, even if its workstation never hears that.
    const isTaken = isRunByHand(lesson) && history.some(({ type }) => type === 'jobQueued')
    const last =
      history.find(({ type }) => type === goal) ??
      history.findLast(({ type }) => !isTaken || type !== 'jobRefused') ??
      start
    const queued = history.findLast(
      ({ type, index }) => type === 'jobQueued' && index <= last.index,
    )
    const finish = history.find(({ type }) => type === 'jobFinished')
    const beforeGoal = history.filter(({ type }) => type !== goal)
    const waits = waitsOf(beforeGoal, deaths)
    return { start, queued, finish, waits, ...endingOf(last, deaths.get(last.entity), goal) }
  })

  // A job behind one that still runs is not stuck.
  const moving = new Set(jobs.filter((each) => each.isUnderWay).map(({ queued }) => queued?.entity))
  for (const { start, queued, finish, at, state, decision, isUnderWay, waits, ...fate } of jobs) {
    const { label, name, isAsked } = namesOfJob(lesson.trace, start)
    if (decision)
      work.because(
        at,
        at.host,
        `${decision[0]} ${name.replace(`${at.host}’s`, 'its')}`,
        decision[1],
        { rule: decision[0] },
      )
    if (finish)
      work.timing(
        finish,
        finish.host,
        'finishes a job',
        'that job has had its turn on the processor, which runs one job at a time',
      )
    const { host: processor } = finish ?? at
    const result = isAsked && state === 'done' ? `finished on ${processor}` : fate.result
    work.operation(start, state === 'waiting' ? undefined : at, start.host, {
      label,
      plural: 'jobs',
      state,
      result,
      ...wordsOf(name, isAsked, processor, { at, state, isUnderWay, ...fate }),
      isUnderWay: isUnderWay || (at === queued && moving.has(at.entity)) || undefined,
      revision: isAsked && state === 'done' ? cutOffEnd(work, start.host, at) : undefined,
      durable: true,
      waits,
      restsOn: [
        work.statedBy(start.entity, start, queued ?? at).at(-1)?.at,
        queued,
        ...new Set([finish, at]),
      ],
    })
  }
}
