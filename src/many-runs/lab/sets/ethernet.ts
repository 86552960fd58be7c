/** Ethernet reference values: ranges, exact counts and loss rates. */
import { MIX_BANDS } from '../mix-bands.ts'
import type { SetRow } from '../set-row.ts'

const mixes: readonly SetRow[] = MIX_BANDS.map(([from, to], long) => ({
  id: `boggs-mix-${8 - long}-${long}`,
  figure: `Throughput including preamble and gap, ${8 - long} short to ${long} long`,
  scenario: 'ethernet-under-load',
  parameters: { frameBytes: 64, longFrames: long, runMs: 4000 },
  metric: 'throughputMbps',
  expected: { is: 'between', from, to, by: 0.1 },
  unit: 'Mb/s',
  source:
    'Boggs, Mogul and Kent 1988, Fig. 12: 64 and 1,536 bytes mixed, 24 hosts, the long net, estimated from the positions of its labels',
  tag: 'V, indirect',
  calibrated: true,
  seeds: 3,
  note: 'The turnaround of 200 µs was fitted to this figure.',
}))

const collision = { scenario: 'ethernet-collision', calibrated: false } as const
const WIDE =
  'Derived from preamble and frame, 576 bits, and 4.33 ns a metre: a round trip of 6.65 km'
const LAW = 'Derived from the rules of collision: a preamble is finished, then a jam of 32 bits'

const exact: readonly SetRow[] = [
  {
    ...collision,
    id: 'fragment-shortest',
    figure: 'Shortest fragment of a collision',
    parameters: {},
    metric: 'fragmentBitsMin',
    expected: { is: 'exactly', value: 96 },
    unit: 'bits',
    source: LAW,
    tag: 'D',
  },
  {
    ...collision,
    id: 'fragment-longest',
    figure: 'Longest fragment on 2.5 km: a round trip of 217 bits and the jam',
    parameters: {},
    metric: 'fragmentBitsMax',
    expected: { is: 'exactly', value: 249 },
    unit: 'bits',
    source: LAW,
    tag: 'D',
  },
  {
    ...collision,
    id: 'late-collisions-legal',
    figure: 'Late collisions on a legal cable',
    parameters: { stations: 6, start: 'random', frames: 50 },
    metric: 'lateCollisions',
    expected: { is: 'exactly', value: 0 },
    unit: '',
    source: 'Derived: on 2.5 km every collision is detected within 512 bits',
    tag: 'D',
    seeds: 5,
  },
  {
    ...collision,
    id: 'silent-losses-below',
    figure: 'Undetected losses of 64-byte frames on 6.65 km',
    parameters: { cableMetres: 6650 },
    metric: 'silentLosses',
    expected: { is: 'exactly', value: 0 },
    unit: '',
    source: WIDE,
    tag: 'D',
  },
  {
    ...collision,
    id: 'silent-losses-above',
    figure: 'Undetected losses of 64-byte frames on 6.7 km',
    parameters: { cableMetres: 6700 },
    metric: 'silentLosses',
    expected: { is: 'more-than', value: 0 },
    unit: '',
    source: WIDE,
    tag: 'D',
  },
]

const shares: readonly SetRow[] = [
  [6500, 0],
  [7000, 0.08],
  [10_000, 6.1],
].map(([metres = 0, value = 0]) => ({
  ...collision,
  id: `silent-losses-${metres}`,
  figure: `Undetected losses of 64-byte frames on ${metres / 1000} km`,
  parameters: { cableMetres: metres, start: 'random', stations: 6, frames: 100 },
  metric: 'silentLosses',
  per: 'framesSent',
  times: 1000,
  expected: { is: 'close', value, by: 2 },
  unit: 'of 1,000',
  source: 'Our own trial simulation',
  tag: 'S',
  seeds: 5,
  note: 'The trial used a different load.',
}))

export const ETHERNET: readonly SetRow[] = [...mixes, ...exact, ...shares]
