/** The parallel sum: whether it is right,  and what blocks it. */

import type { Lesson, LessonRecord, WorkDraft } from '../../../analysis/api.ts'
import {
  argumentsOf,
  count,
  crashBehind,
  done,
  failed,
  joinWithAnd,
  NONE,
  waiting,
} from '../../../analysis/api.ts'
import { threadName } from './activities.ts'

const SUM = { label: 'sum', plural: 'sums' }
const GUARDS: Readonly<Record<string, string>> = {
  modula: 'the monitor admits one thread to the buffer at a time',
  algol68: 'semaphores count the buffer’s items and free slots',
  ada: 'only the buffer task touches the buffer, in one rendezvous at a time',
}

function ruleOf({ notation, grain }: Readonly<Record<string, unknown>>): string {
  return (
    GUARDS[String(notation)] ??
    `it forks a thread for every operand of more than ${count(Number(grain), 'number')}`
  )
}

function addResult(
  lesson: Lesson,
  work: WorkDraft,
  asked: LessonRecord,
  start: LessonRecord<'parallelBegun'>,
  end: LessonRecord<'parallelEnded'>,
): void {
  const { entity, host, items } = start
  const isOwn = (each: LessonRecord): boolean =>
    each.host === host && each.index > start.index && each.index < end.index
  const expected = (items * (items + 1)) / 2
  const args = argumentsOf(lesson, entity)
  const underflow = lesson.records('itemTaken').find((each) => isOwn(each) && each.item === 0)
  const isWrong = end.sum !== expected

  const isRepeat =
    asked === start &&
    lesson.records('parallelEnded').some((each) => each.host === host && each.index < start.index)
  if (!isWrong && !underflow && args.notation === 'modula' && args.waitingTest === 'if')
    work.timing(
      end,
      host,
      'gets away with IF in this run',
      'no other thread happens to take the item for which a consumer was woken',
    )
  else if (!isWrong)
    work.timing(
      end,
      host,
      String(args.notation) in GUARDS
        ? 'keeps its buffer consistent'
        : 'spreads the sum over its processors',
      ruleOf(args),
    )
  else if (!underflow)
    work.because(
      end,
      host,
      'leaves out an item',
      'no other thread takes over the work of an aborted one',
    )

  work.operation(asked, end, host, {
    ...SUM,
    ...done(
      `gives ${end.sum}`,
      isWrong
        ? `The sum comes out as ${end.sum} instead of ${expected}`
        : `The threads compute the sum of 1 to ${items} ${isRepeat ? 'again' : 'correctly'}`,
    ),
    isWrong,
    restsOn: [start, underflow ?? end],
  })
}

export function describeWork(lesson: Lesson, work: WorkDraft): void {
  const starts = lesson.records('parallelBegun')
  /** A sum that begins again after an interruption is still the same operation. */
  const interrupted = new Map<string, LessonRecord>()
  for (const start of starts) {
    const { entity, host } = start
    const attempts = starts.filter((each) => each.host === host)
    const asked = interrupted.get(host) ?? start
    interrupted.delete(host)
    if (start !== attempts[0])
      work.because(start, host, 'begins the sum again', 'its restarted program has saved nothing')
    const end = lesson.records('parallelEnded').find((each) => each.entity === entity)
    const exit = lesson.records('processDestroyed').find((each) => each.entity === entity)
    const isOwn = (each: LessonRecord): boolean =>
      each.host === host && each.index > start.index && each.index < (exit?.index ?? NONE)
    const steps = lesson.records('threadActivity', 'processDestroyed').filter(isOwn)
    if (end) {
      addResult(lesson, work, asked, start, end)
    } else if (exit) {
      interrupted.set(host, asked)
      if (start !== attempts.at(-1)) continue
      work.operation(asked, crashBehind(lesson, exit), host, {
        ...SUM,
        ...failed('interrupted', 'The unfinished sum is lost'),
        restsOn: exit.reason === 'crash' ? [] : [exit],
      })
    } else {
      const last = steps.at(-1) ?? start
      const blocked = [...new Map(steps.map((each) => [each.entity, each])).values()].filter(
        ({ type }) => type === 'threadActivity',
      )
      const isStuck = lesson.records('runEnd')[0]?.reason === 'quiescent'
      if (isStuck)
        work.because(
          last,
          host,
          'makes no progress',
          `no running thread is left to wake ${joinWithAnd(blocked.map(({ name }) => threadName(name)))}`,
        )
      work.operation(asked, undefined, host, {
        ...SUM,
        ...waiting('its threads', isStuck ? 'The sum is never finished' : undefined),
        durable: true,
        restsOn: [last],
      })
    }
  }
}
