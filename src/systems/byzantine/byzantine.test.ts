// @slow
import { expect, test } from 'vitest'
import { metricsOf, testExtremes } from '../../testing/runs/scenario-tests.ts'
import { document } from './scenarios/byzantine-generals/document.ts'

testExtremes(document)

test.each([
  ['om', 4, 0, 3],
  ['om', 7, 2, 156],
  ['om', 10, 3, 3609],
  ['sm', 7, 2, 36],
])('%s with n = %d and m = %d sends %d messages', (algorithm, n, m, messagesSent) => {
  expect(metricsOf(document, { algorithm, n, m, traitors: m })).toMatchObject({
    messagesSent,
    rounds: m + 1,
    framesLost: 0,
    agreementViolations: 0,
  })
})

test.each([
  ['om', 4, 1],
  ['om', 7, 2],
  ['sm', 3, 1],
  ['sm', 4, 2],
  ['sm', 5, 3],
])('%s with n = %d tolerates %d traitors', (algorithm, n, m) => {
  for (const strategy of ['split', 'silent', 'random', 'conspiring'])
    for (const order of ['attack', 'retreat'])
      for (const who of [{ traitors: m }, { commander: 'traitor', traitors: m - 1 }])
        expect(
          metricsOf(document, { algorithm, n, m, strategy, order, ...who }).agreementViolations,
        ).toBe(0)
})

test('OM(2) fails with six generals', () => {
  expect(
    metricsOf(document, { n: 6, m: 2, traitors: 2, strategy: 'conspiring' }).invariantViolations,
  ).toBe(1)
})
