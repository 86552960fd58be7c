/** Whether each viewer sees its film without a break, and where a late block was. */

import type { Fate, Lesson, LessonRecord, WorkDraft } from '../../../analysis/api.ts'
import {
  argumentsOf,
  count,
  done,
  duration,
  failed,
  groupBy,
  waiting,
  wrong,
} from '../../../analysis/api.ts'

type Step = LessonRecord<'filmBuffered' | 'filmPlaying' | 'filmStarved' | 'filmClosed'>

const ORDERS: Readonly<Record<string, string>> = {
  edf: 'by deadline',
  fifo: 'in order of arrival',
  elevator: 'by position',
}

function lateness(
  lesson: Lesson,
  { entity, block, index, time }: LessonRecord<'filmStarved'>,
  start: LessonRecord<'filmOpened'>,
): string {
  const reads = lesson
    .records('filmReadBegan')
    .filter((each) => each.index < index && each.time >= time - start.periodUs * 1000)
  const own = reads.find((each) => each.viewer === entity && each.block === block)
  const end =
    own &&
    lesson.records('filmReadEnded').find((each) => each.index > own.index && each.index < index)
  if (end)
    return end.isSuccess
      ? 'has been read from the disk, but has not arrived'
      : 'could not be read from the disk'
  if (
    lesson
      .records('processDestroyed')
      .some((each) => each.entity === start.server && each.index < index)
  )
    return 'was requested from a server process that is gone'
  const hasArrived = lesson.packets.some(
    ({ type, from, field, arrivals }) =>
      type === 'READ' &&
      from === entity &&
      field('sequence') === block &&
      arrivals.some(({ lost, at }) => !lost && at < index),
  )
  if (!hasArrived) return 'is due before its request has reached the server'
  const { scheduler = 'edf' } = argumentsOf(lesson, start.server)
  return `waits behind ${count(reads.length - Number(!!own), 'other read')} at a disk that serves requests ${ORDERS[String(scheduler)]}`
}

/** A freeze lasts until the viewer's next step: its block arrives, or it gives up. */
function longestFreeze(steps: readonly Step[]): {
  freeze?: LessonRecord<'filmStarved'>
  resumed?: Step | undefined
} {
  const freezes = steps.flatMap((freeze, i) =>
    freeze.type === 'filmStarved'
      ? { freeze, resumed: steps[i + 1], ns: (steps[i + 1]?.time ?? Infinity) - freeze.time }
      : [],
  )
  return freezes.sort((a, b) => b.ns - a.ns)[0] ?? {}
}

function addMargin(
  work: WorkDraft,
  start: LessonRecord<'filmOpened'>,
  own: readonly Step[],
  end: Step,
): void {
  const margins = own.flatMap(({ type, time }, i) =>
    type === 'filmPlaying' ? time - (own[i - 1]?.time ?? time) : [],
  )
  if (margins.length > 0)
    work.because(
      end,
      end.host,
      'has played without a break',
      `each block, which plays for ${duration(start.periodUs * 1000)}, arrives at least ${duration(Math.min(...margins))} early`,
    )
}

export function describeWork(lesson: Lesson, work: WorkDraft): void {
  const steps = groupBy(
    lesson.records('filmBuffered', 'filmPlaying', 'filmStarved', 'filmClosed'),
    ({ entity }) => entity,
  )
  const admissions = new Map(lesson.records('filmAdmitted').map((each) => [each.viewer, each]))
  for (const start of lesson.records('filmOpened')) {
    const { entity, host } = start
    const own = steps.get(entity) ?? []
    const end = own.find((each) => each.type === 'filmClosed')
    const freezes = own.filter((each) => each.type === 'filmStarved')
    const { freeze, resumed } = longestFreeze(own)
    const declare = (
      at: LessonRecord | undefined,
      fate: Fate,
      ...restsOn: (LessonRecord | undefined)[]
    ): void => work.operation(start, at, host, { label: 'film', plural: 'films', ...fate, restsOn })
    if (freeze)
      work.because(
        freeze,
        host,
        freeze.block === 1 ? 'cannot start the film' : 'freezes the film',
        `block ${freeze.block} ${lateness(lesson, freeze, start)}`,
      )
    if (!end) declare(end, waiting('the server'), freeze)
    else if (end.outcome === 'refused')
      declare(end, { ...failed('refused', `The server refuses ${host}’s stream`), isRefused: true })
    else if (end.outcome === 'failed') {
      declare(
        end,
        failed('abandoned', `${host}’s film ${freeze ? 'stops for good' : 'never starts'}`),
        freeze,
        end,
      )
    } else if (freeze && resumed) {
      declare(
        end,
        wrong(
          `has ${count(freezes.length, 'freeze')}`,
          freeze.block === 1
            ? `${host}’s film starts ${duration(resumed.time - freeze.time)} late`
            : `${host}’s film freezes for ${duration(resumed.time - freeze.time)}`,
        ),
        admissions.get(entity),
        freeze,
      )
    } else {
      addMargin(work, start, own, end)
      declare(
        end,
        done('plays without a break', `${host} finishes its film without a break`),
        admissions.get(entity),
        end,
      )
    }
  }
}
