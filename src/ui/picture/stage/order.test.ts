import { expect, test } from 'vitest'
import { arrowTexts } from './order.ts'

const ALONE = { step: {}, show: {}, figures: ['topology'] }
const arrow = (label, from, to, at, arrival) => ({
  item: { label, node: from, at },
  to: { node: to },
  arrival,
})
const textsOf = (arrows, moment = ALONE) =>
  arrows.map((each) => arrowTexts(moment, arrows).get(each))
const VOTE = [
  arrow('YES', 'B', 'A', 4, 6),
  arrow('ASK', 'A', 'B', 1, 3),
  arrow('ASK', 'A', 'C', 2, 5),
]

test('arrows are numbered as they were sent, and the messages of one round share a number', () => {
  expect(textsOf(VOTE)).toEqual(['2. YES', '1. ASK', '1. ASK'])
})

test('a message that is passed on has a new number', () => {
  const arrows = [arrow('TOKEN', 'A', 'B', 1, 2), arrow('TOKEN', 'B', 'C', 3, 4)]
  expect(textsOf(arrows)).toEqual(['1. TOKEN', '2. TOKEN'])
})

test('one round needs no number, and neither does a stage beside a history', () => {
  expect(textsOf(VOTE.slice(1))).toEqual(['ASK', 'ASK'])
  expect(textsOf(VOTE, { ...ALONE, figures: ['sequence'] })).toEqual(['YES', 'ASK', 'ASK'])
})
