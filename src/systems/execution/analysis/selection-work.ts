/** Where each user’s program starts. */

import type { Fate, Lesson, LessonRecord, WorkDraft } from '../../../analysis/api.ts'
import {
  crashAfter,
  done,
  failed,
  groupBy,
  hostName,
  lastBefore,
  waiting,
} from '../../../analysis/api.ts'

const UNCONFIRMED = 'has no confirmed start'

/** A program does not need its user's machine once it has started. */
function describeRun(
  lesson: Lesson,
  work: WorkDraft,
  user: string,
  start: LessonRecord,
  exit: LessonRecord | undefined,
): void {
  const { host, index } = start
  const name = `${user}’s program`
  const crash = crashAfter(lesson, host, index, exit?.index)
  let fate: Fate = exit
    ? done('finished', `${name} finishes on ${host}`)
    : { ...waiting('its end'), isUnderWay: true }
  if (crash) {
    work.because(crash, host, `loses ${name}`, 'a running program exists only in memory')
    fate = failed('lost', `${name} is lost with ${host}`)
  }
  work.operation(start, crash ?? exit, host, {
    ...fate,
    label: `run of ${name}`,
    plural: 'runs',
    isShared: true,
    restsOn: [crash],
  })
}

export function describeWork(lesson: Lesson, work: WorkDraft): void {
  const { trace } = lesson
  const histories = groupBy(
    lesson.records('hostChosen', 'change:value', 'change:text'),
    ({ host }) => host,
  )
  const starts = groupBy(lesson.records('programStarted'), ({ program }) => program)
  const namings = groupBy(lesson.records('hostNamed'), ({ manager }) => manager)
  const ends = groupBy(lesson.records('programEnded'), ({ program }) => program)
  for (const user of lesson.processes('host-user')) {
    const host = hostName(trace, user)
    const history = histories.get(host) ?? []
    const choice = history.findLast((each) => each.type === 'hostChosen')
    const copies = (choice && starts.get(choice.program)) ?? []
    const copy = copies.at(-1)
    const outcome = history
      .filter((each) => each.type === 'change:text')
      .find(({ name }) => name === 'outcome')
    const end = (
      at: LessonRecord | undefined,
      state: Fate['state'],
      predicate: string,
      result: string = predicate,
    ): void =>
      work.operation(history.find(({ name }) => name === 'query') ?? 0, at, host, {
        label: 'program start',
        plural: 'program starts',
        state,
        result,
        sentence: `${host}’s program ${predicate}`,
        isWrong: state === 'done' && copies.length > 1,
        restsOn: [
          choice && lastBefore(namings.get(choice.manager), choice),
          choice,
          work.statedBy(user, 0, at).at(-1)?.at,
          at,
        ],
      })
    const place = `on ${copies.map((each) => each.host).join(' and ')}`
    const crash = choice && crashAfter(lesson, host, choice.index)
    if (!outcome && copy && crash)
      end(crash, 'failed', `starts ${place}, but ${host} crashes before it is told`, UNCONFIRMED)
    else if (!outcome) end(undefined, 'waiting', 'waits for a host', 'a host')
    else if (outcome.after === 'started' && copy) end(outcome, 'done', `starts ${place}`)
    else if (outcome.after === 'unknown')
      end(outcome, 'failed', 'may or may not have started', UNCONFIRMED)
    else end(outcome, 'failed', 'finds no host')
    // A program runs whether or not its user hears of its start.
    if (!copy) continue
    const exit = ends.get(copy.program)?.find((each) => each.host === copy.host)
    describeRun(lesson, work, host, copy, exit)
  }
}
