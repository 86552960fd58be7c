import type { Chip, Lesson } from '../../../analysis/api.ts'
import { ORDERS } from '../records.ts'
import { describeWork } from './agreement-work.ts'
import { drawOrders, drawTree, TONES } from './lesson-figures.ts'

function drawCost(lesson: Lesson, rounds: number): void {
  const sent = Array.from({ length: rounds }, (_, i) =>
    lesson.records('orderSent').filter(({ path }) => path.split(',').length === i + 1),
  )
  lesson.figure('cost', (now) => ({
    type: 'bars',
    title: 'Messages in each round',
    unit: '',
    rows: sent.map((orders, i) => ({
      label: `Round ${i + 1}`,
      parts: [{ value: now.past(orders).length, tone: 'request' }],
    })),
  }))
}

/** Returns the number of rounds. The last ends when every general has decided or crashed. */
function describeRounds(lesson: Lesson): number {
  const undecided = new Set<string>()
  let round = 0
  for (const record of lesson.records('orderRound', 'generalDecided', 'crash')) {
    if (record.type === 'orderRound') {
      undecided.add(record.host)
      if (record.round > round) lesson.phase(record, `Round ${++round}`)
    } else if (undecided.delete(record.host) && undecided.size === 0) lesson.phase(record, '')
  }
  return round
}

export function describeLesson(lesson: Lesson): void {
  lesson.work((work) => describeWork(lesson, work))
  lesson.omit('timeouts', 'repeats')
  const isSigned = Object.values(lesson.setup.programs ?? {}).some(
    ({ args }) => args.algorithm === 'sm',
  )
  lesson.nameMessages((packet) => {
    if (packet.type !== 'COMMAND') return undefined
    const order = ORDERS[packet.field('data', 0)] ?? 'retreat'
    const signers = Array.from({ length: isSigned ? packet.field('data', 1) : 0 }, (_, i) =>
      packet.field('data', 2 + i),
    )
    const signatures = isSigned ? `, signed G${signers.join(', G')}` : ''
    return {
      name: order.toUpperCase(),
      note: signatures,
      tone: TONES[order],
    }
  })
  const generals = lesson.records('generalStarted')
  const lieutenants = generals.filter(({ general }) => general > 1)
  const loyalLieutenants = lieutenants.filter(({ loyalty }) => loyalty === 'loyal')
  for (const { entity, general, loyalty } of generals) {
    lesson.role(entity, general === 1 ? 'commander' : 'lieutenant')
    lesson.status(0, entity, loyalty, loyalty === 'traitor' ? 'loss' : 'plain')
  }
  const round = describeRounds(lesson)
  for (const record of lesson.records('orderRejected'))
    lesson.mark(record, record.entity, record.reason, 'loss')
  const accepted = lesson.records('orderAccepted').filter(({ path }) => path.split(',').length <= 2)
  for (const record of accepted)
    if (record.path === '1')
      lesson.row(record, record.entity, 'Order', [record.order.toUpperCase()])
  const decisions = lesson
    .records('generalDecided')
    .filter(({ entity }) => loyalLieutenants.some((each) => each.entity === entity))
  for (const record of decisions) {
    lesson.status(record, record.entity, `decides ${record.order.toUpperCase()}`, 'strong')
    lesson.mark(record, record.entity, `decides ${record.order.toUpperCase()}`, 'strong')
  }
  drawCost(lesson, round)
  drawOrders(lesson, isSigned, round)
  drawTree(lesson, round)
  const crashes = lesson.records('crash')
  lesson.figure('votes', (now) => ({
    type: 'table',
    title: 'G1’s orders, as each lieutenant has heard them',
    columns: [...lieutenants.map(({ host }) => `to ${host}`), 'Decision'],
    rows: loyalLieutenants.map(({ entity, host }) => {
      const since = now.past(crashes).findLast((each) => each.host === host)?.index ?? 0
      const isKept = (each: { entity: number; index: number }): boolean =>
        each.entity === entity && each.index > since
      const own = now.past(accepted).filter(isKept)
      const votes = lieutenants.map((each): Chip => {
        const vote = own.find(
          ({ path }) => path === (each.entity === entity ? '1' : `1,${each.general}`),
        )
        return vote ? { text: vote.order.toUpperCase(), tone: TONES[vote.order] } : ''
      })
      const decision = now.past(decisions).find(isKept)
      return {
        label: host,
        cells: [...votes, decision ? { text: decision.order.toUpperCase(), tone: 'strong' } : ''],
      }
    }),
  }))
}
