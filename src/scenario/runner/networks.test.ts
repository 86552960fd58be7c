import { describe, expect, test } from 'vitest'
import { Faults } from '../../simulation/checks/faults.ts'
import {
  Interfaces,
  Listen,
  ReceiveFrame,
  RelayFrame,
  SendFrame,
} from '../../simulation/kernel/network/frame-calls.ts'
import { Delay, Note } from '../../simulation/kernel/process/system-calls.ts'
import { Kind, SendResult } from '../../simulation/trace/kinds.ts'
import type { Intervention } from '../../simulation/trace/run-inputs.ts'
import { runPrograms } from '../../testing/runs/programs.ts'
import { exchange, records, room, type Trial, trial } from '../../testing/runs/trial.ts'
import { loadDocument } from '../document/loading/load.ts'

const attach = (...hosts: string[]) => hosts.map((host) => ({ host }))
const times = ({ trace }: Trial, kind: number, name?: RegExp) =>
  records(trace, kind, name).map((i) => trace.time(i))
const results = ({ trace }: Trial) => records(trace, Kind.sendClose).map((i) => trace.a(i))
const frame = { protocol: 'test', type: 'PING', payload: 'hello', bytes: 694 }

const twoSites = (line = {}, server = {}) => ({
  ...exchange(1, {
    network: { preset: 'eth10' },
    checks: ['no-intact-overlap', 'goodput-within-rate'],
    hosts: [
      { name: 'A', metre: 0 },
      { name: 'G', metre: 50 },
      { name: 'H', metre: 0, network: 'east' },
      { name: 'S', metre: 900, network: 'east', ...server },
    ],
  }),
  networks: [
    { name: 'east', preset: 'eth10', metres: 1000 },
    { name: 'line', preset: 'wan', options: { delayMs: 20 }, attach: attach('G', 'H'), ...line },
  ],
})

function* bridge() {
  yield* Listen({ promiscuous: true })
  for (;;) {
    const received = (yield* ReceiveFrame())!
    for (const { number } of yield* Interfaces())
      if (number !== received.interface) yield* RelayFrame(number, received)
  }
}
const bridged = (...interventions: Intervention[]) =>
  runPrograms(twoSites(), { 'G.bridge': bridge, 'H.bridge': bridge }, { interventions })

describe('two sites', () => {
  test('a V exchange crosses the line only if gateways relay it', () => {
    expect(results(runPrograms(twoSites(), {}))).toEqual([SendResult.noAnswer])
    const run = bridged()
    expect(results(run)).toEqual([SendResult.replied])
    expect(times(run, Kind.packetOut)).toHaveLength(6)
    expect(run.setup.networks!.map(({ name, kind }) => `${name} ${kind}`)).toEqual([
      'cable bus',
      'east bus',
      'line line',
    ])
  })
  test('a file with networks and their faults loads', () => {
    const interventions = [
      { time: 0, action: 'cut', target: 'line', amount: 0 },
      { time: 0, action: 'lose', target: '*@east' },
    ]
    expect(
      loadDocument(JSON.stringify({ ...twoSites(), interventions }), { hosts: 8 }),
    ).toMatchObject({
      ok: true,
    })
  })
  test('faults name their network', () => {
    const cut = { time: 0, action: 'cut', target: 'line', amount: 0 }
    expect(results(bridged(cut))).toEqual([SendResult.noAnswer])
    expect(results(bridged(cut, { time: 2e8, action: 'heal', target: 'line' }))).toEqual([
      SendResult.replied,
    ])
    expect(
      times(bridged({ time: 0, action: 'lose', target: '*@east' }), Kind.lost, /SEND-via-H/),
    ).toHaveLength(1)
    expect(() => bridged({ ...cut, target: 'west' })).toThrow('no network “west”')
  })
  test.each([
    ['line', 0, true],
    ['east', 25, true],
    ['east', 950, false],
    ['cable', 400, false],
  ])('a cut of %s at %i m partitions A from S: %s', (target, amount, expected) => {
    let faults: Faults
    const { trace } = trial(
      twoSites(),
      { interventions: [{ time: 0, action: 'cut', target, amount }] },
      'everything',
      {
        observer: (context) => {
          faults = new Faults(context)
        },
      },
    )
    expect(faults!.arePartitioned(trace.find('A'), trace.find('S'))).toBe(expected)
  })
  test('a frame check names the network on which it fails', () => {
    const hosts = [
      {
        name: 'L',
        count: 3,
        network: 'long',
        metre: 0,
        spacing: 20_000,
        traffic: { arrivals: 'endless', frameBytes: 64, frames: 1, to: 'all' },
      } as const,
    ]
    const { summary } = trial({
      ...room({ hosts, processes: [], checks: ['every-collision-seen'] }),
      networks: [{ name: 'long', preset: 'eth10', metres: 40_000 }],
    })
    expect(summary.violations[0]?.says).toMatch(/^On long: /)
  })
  test('the request is received once, whenever a gateway reboots', () => {
    for (let time = 0; time < 7e7; time += 3e6) {
      const run = bridged({ time, action: 'reboot', target: 'H' })
      expect([results(run), times(run, Kind.received).length]).toEqual([[SendResult.replied], 1])
    }
  })
  test('a line is full duplex, and interfaces send independently', () => {
    function* peer() {
      yield* Listen({ protocols: ['test'] })
      for (const on of [2, 1]) yield* SendFrame(on, frame)
      yield* Note(String((yield* ReceiveFrame())!.payload))
    }
    const run = runPrograms({ ...twoSites(), processes: [] }, { 'G.peer': peer, 'H.peer': peer })
    // 700 bytes at 56 kb/s, plus 20 ms.
    expect(times(run, Kind.accepted, /packet1/)).toEqual(
      times(run, Kind.transmitOpen, /packet1/).map((time) => time + 120e6),
    )
    expect(run.notes).toEqual(['hello', 'hello'])
  })
  test('the frame calls report their limits', () => {
    const { notes } = runPrograms(
      { ...twoSites(), processes: [] },
      {
        *'G.main'() {
          for (const change of [{ bytes: 2000 }, { wait: true }, {}, {}])
            yield* Note(yield* SendFrame(2, { ...frame, queueMax: 1, ...change }))
          yield* Listen({})
          yield* Note(String(yield* ReceiveFrame(1e6)))
          yield* SendFrame(3, frame)
        },
      },
    )
    expect(notes).toEqual([
      'too long',
      'queued',
      'queued',
      'queue full',
      'null',
      'G has no interface 3.',
    ])
  })
  test.each([
    [{ attach: attach('G', 'H', 'A') }, {}, 'line', 'exactly two hosts, not 3'],
    [{ attach: attach('G', 'G') }, {}, 'attach[1]', 'already on this network'],
    [{ attach: attach('G', 'X') }, {}, 'attach[1]', 'no host'],
    [{ name: 'A' }, {}, 'networks[1]', 'already in use'],
    [{ preset: 'fddi', options: { synchronousMs: 4 } }, {}, 'line', 'ttrtMs'],
    [{ preset: 'ring12', attach: [] }, {}, 'line', 'at least two'],
    [{ preset: 'eth10', options: { hardwareMicros: -5 } }, {}, 'line', 'hardwareMicros'],
    [{ preset: 'eth10', options: { hardwareMicros: 'low' } }, {}, 'line', 'hardwareMicros'],
    [{}, { network: 'west' }, 'S', 'no network'],
    [{}, { network: 'none' }, 'S', 'not attached'],
    [{}, { metre: 1001 }, 'S', 'beyond the end'],
  ])('an impossible topology is rejected: %j %j', (line, server, place, text) => {
    expect(() => trial(twoSites(line, server))).toThrow(
      expect.objectContaining({
        place: expect.stringContaining(place),
        message: expect.stringContaining(text),
      }),
    )
  })
})

describe('token rings', () => {
  const saturated = (preset: string, metres: number, options = {}) =>
    room({
      network: { preset, metres, options },
      hosts: [
        { name: 'A', metre: 0 },
        {
          name: 'L',
          count: 4,
          metre: 10,
          spacing: 10,
          traffic: { arrivals: 'endless', frameBytes: 500 },
        },
      ],
      processes: [],
      timeMs: 100,
    })

  test.each(['fddi', 'ring12'])('V runs over %s, and resumes after a cut is healed', (preset) => {
    const interventions = [
      { time: 2e6, action: 'cut', target: 'cable', amount: 5 },
      { time: 15e7, action: 'heal', target: 'cable' },
    ]
    const run = runPrograms(exchange(3, { network: { preset } }), {}, { interventions })
    expect(results(run)).toEqual(Array(3).fill(SendResult.replied))
    expect(times(run, Kind.transmitOpen).filter((time) => time > 2e6 && time < 15e7)).toEqual([])
    expect(run.summary.events).toBeLessThan(400)
  })
  test('stations take turns, one frame each, and a crashed one is bypassed', () => {
    const { trace } = runPrograms(
      saturated('ring12', 100),
      {},
      { interventions: [{ time: 5e5, action: 'crash', target: 'L2' }] },
    )
    const senders = records(trace, Kind.transmitOpen).map((i) => trace.nameOf(trace.b(i)))
    expect(senders.slice(0, 8).join(' ')).toBe('L1 L2 L3 L4 L1 L3 L4 L1')
  })
  test('saturated FDDI has the efficiency n(T − D) / (nT + D)', () => {
    const run = runPrograms(saturated('fddi', 100_000, { ttrtMs: 2 }), {})
    const [T, D] = [2e6, run.setup.networks![0]!.latencyNs!]
    const busy = (times(run, Kind.transmitClose).length * 508 * 80) / 1e8
    expect(Math.abs(busy - (4 * (T - D)) / (4 * T + D))).toBeLessThan(0.015)
    const rotations = records(run.trace, Kind.tokenCaptured).map((i) => run.trace.b(i) * 1000)
    expect(Math.max(...rotations)).toBeLessThanOrEqual(2 * T)
  })
  test.each([true, false])(
    'under load only synchronous frames leave within 2 TTRT: %s',
    (synchronous) => {
      const run = runPrograms(saturated('fddi', 100, { ttrtMs: 2, synchronousMs: 0.1 }), {
        *'A.voice'() {
          for (let i = 0; i < 8; i++) {
            yield* Delay(i * 3e5)
            yield* SendFrame(1, { ...frame, synchronous, wait: true })
          }
        },
      })
      const queued = times(run, Kind.frameQueued, /voice/)
      const waits = times(run, Kind.transmitOpen, /voice/).map((time, i) => time - queued[i]!)
      expect(waits).toHaveLength(8)
      expect(Math.max(...waits) <= 4e6).toBe(synchronous)
    },
  )
})
