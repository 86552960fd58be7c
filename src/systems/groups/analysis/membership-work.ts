/** Each attempt to create or join a group, and the end of each membership. */

import type { Lesson, LessonRecord, WorkDraft } from '../../../analysis/api.ts'
import { argumentsOf, crashBehind, done, servesCalls, waiting } from '../../../analysis/api.ts'
import { describeControls } from './job-work.ts'

export const REFUSALS = {
  anotherUser: 'the group is restricted to the processes of its founder’s user',
  noSuchGroup: 'no kernel has confirmed that the group exists',
  alreadyMember: 'the process is already in its table',
}

function addCreation(
  lesson: Lesson,
  work: WorkDraft,
  start: LessonRecord,
  note: LessonRecord | undefined,
): void {
  const { host, entity } = start
  const creations = lesson.records('groupCreated')
  const end = creations.find(({ creator }) => creator === entity)
  const head = { label: 'CreateGroup', plural: 'creations' }
  if (end) {
    const isReused = creations.some(({ name, index }) => name === end.name && index < end.index)

    work.operation(start, end, host, {
      ...head,
      ...done(
        isReused ? 'reuses an identifier' : 'creates a group',
        `${host} creates a group${isReused ? ' with an earlier group’s identifier' : ''}`,
      ),
      restsOn: [end],
    })
  } else if (note) {
    work.operation(start, note, host, {
      ...head,
      state: 'failed',
      result: 'no free identifier',
      restsOn: [note],
    })
  } else work.operation(start, undefined, host, { ...head, ...waiting('an identifier') })
}

function addJoins(
  lesson: Lesson,
  work: WorkDraft,
  start: LessonRecord<'processCreated'>,
  note: LessonRecord | undefined,
): void {
  const { host, entity, name } = start
  const head = { label: `join of ${name}`, plural: 'joins' }
  const who = `${host}’s ${name}`
  // A founder's membership comes with each creation of a group.
  const events = lesson
    .records('groupCreated', 'joined', 'joinRefused')
    .filter((each) => (each.type === 'groupCreated' ? each.creator : each.member) === entity)
  const ends = events.flatMap((each, i) =>
    each.type === 'groupCreated' || events[i - 1]?.type === 'groupCreated' ? [] : [each],
  )
  for (const [i, end] of ends.entries()) {
    const isIn = end.type === 'joined'
    const isRefused = !isIn && end.reason !== 'noSuchGroup'
    const creations = lesson
      .records('groupCreated')
      .filter((each) => each.name === end.name && each.index < end.index)
    const isWrong =
      isIn &&
      creations.length > 0 &&
      creations.every(({ user }) => user !== 0 && user !== start.user)
    if (isWrong)
      work.because(end, host, `admits ${name}`, 'this kernel does not check the process’s user')
    else if (isIn)
      work.because(
        end,
        host,
        `admits ${name}`,
        creations.some(({ user }) => user !== start.user)
          ? 'an unrestricted group admits any user’s process'
          : `${end.frames > 0 ? 'another kernel' : 'its own table'} confirms that the group exists`,
        { rule: 'admits' },
      )
    else work.because(end, host, `refuses ${name}`, REFUSALS[end.reason], { rule: end.reason })
    work.operation(ends[i - 1] ?? start, end, host, {
      ...head,
      state: isIn ? 'done' : 'failed',
      isRefused,
      result: isIn ? 'joined' : isRefused ? 'refused' : 'no such group',
      sentence: `${who} ${isIn ? 'joins' : 'cannot join'} ${isWrong ? 'another user’s restricted' : 'the'} group`,
      isWrong,
      restsOn: [end],
    })
  }
  if (ends.length > 0 || start.program === 'founder') return

  work.operation(start, note, host, {
    ...head,
    state: note ? 'failed' : 'waiting',
    result: note ? 'does not join' : 'an answer',
    sentence: `${who} does not join the group`,
    restsOn: [note],
  })
}

/** Telling the founder is the program's own convention, and no part of JoinGroup. */
function addReports({ packets, records, trace }: Lesson, work: WorkDraft): void {
  const reports = new Set(
    packets
      .filter(({ program, request }) => program === 'joiner' && request === 'add')
      .map(({ exchange }) => exchange),
  )
  const received = new Set(records('received').map(({ entity }) => entity))
  for (const { index, entity, host, span, result } of records('sendClose')) {
    if (!reports.has(entity)) continue
    const name = trace.localName(trace.parentOf(entity))
    if (servesCalls(name)) continue
    const hasArrived = received.has(entity)
    work.because(
      span,
      host,
      'reports its new member to the founder',
      'no kernel announces a new member',
    )
    work.operation(span, index, host, {
      label: `report of ${name}`,
      plural: 'reports',
      state: result === 'replied' ? 'done' : 'failed',
      result: result === 'replied' ? 'confirmed' : 'unconfirmed',
      sentence: `The founder ${result === 'replied' ? 'confirms' : hasArrived ? 'cannot confirm' : 'never learns'} that ${name} has joined`,
      restsOn: [span, index],
    })
  }
}

/** A member that dies tells nobody. */
function addDepartures(lesson: Lesson, work: WorkDraft): void {
  const changes = new Map(lesson.records('joined', 'left').map((each) => [each.member, each]))
  for (const death of lesson.records('processDestroyed')) {
    const { entity, host, name } = death
    const last = changes.get(entity)
    if (!last || (last.type === 'left' && last.reason === 'left')) continue
    const isWrong = last.type === 'joined'
    work.because(
      crashBehind(lesson, death),
      host,
      isWrong ? `keeps ${name} in its table` : `tells no other machine that ${name} is gone`,
      isWrong
        ? 'this kernel does not remove a process that terminates'
        : 'only a member’s own kernel records the membership',
    )
    work.operation(death, death, host, {
      label: `${name} process`,
      plural: 'departures',
      isShared: argumentsOf(lesson, entity).byHand === 'on',
      ...done(
        isWrong ? 'stays a member' : 'leaves unannounced',
        `${host}’s ${name} ${isWrong ? 'is still listed as a member after it has terminated' : 'drops out of its group unnoticed'}`,
      ),
      isWrong,
      restsOn: [death],
    })
  }
}

export function describeWork(lesson: Lesson, work: WorkDraft): void {
  const notes = new Map(lesson.records('note').map((each) => [each.entity, each]))
  for (const start of lesson.records('processCreated')) {
    if (servesCalls(start.name)) continue
    // A user's call states its own fate, and takes only the kernel's reasons from here.
    const asked = lesson
      .records('groupCallBegun')
      .find(({ member, request }) => member === start.entity && request.startsWith('join'))
    const until = argumentsOf(lesson, start.entity).byHand === 'on' ? 0 : (asked?.index ?? Infinity)
    const own: WorkDraft = {
      ...work,
      operation: (from, to, ...rest) =>
        (typeof to === 'object' ? to.index : 0) < until && work.operation(from, to, ...rest),
    }
    if (start.program === 'founder') addCreation(lesson, own, start, notes.get(start.entity))
    if (start.program === 'joiner' || asked) addJoins(lesson, own, start, notes.get(start.entity))
  }
  describeControls(lesson, work, 'group', 'founder', 'joiner')
  addReports(lesson, work)
  addDepartures(lesson, work)
}
