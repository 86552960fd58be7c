import { expect, test } from 'vitest'
import { parseCall } from './calls.ts'

const to = { name: 'to', usual: 'P2', choices: ['P2', 'P3'] }
const amount = { name: 'amount', usual: '5', range: [1, 9], isOptional: true }
const offers = {
  P1: [
    { name: 'pay', args: [to, amount] },
    { name: 'local', args: [] },
  ],
}

test('a call is read as people type it', () => {
  expect(parseCall(offers, { target: 'P1', text: ' Pay  p3 ' })).toEqual({
    name: 'pay',
    args: ['P3', '5'],
    text: 'pay P3',
  })
})

test.each([
  ['constructor', 'local', 'constructor offers no operations. Ask P1.'],
  ['P1', 'send', 'P1 has no operation “send”. Ask for pay or local.'],
  ['P1', 'pay', 'needs the argument “to”, as in “pay P2 5”'],
  ['P1', 'pay P1', 'must be P2 or P3, not “P1”'],
  ['P1', 'pay P2 1.5', 'a whole number from 1 to 9'],
  ['P1', 'local 1', 'too many arguments'],
])('%s refuses “%s” with the cause and the choices', (target, text, sentence) => {
  expect(parseCall(offers, { target, text })).toContain(sentence)
})
