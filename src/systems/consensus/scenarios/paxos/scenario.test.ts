import { expect, test } from 'vitest'
import { runVariant } from '../../../../testing/library/variant.ts'

const metrics = (variant) => runVariant('paxos', variant).metrics

test('an undisturbed ballot takes four messages for each acceptor', () => {
  expect(metrics({ seed: 6 })).toMatchObject({ ballots_begun: 2, messagesSent: 2 * 4 * 3 })
})

test('a value that was chosen survives its proposer and one acceptor', () => {
  const faults = ['0ms:lose:P1/accept.1@A3', '7ms:crash:P1', '12ms:crash:A1']
  expect(metrics({ seed: 6, faults })).toMatchObject({
    values_chosen: 1,
    last_proposed: 'X',
    undecided: 0,
  })
})

test('without backoff a duel lasts for the whole run, with no fault at all', () => {
  expect(metrics({ seed: 12, parameters: { backoff: 'off' } })).toMatchObject({
    values_chosen: 0,
    undecided: 2,
  })
})

test('two chosen values violate agreement, even if no proposer learns the first', () => {
  const variant = { seed: 6, parameters: { adopt: 'off' }, faults: ['8ms:crash:P1'] }
  const { metrics, violations } = runVariant('paxos', variant)
  expect(metrics.values_chosen).toBe(2)
  expect(violations.map(({ check }) => check)).toEqual(['agreement'])
})

test('a proposer to which no value is reported proposes its own, and not one that it once adopted', () => {
  const faults = [
    '1ms:call:P1:propose X',
    '5.3ms:isolate:P1,A2',
    '8ms:crash:P1',
    '9ms:heal:cable',
    '10ms:call:P2:propose Y',
    '13ms:crash:A2',
    '14.3ms:isolate:P2',
    '20ms:heal:cable',
  ]
  expect(metrics({ parameters: { byHand: 'on' }, faults })).toMatchObject({
    values_chosen: 1,
    last_proposed: 'Y',
  })
})
