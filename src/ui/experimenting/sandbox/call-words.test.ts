import { expect, test } from 'vitest'
import { offer, optional } from '../../../simulation/trace/calls.ts'
import { callWords } from './call-words.ts'

const PUT = {
  ...offer('put', 'Write an item', optional('item', 'a'), optional('value', 1)),
  summary: 'T writes {item} = {value}',
}
const OFFERS = {
  C: [PUT, offer('multicast', 'Send to the group'), offer('write', 'Write x'), offer('ask', 'Ask')],
}
const BUTTONS = [
  { label: 'Write x = {n}', calls: ['C:write {n}'] },
  { label: '{machine} asks for X', calls: ['C:ask X'] },
  { label: 'Ask for the other', calls: ['C:ask Y'] },
]

test.each([
  ['multicast', 'C: Send to the group'],
  ['write 12', 'C: Write x = 12'],
  ['ask X', 'C asks for X'],
  ['ask Y', 'C: Ask (Y)'],
  ['put b 50', 'C: T writes b = 50'],
  ['put b', 'C: T writes b = 1'],
  ['unknown a b', 'C: unknown (a, b)'],
])('“%s” reads “%s”', (text, words) => {
  expect(callWords({ time: 0, action: 'call', target: 'C', text }, 'C', OFFERS, BUTTONS)).toBe(
    words,
  )
})
