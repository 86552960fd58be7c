import { expect, test } from 'vitest'
import { applyMutation, parseFault } from '../../../many-runs/search/mutants.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { gatewayFirewall } from '../scenarios/gateway-firewall/document.ts'

const QUIET = { stormPerSecond: 0, intruder: 'off' }

test.each([
  [['95ms:destroy:G2.agent-worker1'], 'G2.agent-worker1 was terminated after it had taken a call'],
  [['5ms:destroy:G2.agent-worker1', '5ms:destroy:G2.agent-worker2'], 'no worker is left'],
  [['5ms:destroy:G1.proxy-timer1', '95ms:crash:G2'], 'no timeout followed when G2 crashed'],
  [['5ms:destroy:G1.proxy-timer1', '5ms:lose:G1*/OPEN.1'], 'OPEN.1 was lost'],
])('%o excuses a waiting call', (faults, sentence) => {
  const inputs = { parameters: QUIET, interventions: faults.map(parseFault) }
  expect(trial(gatewayFirewall, inputs, 'summaries').summary).toMatchObject({
    violations: [],
    limits: [{ limit: 'thread-gone', says: expect.stringContaining(sentence) }],
  })
})

test('the end of an idle worker does not excuse a proxy that never probes its agent', () => {
  const inputs = {
    parameters: QUIET,
    interventions: ['5ms:destroy:G1.proxy-worker2', '110ms:crash:G2'].map(parseFault),
  }
  const mutate = (bound) =>
    applyMutation(bound, { args: { 'gateway-proxy': { omit: 'keepalive' } } })
  const { violations } = trial(gatewayFirewall, inputs, 'summaries', { mutate }).summary
  expect(violations.map(({ check }) => check)).toContain('site-calls-finish')
})

test('a loss that an earlier call has overcome does not make a terminated timer the cause', () => {
  const faults = [
    '5ms:lose:G1*/OPEN.1',
    '900ms:destroy:G1.proxy-timer1',
    '900ms:destroy:G2.agent-worker1',
    '900ms:destroy:G2.agent-worker2',
  ]
  const inputs = { parameters: QUIET, interventions: faults.map(parseFault) }
  const { violations, limits } = trial(gatewayFirewall, inputs, 'summaries').summary
  expect(violations).toEqual([])
  expect(limits.find(({ limit }) => limit === 'thread-gone').says).toContain('no worker is left')
})
