// @slow
import { expect, test } from 'vitest'
import { Kind } from '../../simulation/trace/kinds.ts'
import { failingExtremes } from '../../testing/runs/extremes.ts'
import { records, trial } from '../../testing/runs/trial.ts'
import { decodePup, encodePup } from './model/pup.ts'
import { reversePath } from './scenarios/reverse-path/document.ts'
import { storeAndForward } from './scenarios/store-and-forward/document.ts'

test('a Pup has the standard layout and an add-and-rotate checksum', () => {
  const pup = {
    type: 16,
    hops: 3,
    id: 7,
    to: { network: 2, host: 9, socket: 5 },
    from: { network: 1, host: 8, socket: 6 },
    data: Uint8Array.of(255),
  }
  const bytes = encodePup(pup)
  const words = [23, 0x3010, 0, 7, 0x0209, 0, 5, 0x0108, 0, 6, 0xff00]
  const carried = (n) => (n & 0xffff) + (n >> 16)
  const sum = words.reduce((total, word) => carried(carried(total + word) << 1), 0)
  expect([...bytes]).toEqual([...words, sum].flatMap((word) => [word >> 8, word & 255]))
  expect(decodePup(bytes)).toEqual(pup)
  for (let i = 0; i < bytes.length; i++) expect(decodePup(bytes.with(i, bytes[i] ^ 1))).toBeNull()
})

test.each(Object.entries({ tree: 7, ring: 8, mesh: 12, dense: 15 }))(
  'broadcast counts are exact on the %s',
  (topology, lines) => {
    for (const costs of ['symmetric', 'asymmetric'])
      for (const [algorithm, transmissions] of Object.entries({
        basic: 2 * lines - 7,
        extended: 7,
      }))
        expect(
          trial(reversePath, { parameters: { topology, algorithm, costs } }, 'nothing').summary
            .metrics,
        ).toMatchObject({ transmissions, deliveryErrors: 0, duplicatesReceived: transmissions - 7 })
  },
)

test('a looping datagram is forwarded 15 times and leaves no state', () => {
  const { trace } = trial(storeAndForward, { parameters: { routes: 'loop', messagesPerCall: 1 } })
  expect(
    [Kind.pupForwarded, Kind.pupDiscarded, Kind.circuitEntries].map(
      (kind) => records(trace, kind).length,
    ),
  ).toEqual([15, 1, 0])
})

test.each([storeAndForward, reversePath])(
  '$id delivers everything at both ends of each range',
  (document) => {
    const inspect = ({ summary }, setting) =>
      expect(summary.metrics.deliveryErrors, setting).toBe(0)
    expect(failingExtremes(document, { numbersOnly: true, ends: ['time'], inspect })).toEqual([])
  },
)

test.each(['basic', 'extended', 'separate'])(
  '%s broadcast recovers from any single failed line or gateway',
  (algorithm) => {
    const { networks, hosts } = trial(reversePath, {}, 'nothing').setup
    const missed = (fault) =>
      trial(
        reversePath,
        { parameters: { algorithm }, interventions: [{ time: 5e8, ...fault }] },
        'nothing',
      ).summary.metrics.deliveryErrors
    for (const { name } of networks)
      expect(missed({ action: 'cut', target: name, amount: 0 }), name).toBe(0)
    for (const { name } of hosts.slice(1))
      expect(missed({ action: 'crash', target: name }), name).toBe(1)
  },
)

const withArgs = (document, host, args) => ({
  ...document,
  processes: document.processes.map((each) =>
    each.host === host ? { ...each, args: { ...each.args, ...args } } : each,
  ),
})

function verdicts(document, fault, parameters = {}) {
  const interventions = [{ time: 2.1e9, amount: 0, ...fault }]
  const { violations, limits = [] } = trial(document, { parameters, interventions }, 'nothing', {
    checks: true,
  }).summary
  return [...violations.map(() => 'violated'), ...limits.map(({ limit }) => limit)]
}

test('a fault off the route does not excuse a missing packet', () => {
  const noRoutes = { freezeMs: 0.001 }
  expect(
    verdicts(
      withArgs(storeAndForward, 'GA', noRoutes),
      { action: 'crash', target: 'D1' },
      { messagesPerCall: 1 },
    ),
  ).toEqual(['violated'])
  for (const fault of [
    { action: 'cut', target: 'G2-G3' },
    { action: 'lose', target: 'G1.router/broadcast1/*@G2-G3' },
  ])
    expect(verdicts(withArgs(reversePath, 'G8', noRoutes), fault)).toEqual(['violated'])
})

test('a loss is explained by what happened on the route', () => {
  const single = (fault) => verdicts(storeAndForward, fault, { messagesPerCall: 1 })
  expect(single({ action: 'lose', target: 'A.sender/data1/DATA.2' })).toEqual(['packet-lost'])
  expect(single({ action: 'crash', target: 'G1' })).toEqual(['route-failed'])
  expect(verdicts(reversePath, { action: 'cut', target: 'G6-G8' })).toEqual(['route-failed'])
})

test('a network number that does not fit the header is refused', () => {
  expect(() => trial(withArgs(reversePath, 'G2', { network: 300 }))).toThrow('0 to 255')
  expect(() => trial(withArgs(storeAndForward, 'A', { toNetwork: 258 }))).toThrow('1 to 255')
})

test('the explanation of a loss calls a line by its ends', () => {
  const interventions = [{ time: 2.1e9, amount: 0, action: 'cut', target: 'line-2' }]
  const inputs = { parameters: { messagesPerCall: 1 }, interventions }
  const { limits } = trial(storeAndForward, inputs, 'nothing', { checks: true }).summary
  expect(JSON.stringify(limits)).toContain('the line between G1 and G2 was cut')
})
