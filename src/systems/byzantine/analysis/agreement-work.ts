/** Whether the loyal lieutenants agree, and obey a loyal commander. */

import type { Fate, Lesson, LessonRecord, WorkDraft } from '../../../analysis/api.ts'
import {
  crashBehind,
  done,
  failed,
  joinWithAnd,
  NONE,
  waiting,
  wrong,
} from '../../../analysis/api.ts'

type Decided = LessonRecord<'generalDecided'>

function fateOf(
  decided: readonly Decided[],
  last: Decided,
  dissent: Decided | undefined,
  command: Decided | undefined,
): Fate {
  const order = last.order.toUpperCase()
  const attackers = decided.filter((each) => each.order === 'attack').map(({ host }) => host)
  if (dissent)
    return wrong(
      `ends in disagreement, with ATTACK only at ${joinWithAnd(attackers.sort())}`,
      `Loyal ${dissent.host} decides ${dissent.order.toUpperCase()}, but loyal ${last.host} decides ${order}`,
    )
  const isWrong = command && command.order !== last.order
  return {
    ...done(
      `decides ${order}`,
      isWrong
        ? `${last.host} decides ${order} against a loyal commander’s order`
        : `Every correct lieutenant decides ${order}`,
    ),
    isWrong,
  }
}

export function describeWork(lesson: Lesson, work: WorkDraft): void {
  const rejections = lesson.records('orderRejected')

  const generals = lesson.records('generalStarted')
  const [start] = generals
  if (!start) return
  const deaths = lesson.records('processDestroyed').filter(({ reason }) => reason !== 'exit')
  const correct = generals.filter(
    ({ entity, loyalty }) => loyalty === 'loyal' && !deaths.some((each) => each.entity === entity),
  )
  const decisions = new Map(lesson.records('generalDecided').map((each) => [each.entity, each]))
  const lieutenants = correct.filter(({ general }) => general > 1)
  const decided = lieutenants
    .flatMap(({ entity }) => decisions.get(entity) ?? [])
    .sort((a, b) => a.index - b.index)
  const last = decided.at(-1)
  const head = { label: 'agreement', plural: 'agreements', isShared: true, durable: true }
  if (decided.length < lieutenants.length)
    work.operation(start, undefined, start.host, { ...head, ...waiting('a lieutenant’s decision') })
  else if (last) {
    const dissent = decided.find(({ order }) => order !== last.order)
    const fate = fateOf(
      decided,
      last,
      dissent,
      decisions.get(correct.find(({ general }) => general === 1)?.entity ?? NONE),
    )
    work.operation(start, last, start.host, {
      ...head,
      ...fate,
      restsOn: [work.statedAs('lies')[0], rejections[0], ...(dissent ? [dissent, last] : decided)],
    })
  } else {
    const death = deaths.at(-1)
    const end = death ? crashBehind(lesson, death) : (generals.at(-1) ?? start)
    work.because(
      end,
      end.host,
      'takes no part in the decision',
      'agreement concerns only loyal lieutenants that keep running',
    )
    work.operation(start, end, start.host, {
      ...head,
      ...failed('no decision', 'No loyal lieutenant is left to decide'),
      restsOn: [end],
    })
  }
}
