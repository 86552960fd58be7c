import { expect, test } from 'vitest'
import { parseFault } from '../../../many-runs/search/mutants.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { gatewayFirewall } from '../scenarios/gateway-firewall/document.ts'
import { protocolConversion } from '../scenarios/protocol-conversion/document.ts'

function run(document, faults: readonly string[], parameters = {}) {
  const inputs = { seed: 1, parameters, interventions: faults.map(parseFault) }
  return trial(document, inputs, 'summaries').summary
}

test('a call is executed again if its client is paused until the filter entry has expired', () => {
  expect(run(gatewayFirewall, ['2s:pause:A=9130000', '11.132s:pause:A=38630000'])).toMatchObject({
    violations: [],
    limits: [
      {
        limit: 'duplicate-after-expiry',
        says: expect.stringMatching(/A.local\/call1 was executed again. .* N’s duplicate-filter/),
      },
    ],
  })
})

test('a pause does not excuse a proxy that repeats a call', () => {
  const { violations } = run(protocolConversion, ['12ms:pause:G1=1000'], {
    onReset: 'retry',
    failure: 'reboot',
  })
  expect(violations.map(({ check }) => check)).toEqual(['at-most-once-end-to-end'])
})
