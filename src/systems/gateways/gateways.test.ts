// @slow
import { expect, test } from 'vitest'
import { pcapng } from '../../sharing/export/pcapng.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { failingExtremes } from '../../testing/runs/extremes.ts'
import { records, trial } from '../../testing/runs/trial.ts'
import { gatewayFirewall } from './scenarios/gateway-firewall/document.ts'
import { protocolConversion } from './scenarios/protocol-conversion/document.ts'

const outcomes = ({ trace }, client) =>
  records(trace, Kind.siteCallEnded, client).map((i) => trace.string(trace.b(i)))

test('local calls need no gateway', () => {
  const run = trial(gatewayFirewall, {
    interventions: [{ time: 1e6, action: 'crash', target: 'G1' }],
  })
  expect([outcomes(run, /local/), outcomes(run, /intruder/)]).toEqual([['ok'], ['not found']])
})

test.each(['G1', 'G2', 'S'])(
  'a reboot of %s fails the current call, and the next succeeds',
  (target) => {
    const run = trial(gatewayFirewall, {
      interventions: [{ time: 95e6, action: 'reboot', target }],
    })
    expect(outcomes(run, /client/)).toEqual(['failed', 'ok'])
    expect(run.summary.metrics.duplicateExecutions).toBe(0)
  },
)

test('beyond the local timeout, a bridged server resends packets that were not lost', () => {
  const sent = (wanDelayMs) =>
    records(
      trial(protocolConversion, { parameters: { gateway: 'bridge', wanDelayMs, fileKB: 8 } }).trace,
      Kind.packetOut,
      /DATA\.\d+$/,
    ).length
  expect(sent(25)).toBe(8)
  expect(sent(75)).toBeGreaterThanOrEqual(16)
})

test('a capture has one interface per network, each with its own packets', () => {
  const { trace, setup } = trial(gatewayFirewall)
  const blocks = [...pcapng(trace, setup)].map(({ buffer }) => new Uint32Array(buffer))
  expect(blocks.filter(([type]) => type === 1)).toHaveLength(3)
  expect([...new Set(blocks.filter(([type]) => type === 6).map((words) => words[2]))]).toEqual([
    0, 2, 1,
  ])
})

test.each([gatewayFirewall, protocolConversion])(
  '$id runs at both ends of each range',
  (document) => {
    const inspect = (run, setting) =>
      expect(outcomes(run, /client/)[0], setting).toBe(setting === 'published=0' ? 'refused' : 'ok')
    expect(failingExtremes(document, { numbersOnly: true, inspect })).toEqual([])
  },
)

test.each([56, 80])('a bridged transfer collapses on a line of %i kb/s', (wanKbps) => {
  const run = trial(protocolConversion, {
    parameters: { gateway: 'bridge', wanKbps, wanDelayMs: 1 },
  })
  expect(outcomes(run, /client/)).toEqual(['failed'])
})
