import { expect, test } from 'vitest'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import { figureOf } from '../../../../testing/pictures/lesson-run.ts'
import { failingExtremes } from '../../../../testing/runs/extremes.ts'
import { records, room, trial } from '../../../../testing/runs/trial.ts'
import { SnoopingCaches } from '../../model/caches.ts'
import { computerRoom } from './document.ts'

const replay = (accesses) =>
  trial(
    room({
      hosts: [{ name: 'M', metre: 1 }],
      processes: [
        { name: 'work', host: 'M', program: 'cache-workload', args: { processors: 3, accesses } },
      ],
    }),
  ).trace

test('a list of accesses gives the MSI transactions', () => {
  const trace = replay(
    [
      [1, 'read'],
      [3, 'read'],
      [3, 'write'],
      [1, 'read'],
      [1, 'read'],
      [2, 'write'],
    ].map(([cpu, op]) => ({ cpu, op, address: 4, value: 7 })),
  )
  expect(records(trace, Kind.busTransaction).map((i) => trace.string(trace.b(i)))).toEqual([
    'BusRd',
    'BusRd',
    'BusUpgr',
    'BusRd',
    'Flush',
    'BusRdX',
  ])
  expect(records(trace, Kind.cpuLoaded).map((i) => trace.b(i))).toEqual([0, 0, 7, 7])
})

test('addresses have 32 bits without a sign', () => {
  const address = 0xa1663dc4
  const trace = replay([
    { cpu: 1, op: 'write', address, value: 7 },
    { cpu: 2, op: 'read', address },
    { cpu: 2, op: 'read', address: address - 2 ** 31 },
  ])
  expect(records(trace, Kind.cpuLoaded).map((i) => [trace.a(i) >>> 0, trace.b(i)])).toEqual([
    [address, 7],
    [address - 2 ** 31, 0],
  ])
  for (const address of [-1, 2 ** 32, 0.5, '4'])
    expect(() => replay([{ cpu: 1, op: 'read', address }])).toThrow(/Access 1 needs/)
})

test('a malformed access is refused by its position', () =>
  expect(() => replay([{ cpu: 4, op: 'read', address: 0 }])).toThrow(/Access 1 needs/))

test.each([
  [1, 1],
  [2, 0],
])('with %d networks, a cut fails %d calls', (networks, failed) => {
  const { trace } = trial(computerRoom, {
    parameters: { machines: 2, networks },
    interventions: [{ time: 24e6, action: 'cut', target: 'cable', amount: 4 }],
  })
  expect(records(trace, Kind.pingFailed)).toHaveLength(failed)
})

test('a call over 1,000 km is no faster than its signal', () => {
  expect(
    trial(computerRoom, { parameters: { distanceMetres: 1e6 } }).summary.metrics.rpcMs,
  ).toBeCloseTo(1.4 + 8.66, 1)
})

test('every parameter works at its extremes', () =>
  expect(failingExtremes(computerRoom)).toEqual([expect.stringMatching(/^coherence=off/)]))

test('each arrow of the state diagram does what the caches do', async () => {
  const { edges } = (await figureOf(trial(computerRoom), 'states'))()
  const entering = { Invalid: [], Shared: ['read'], Modified: ['write'] }
  // What CPU 2 must do for cache 1 to see each transaction.
  const causing = { BusRd: 'read', BusRdX: 'write' }
  expect(edges).toHaveLength(6)
  for (const { from, to, label } of edges) {
    const caches = new SnoopingCaches(16)
    for (const op of entering[from]) caches.access({ cpu: 1, op, address: 0 })
    const [event, action] = label.split(' / ')
    const other = causing[event.split(' or ')[0]]
    const { bus, changes } = caches.access({ cpu: other ? 2 : 1, op: other ?? event, address: 0 })
    expect(changes, label).toContainEqual([1, to[0]])
    expect(bus[other ? 1 : 0], label).toBe(action)
  }
})
