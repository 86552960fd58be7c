import { expect, test } from 'vitest'
import { standingOf } from './exercise-pane.tsx'

const starter = 'class Server(Node):\n    pass\n'
const answer = 'class Server(Node):\n    count = 1\n'
const verdictOf = (code, check) => standingOf({ goal: 'Repair it.', starter }, code, check)[0]
const checked = (status, parameters = '{}') => ({ status, parameters, done: 1, sometimes: {} })

test.each([
  null,
  checked('running'),
  checked('cancelled'),
  checked('failed'),
  checked('found', '{"n":2}'),
  checked('clean', '{"n":2}'),
])('an answer is not called wrong after the Check %j', (check) => {
  expect(verdictOf(answer, check)).toBe('○ Not checked yet.')
})

test('the starter, and an answer that Check has failed, are not solved', () => {
  expect(verdictOf(starter, null)).toBe('○ Not solved.')
  expect(verdictOf(answer, checked('found'))).toBe('○ Not solved.')
})
