import { expect, test } from 'vitest'
import { parseLabel } from '../../../../analysis/lesson/message-fields.ts'
import { arrowTexts } from './order.ts'

const model = { trace: { time: (record) => record } }
const ALONE = { model, step: {}, show: {}, figures: ['topology'] }
const arrow = (label, from, to, at, arrival, more = {}) => ({
  item: { ...parseLabel(label), node: from, at, ...more },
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

test('the replies to parallel requests are one round, whatever they say', () => {
  const replies = (request) => [
    arrow('v0', 'S1', 'B', 3, 4, { isReply: true, request: 1 }),
    arrow('v1', 'S2', 'B', 6, 7, { isReply: true, request }),
  ]
  expect(textsOf(replies(2))).toEqual(['v0', 'v1'])
  expect(textsOf(replies(5))).toEqual(['1. v0', '2. v1'])
})

test('a fan-out is one round, but replies that one machine sends in turn are not', () => {
  const writes = [arrow('WRITE', 'D', 'A', 1, 2), arrow('WRITE', 'D', 'B', 3, 4)]
  expect(textsOf(writes)).toEqual(['WRITE', 'WRITE'])
  const reply = { isReply: true }
  const arrows = [arrow('OK', 'D', 'A', 1, 2, reply), arrow('OK', 'D', 'B', 3, 4, reply)]
  expect(textsOf(arrows)).toEqual(['1. OK', '2. OK'])
})

test('arrows are not numbered if a label is a name and a number', () => {
  const arrows = [arrow('ELECTION 2', 'A', 'B', 1, 2), arrow('ELECTION 4', 'B', 'C', 3, 4)]
  expect(textsOf(arrows)).toEqual(['ELECTION 2', 'ELECTION 4'])
})
