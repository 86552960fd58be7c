/** The fates of a migration and of the client that uses the program meanwhile. */

import type { Fate, Lesson, LessonRecord, WorkDraft } from '../../../analysis/api.ts'
import {
  argumentsOf,
  count,
  done,
  EntityType,
  failed,
  NONE,
  servesCalls,
  waiting,
  wrong,
} from '../../../analysis/api.ts'
import type { Wait } from '../../../simulation/trace/work.ts'
import { hostsOf } from '../../execution/analysis/load-table.ts'

type Move = readonly [at: LessonRecord | undefined, state: Fate['state'], result: string]

/** The attempts to migrate the program that has started on `home`. */
const requestsOf = (lesson: Lesson, home: string): LessonRecord<'migrationRequested'>[] =>
  lesson
    .records('migrationRequested')
    .filter(({ host }) => host === home || hostsOf(lesson, 'forwarder').includes(host))

function waitsOf(
  { records }: Lesson,
  begun: LessonRecord,
  isOwn: (record: LessonRecord) => boolean,
): Wait[] {
  const steps = records('roundBegun', 'guestFrozen', 'moveInDoubt').filter(isOwn)
  const wordsOf = (step: (typeof steps)[number]): string => {
    if (step.type === 'moveInDoubt') return 'in doubt about the handover'
    return step.type === 'roundBegun' && step.round > 0
      ? `copies, in round ${step.round}`
      : 'frozen'
  }
  return [
    { at: begun.index, words: 'waits for memory at the destination' },
    ...steps.map((step) => ({
      at: step.index,
      words: wordsOf(step),
      isBusy: step.type !== 'moveInDoubt',
    })),
  ]
}

const staysOn = (source: string): string => `stays on ${source}`

/** A later migration may succeed, so a failed one speaks only of itself. */
const headingOf = (result: string, source: string): string =>
  result === staysOn(source)
    ? `A failed migration leaves the program on ${source}`
    : `The program ${result}`

/** A user may ask again after the program has stayed. Returns the end of the last attempt. */
function describeMove(lesson: Lesson, work: WorkDraft, home: string, attempt: number): Move[0] {
  const { records } = lesson
  const [begun, next] = requestsOf(lesson, home).slice(attempt)
  const source = begun?.host ?? home
  const isOwn = ({ index }: LessonRecord): boolean =>
    index > (attempt > 0 ? (begun?.index ?? 0) : 0) && index < (next?.index ?? NONE)
  const frozen = records('guestFrozen').find(isOwn)
  const ended = records('migrationEnded').find(isOwn)
  const thaws = records('guestThawed').filter(isOwn)
  const arrived = thaws.find(({ host }) => host !== source)
  const resumed = thaws.find(({ host }) => host === source)
  const crash = records('crash')
    .filter(isOwn)
    .find(({ host, index }) =>
      arrived ? host === arrived.host && index > arrived.index : host === source,
    )
  const isStale = arrived?.digest !== frozen?.digest
  if (arrived && isStale)
    work.because(
      arrived,
      arrived.host,
      'runs the program with stale pages',
      'this faulty variant does not copy the last dirty pages',
    )
  if (crash)
    work.because(
      crash,
      crash.host,
      'loses the program',
      `a program’s state exists only in memory${arrived && ended && ended.index < crash.index && !resumed ? `, and ${source} has deleted its copy` : ''}`,
    )
  const stated = begun ? work.statedBy(begun.entity, begun, next) : []
  const restsOn = [...stated.map(({ at }) => at), arrived, crash]
  let move: Move = [
    undefined,
    'waiting',
    `${frozen ? 'remains frozen on' : 'has not left'} ${source}`,
  ]
  if (arrived && resumed) move = [thaws.at(-1), 'done', 'resumes on both machines']
  else if (crash && !arrived) move = [crash, 'failed', `is lost with ${crash.host}`]
  else if (arrived)
    move = [arrived, 'done', `moves to ${arrived.host}${isStale ? ' with stale memory' : ''}`]
  else if (ended) move = [ended, 'failed', ended.outcome === 'lost' ? 'is lost' : staysOn(source)]
  const [at, state, result] = move
  const isUnconfirmed =
    state === 'done' &&
    records('moveInDoubt', 'migrationEnded').findLast(isOwn)?.type === 'moveInDoubt'
  const request = records('received').findLast(
    ({ index, host }) => host === source && index < (begun?.index ?? 0),
  )
  // A move lasts until its source knows the outcome, crashes or doubts it.
  const later = records('migrationEnded', 'crash', 'moveInDoubt').filter(
    ({ host, index }) => state === 'done' && host === source && index > (at?.index ?? NONE),
  )
  const end = later.find(({ type }) => type !== 'moveInDoubt') ?? later[0] ?? at
  if (begun)
    work.operation(begun, end, source, {
      label: request && servesCalls(lesson.trace.nameOf(request.entity)) ? 'migrate' : 'migration',
      plural: 'migrations',
      state,
      result: at ? `${result}${isUnconfirmed ? ', unconfirmed' : ''}` : 'the destination',
      sentence: `${headingOf(result, source)}${isUnconfirmed ? `, but ${source} never learns of it` : ''}`,
      isWrong: arrived && (isStale || !!resumed),
      restsOn,
      waits: waitsOf(lesson, begun, isOwn),
    })
  return next ? describeMove(lesson, work, home, attempt + 1) : at
}

/** Adds to a user's call where and why it was served, which its client cannot know. */
function describeCalls(lesson: Lesson, work: WorkDraft, client: number): void {
  const { trace, records } = lesson
  const stages = records('migrationBegun', 'guestFrozen', 'guestThawed', 'migrationEnded')
  for (const end of records('sendClose').filter(
    ({ entity }) => trace.parentOf(entity) === client,
  )) {
    const isOwn = ({ entity }: LessonRecord): boolean =>
      trace.within(entity, EntityType.exchange) === end.entity
    const held = records('putOffFrozen').find(isOwn)
    if (held)
      work.because(
        held,
        held.machine,
        'defers the request',
        'the program is frozen for its migration',
      )
    const served = records('executed').findLast((each) => isOwn(each) && each.index < end.index)
    const count = served && records('change:value').find(({ index }) => index > served.index)
    const heard = records('change:value').find(
      ({ entity, index }) => index > end.index && trace.parentOf(entity) === client,
    )
    if (!count || heard?.after !== count.after || end.result !== 'replied') continue
    const stage = stages.findLast(({ index }) => index < count.index)
    const hasMoved = stages.some(
      (each) => 'hasMoved' in each && each.hasMoved && each.host === count.host,
    )
    const reason =
      stage?.type === 'migrationBegun'
        ? 'pre-copy lets the program run while its memory is copied'
        : 'the program runs there'
    work.because(
      count,
      count.host,
      'serves the call',
      hasMoved && stage?.type !== 'migrationBegun'
        ? 'the program has brought its memory and its process identifier along'
        : reason,
    )
    work.operation(end.span, heard, end.host, {
      ...done(
        '',
        `The program answers ${count.after} on ${count.host}${held ? ', once its freeze is over' : ''}`,
      ),
      label: 'call',
      plural: 'calls',
      restsOn: [held, count],
      mayBeAsked: true,
    })
  }
}

/** The number of requests depends on timing, so the whole series is one operation, which ends at the first that goes wrong. */
function describeClient(lesson: Lesson, work: WorkDraft, source: string, moved: Move[0]): void {
  for (const start of lesson
    .records('processCreated')
    .filter(({ program }) => program === 'steady-client')) {
    const { entity, host } = start
    if (servesCalls(start.name)) describeCalls(lesson, work, entity)
    if (servesCalls(start.name) || argumentsOf(lesson, entity).byHand === 'on') continue
    const bad = lesson
      .records('countHeard')
      .find((each) => each.entity === entity && each.count !== each.sent)
    const exit = lesson
      .records('processDestroyed')
      .find((each) => each.entity === entity && each.reason === 'exit')
    const loss = bad && lesson.records('crash').findLast(({ index }) => index < bad.index)
    const thaw = lesson.records('guestThawed').at(-1)
    const isGone = loss?.host === (thaw?.host ?? source) && loss.index > (thaw?.index ?? 0)
    let fate: Fate = { ...waiting('a reply'), isUnderWay: true }
    if (bad && bad.count >= 0)
      fate = wrong(
        'gets a wrong count',
        `${host} gets the wrong count ${bad.count} after ${count(bad.sent, 'request')}`,
      )
    else if (bad)
      fate = failed(
        'has a failed request',
        isGone
          ? `The program is lost with ${loss.host}, so ${host}’s request fails`
          : `One of ${host}’s requests to the program fails`,
      )
    else if (exit) fate = done('is fully answered', `The program answers all of ${host}’s requests`)
    work.operation(start, bad ?? exit, host, {
      ...fate,
      label: 'series of requests',
      plural: 'series',
      restsOn: bad ? [loss, isGone ? undefined : moved, bad] : [],
    })
  }
}

/** The roles follow the latest migration, which may have been the one back. */
function describeRestarts(lesson: Lesson, work: WorkDraft, firstSource: string): void {
  let source = firstSource
  for (const record of lesson.records('migrationRequested', 'reboot'))
    if (record.type === 'migrationRequested') source = record.host
    else if (record.host === source)
      work.because(record, source, 'restarts without the program', 'a crash erases its memory')
}

export function describeWork(lesson: Lesson, work: WorkDraft, source: string): void {
  describeRestarts(lesson, work, source)
  describeClient(lesson, work, source, describeMove(lesson, work, source, 0))
  for (const record of lesson.records('rebound').filter(({ binding }) => binding === 'stale'))
    work.because(
      record,
      record.host,
      'broadcasts its request',
      'the program no longer answers at its cached location',
    )
  for (const record of lesson.records('change:text')) {
    if (record.name !== 'worker') continue
    work.because(
      record,
      record.host,
      'reports an I/O error',
      `the program cannot reach a server that it left behind on ${source}`,
    )
    work.operation(record, record, record.host, {
      label: 'read',
      plural: 'reads',
      ...failed('I/O error', `The program’s read from ${source} fails`),
      restsOn: [record],
    })
  }
}
