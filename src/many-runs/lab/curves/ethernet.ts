/** Curves of the papers on the Ethernet. */
import { type CurveOf, curveOf } from '../curve.ts'
import { MIX_BANDS } from '../mix-bands.ts'

const scenario = 'ethernet-under-load'
const SLOT_MICROS = 16
const MBPS = 3
const QS = [2, 4, 5, 10, 32, 64]
const PACKET_BITS = [4096, 1024, 512]

/** E = (P/C) / (P/C + W·T), with A = (1 − 1/Q)^(Q − 1) and W = (1 − A)/A. */
export function metcalfeBoggs(packetBits: number, stations: number): number {
  let acquires = 1
  for (let i = 1; i < stations; i++) acquires *= 1 - 1 / stations
  const packet = packetBits / MBPS
  return packet / (packet + ((1 - acquires) / acquires) * SLOT_MICROS)
}

/** A few thousand packets are precise enough for a plot. */
const tableRun = (bits: number, stations: number) => ({
  scenario,
  parameters: {
    network: 'paper-1976',
    access: 'oracle',
    taps: 'together',
    turnaroundMicros: 0,
    frameBytes: bits / 8,
    stations,
    runMs: 2000,
  },
})

const table: CurveOf = curveOf(
  PACKET_BITS.map((bits) => ({
    name: `packets of ${bits} bits`,
    metric: 'efficiency',
    xs: QS,
    run: (stations) => tableRun(bits, stations),
    seeds: 3,
  })),
  {
    id: 'metcalfe-boggs',
    title: 'Ethernet efficiency versus number of stations',
    category: 'analytic',
    about:
      'Q saturated stations each transmit with probability 1/Q, an idealization of exponential backoff.',
    x: { label: 'Stations, Q', unit: '', doubling: true },
    y: { label: 'Efficiency', unit: '' },
    published: PACKET_BITS.map((bits) => ({
      name: `formula, ${bits} bits`,
      source: 'Metcalfe and Boggs 1976',
      tag: 'F',
      kind: 'formula',
      points: QS.map((x) => ({ x, y: metcalfeBoggs(bits, x) })),
    })),
  },
)

const SIZES = [64, 128, 256, 512, 1024, 1518]
const goodput: CurveOf = curveOf(
  [24, 9].map((stations) => ({
    name: `${stations} stations`,
    metric: 'goodputMbps',
    xs: SIZES,
    run: (frameBytes) => ({
      scenario,
      parameters: { stations, frameBytes, turnaroundMicros: 0, runMs: 1000 },
    }),
    seeds: 3,
  })),
  {
    id: 'goodput-by-frame',
    title: 'Ethernet goodput versus frame size',
    category: 'test',
    about:
      'Under saturation, short frames lose more to preambles, gaps and collisions, but goodput does not collapse.',
    x: { label: 'Frame size', unit: 'bytes', doubling: true },
    y: { label: 'Goodput', unit: 'Mb/s' },
    published: [
      {
        name: 'INET’s simulator, 9 stations',
        source: 'INET, saturated with 1,518-byte frames',
        tag: 'S',
        kind: 'readings',
        points: [{ x: 1518, y: 9.575 }],
      },
    ],
  },
)

const LONG = [0, 1, 2, 3, 4, 5, 6, 7, 8]
const mixes: CurveOf = curveOf(
  [
    {
      name: '24 stations, turnaround 200 µs',
      metric: 'throughputMbps',
      xs: LONG,
      run: (longFrames) => ({
        scenario,
        parameters: { frameBytes: 64, longFrames, runMs: 1000 },
      }),
      seeds: 3,
    },
  ],
  {
    id: 'boggs-mixes',
    title: 'Ethernet throughput with mixed frame sizes',
    category: 'calibration',
    about:
      'Frames of 64 and 1,536 bytes, including preambles and gaps. The host’s turnaround time was fitted to this figure.',
    x: { label: 'Long frames out of eight', unit: '' },
    y: { label: 'Throughput', unit: 'Mb/s' },
    published: [
      ['upper', 1],
      ['lower', 0],
    ].map(([name, end]) => ({
      name: `${name} bound`,
      source: 'Boggs, Mogul and Kent 1988, Fig. 12, estimated from the positions of its labels',
      tag: 'V, indirect',
      kind: 'readings',
      points: MIX_BANDS.map((band, x) => ({ x, y: band[end as 0 | 1] })),
    })),
  },
)

export const ETHERNET_CURVES: readonly CurveOf[] = [table, goodput, mixes]
