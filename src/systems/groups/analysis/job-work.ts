/** The search of a job, and which of its processes each of the operator's multicasts reaches. */

import type { EntityId, Lesson, LessonRecord, WorkDraft } from '../../../analysis/api.ts'
import {
  argumentsOf,
  crashBehind,
  done,
  EntityType,
  failed,
  fewOrCounted,
  hostName,
  isRunByHand,
  NONE,
  waiting,
  wrong,
} from '../../../analysis/api.ts'

const VERBS: Readonly<Record<string, string>> = {
  suspend: 'suspends',
  resume: 'resumes',
  destroy: 'destroys',
}

function addSearch(lesson: Lesson, work: WorkDraft, start: LessonRecord): void {
  const { entity, host } = start
  const head = { label: 'search', plural: 'searches' }
  const end = lesson
    .records('searchEnded', 'processDestroyed')
    .find((each) => each.entity === entity)
  if (!end) work.operation(start, end, host, { ...head, ...waiting('its workers') })
  else if (end.type === 'searchEnded') {
    const reason =
      argumentsOf(lesson, entity).ends === 'empty-queue'
        ? 'it stops at an empty queue, without waiting for running tasks'
        : 'no task is left in its queue or with a worker'
    work.because(end, host, 'ends the search', reason)
    work.operation(start, end, host, {
      ...head,
      ...done(
        `finds a tour of length ${end.length}`,
        `The search finds a tour of length ${end.length}`,
      ),
      restsOn: [
        lesson.trace.notes?.work.decisions.findLast(({ process }) => process === entity)?.at,
        end,
      ],
    })
  } else {
    const isOrdered = lesson
      .records('controlled')
      .some(({ target, operation }) => target === entity && operation === 'destroy')
    const reason = isOrdered
      ? 'DESTROY has killed the master process'
      : 'the master process is gone, and with it the queue of tasks'
    work.because(crashBehind(lesson, end), host, 'abandons the search', reason)
    work.operation(start, end, host, {
      ...head,
      ...failed(
        'no result',
        isOrdered
          ? 'The operator stops the search before it finishes'
          : 'The search ends without a result',
      ),
      restsOn: [end],
    })
  }
}

/** The joins of the members that stay in the group, and that a multicast does not reach. */
function missedBy(
  lesson: Lesson,
  start: LessonRecord<'controlAsked'>,
  end: LessonRecord,
  effects: readonly LessonRecord<'controlled'>[],
): LessonRecord<'joined'>[] {
  const gone = lesson.records('processDestroyed').filter(({ index }) => index < end.index)
  const settled = new Set([
    ...effects.map(({ target }) => target),
    ...gone.map(({ entity }) => entity),
  ])
  const left = lesson
    .records('left')
    .filter(({ reason, index }) => reason === 'left' && index < end.index)
  return lesson
    .records('joined')
    .filter(
      ({ entity, member, index }) =>
        entity === start.target && index < start.index && !settled.has(member),
    )
    .filter(
      ({ member, index }) => !left.some((each) => each.member === member && each.index > index),
    )
}

/** The members that a multicast does not reach, and that exit while it is under way. */
function exitedBefore(...[lesson, start, end, effects]: Parameters<typeof missedBy>): EntityId[] {
  const members = missedBy(lesson, start, start, effects).map(({ member }) => member)
  return lesson
    .records('processDestroyed')
    .filter(({ reason, index }) => reason === 'exit' && index < end.index)
    .flatMap(({ entity }) => (members.includes(entity) ? entity : []))
}

/** A process that has restarted is no member, but a retry by unicast may reach it under its old identifier. */
function hasNotJoined(lesson: Lesson, { target, index }: LessonRecord<'controlled'>): boolean {
  return !lesson.records('joined').some((each) => each.member === target && each.index < index)
}

function machinesOf({ trace }: Lesson, processes: readonly EntityId[]): string {
  const hosts = [...new Set(processes.map((each) => hostName(trace, each)))].sort()
  return fewOrCounted(hosts, 'machines')
}

function addControl(
  lesson: Lesson,
  work: WorkDraft,
  start: LessonRecord<'controlAsked'>,
  next: number,
  noun: string,
): void {
  const { trace } = lesson
  const { host, operation } = start
  const label = operation.toUpperCase()
  const operator = trace.parentOf(start.entity)
  const call = lesson
    .records('groupCallBegun')
    .findLast(({ entity, index }) => entity === operator && index < start.index)
  const head = {
    label: (operation !== 'resume' && call?.request) || label,
    plural: `${noun} operations`,
  }
  const end = lesson
    .records('change:text', 'groupCallEnded')
    .find(
      ({ type, entity, name, index }) =>
        index > start.index &&
        (type === 'change:text'
          ? name === 'job' && trace.parentOf(entity) === operator
          : entity === operator),
    )
  if (!end) {
    work.operation(start, end, host, { ...head, ...waiting('ACKs') })
    return
  }
  const effects = lesson
    .records('controlled')
    .filter((each) => each.operation === operation && each.index > start.index && each.index < next)
  const missed = missedBy(lesson, start, end, effects)
  const [who, exited, reached, outsiders] = [
    missed.map(({ member }) => member),
    exitedBefore(lesson, start, end, effects),
    effects.filter((each) => !hasNotJoined(lesson, each)).map(({ target }) => target),
    effects.filter((each) => hasNotJoined(lesson, each)).map(({ target }) => target),
  ].map((processes) => machinesOf(lesson, processes))
  let fate = done(
    'reaches every process',
    `${host} ${VERBS[operation]} every live process of the ${noun}`,
  )
  if (who) fate = wrong(`misses ${who}`, `${label} misses the ${noun}’s processes on ${who}`)
  else if (call && outsiders)
    fate = wrong(
      `also reaches a non-member on ${outsiders}`,
      `${host} ${VERBS[operation]} every process on its list, even the one on ${outsiders}, which is not in the ${noun}`,
    )
  else if (call && reached)
    fate = done(
      `reaches ${reached}`,
      `${host} ${VERBS[operation]} the ${noun}’s processes on ${reached}`,
    )
  else if (call) fate = done('finds no process', `${label} finds no process in the ${noun}`)
  else if (exited)
    fate = done(
      'reaches every remaining process',
      `${label} does not reach the ${noun}’s processes on ${exited}, which exit by themselves`,
    )
  work.operation(start, Math.max(end.index, effects.at(-1)?.index ?? 0), host, {
    ...head,
    ...fate,
    restsOn: [work.statedBy(operator, start, end).at(-1)?.at, end],
  })
}

export const multicastsOf = (lesson: Lesson): LessonRecord<'controlAsked'>[] =>
  lesson
    .records('controlAsked')
    .filter(({ target }) => target >= 0 && lesson.trace.typeOf(target) === EntityType.group)

export function describeControls(
  lesson: Lesson,
  work: WorkDraft,
  noun: string,
  ...programs: string[]
): void {
  const operators = lesson.processes(...programs)
  const all = multicastsOf(lesson).filter(({ entity }) =>
    operators.includes(lesson.trace.parentOf(entity)),
  )
  for (const start of all) {
    const isRepeat = ({ index, host, operation }: typeof start): boolean =>
      index > start.index && host === start.host && operation === start.operation
    addControl(lesson, work, start, all.find(isRepeat)?.index ?? NONE, noun)
  }
}

const suspensionBefore = (lesson: Lesson, record: LessonRecord): number | undefined =>
  multicastsOf(lesson).findLast(
    ({ operation, index }) => operation === 'suspend' && index < record.index,
  )?.index

/** An operator that crashes after SUSPEND never sends its RESUME. */
function addLostResumes(lesson: Lesson, work: WorkDraft): void {
  const operators = lesson.processes('job-operator').map((each) => hostName(lesson.trace, each))
  const suspended = new Set<EntityId>()
  for (const record of lesson.records('controlled', 'processDestroyed', 'crash')) {
    if (record.type === 'processDestroyed') suspended.delete(record.entity)
    else if (record.type === 'controlled') {
      if (record.operation === 'suspend') suspended.add(record.target)
      if (record.operation === 'resume') suspended.delete(record.target)
    } else if (operators.includes(record.host) && suspended.size > 0)
      work.because(
        record,
        record.host,
        'leaves the job suspended',
        'no kernel resumes a process by itself',
        { about: suspensionBefore(lesson, record) },
      )
  }
}

/** The RESUME of a job that has been destroyed meanwhile may even reach the next job. */
function addLateResumes(lesson: Lesson, work: WorkDraft): void {
  let isEnded = false
  for (const record of multicastsOf(lesson)) {
    if (record.operation === 'suspend') isEnded = false
    if (record.operation === 'destroy') isEnded = true
    if (record.operation === 'resume' && isEnded)
      work.because(
        record,
        record.host,
        'still sends RESUME',
        'DESTROY has not cancelled the timer of the earlier suspension',
        { about: suspensionBefore(lesson, record) },
      )
  }
}

export function describeWork(lesson: Lesson, work: WorkDraft): void {
  for (const start of lesson.records('searchBegun')) addSearch(lesson, work, start)
  if (isRunByHand(lesson)) {
    addLostResumes(lesson, work)
    addLateResumes(lesson, work)
  }
  describeControls(lesson, work, 'job', 'job-operator')
}
