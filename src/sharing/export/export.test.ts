import { expect, test } from 'vitest'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { trial } from '../../testing/runs/trial.ts'
import { fieldsComment } from './dissector.ts'
import { pcapng } from './pcapng.ts'
import { traceEvents } from './trace-events.ts'

test.each([
  ['lost-reply', 0x805c],
  ['message-exchange', 0x805c],
  ['ethernet-collision', 0x88b5],
])('pcapng of %s has one Ethernet packet per frame sent', (id, type) => {
  const { trace, setup, summary } = trial(libraryDocument(id))
  const blocks = [...pcapng(trace, setup)].map((block) => Buffer.from(block))
  for (const block of blocks)
    expect([block.length % 4, block.readUInt32LE(4), block.readUInt32LE(block.length - 4)]).toEqual(
      [0, block.length, block.length],
    )
  expect(blocks.slice(2).map((block) => block.readUInt16BE(40))).toEqual(
    new Array(summary.metrics.framesSent).fill(type),
  )
  expect(blocks.some((block) => block.includes('; lost at'))).toBe(id === 'lost-reply')
})

test('a capture gives each frame the time at which it was sent, in the unit that it declares', () => {
  const { trace, setup } = trial(libraryDocument('lost-reply'))
  const [, network, ...packets] = [...pcapng(trace, setup)].map((block) => Buffer.from(block))
  // The option if_tsresol has the code 9 and one byte, which is a negative power of ten.
  const digits = network[network.indexOf(Buffer.of(9, 0, 1, 0)) + 4]
  const timesMs = packets.map(
    (block) => (block.readUInt32LE(12) * 2 ** 32 + block.readUInt32LE(16)) * 10 ** (3 - digits),
  )
  // The request and its reply are sent again after a timeout of 100 ms.
  expect(timesMs.filter((ms) => ms > 100 && ms < 110)).toHaveLength(2)
  expect(timesMs.at(-1)).toBeLessThanOrEqual(trace.simulatedNs / 1e6)
})

test('a lost frame of another protocol keeps its destination and lists its fields', () => {
  const { trace, setup } = trial(libraryDocument('how-much-of-the-wire'), {
    interventions: [{ time: 0, action: 'lose', target: 'S1.sender/packet2/DATA.1' }],
  })
  const blocks = [...pcapng(trace, setup)].map((block) => Buffer.from(block))
  const lost = blocks.find((block) => block.includes('lost at R1'))
  const arrived = blocks.find((block) => block.includes('S1.sender/packet1/DATA.1'))
  expect(lost.subarray(28, 34)).toEqual(arrived.subarray(28, 34))
  expect(lost.toString()).toMatch(/fields: packet=DATA; sender=S1; receiver=R1; .*fault=lost at R1/)
})

test('a value cannot end its field in the comment that the dissector reads', () => {
  expect(
    fieldsComment([
      ['text', 'a; fault=5%\n'],
      ['code', ''],
    ]),
  ).toBe('fields: text=a%3B fault=5%25%0A')
})

test('trace events: slices of a thread do not overlap, and flows cross machines', () => {
  const { trace, setup } = trial(libraryDocument('lost-reply'))
  const events = JSON.parse([...traceEvents(trace, setup)].join('')).traceEvents
  const ends = new Map()
  for (const { tid, ts, dur } of events.filter(({ ph }) => ph === 'X')) {
    expect(ts + 1e-6).toBeGreaterThan(ends.get(tid) ?? 0)
    ends.set(tid, ts + dur)
  }
  const machine = (pid) =>
    events.find((each) => each.name === 'process_name' && each.pid === pid).args.name
  const flows = events
    .filter(({ ph }) => ph === 's' || ph === 'f')
    .map(({ ph, name, pid }) => `${name.split('.')[0]} ${ph} ${machine(pid)}`)
  expect(flows).toEqual(expect.arrayContaining(['SEND s A', 'SEND f S', 'REPLY s S', 'REPLY f A']))
})

test('trace events: each end of a flow has exactly one slice to bind to', () => {
  const { trace, setup } = trial(libraryDocument('store-and-forward'))
  const events = JSON.parse([...traceEvents(trace, setup)].join('')).traceEvents
  const places = (phases) =>
    events.filter(({ ph }) => phases.includes(ph)).map(({ tid, ts }) => `${tid} ${ts}`)
  const slices = new Map()
  for (const place of places('Xi')) slices.set(place, (slices.get(place) ?? 0) + 1)
  expect(new Set(places('sf').map((place) => slices.get(place)))).toEqual(new Set([1]))
})
