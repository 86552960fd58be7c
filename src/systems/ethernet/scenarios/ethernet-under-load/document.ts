import {
  bound,
  metric,
  parameter,
  referenceValue,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { type Figure, scenarioDocument } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { stage } from './stage.ts'

/** For none to eight long frames in eight: the lower end of the band of half a megabit in which the curve's label stands. */
const BANDS = [8, 8.5, 9, 9, 9, 9, 9.5, 9.5, 9.5]
const boggs: readonly Figure[] = BANDS.map((value, longFrames) =>
  referenceValue('throughputMbps', value, 'Mb/s', {
    to: value + 0.5,
    source: 'Boggs, Mogul and Kent 1988, Fig. 12: 64 and 1,536 bytes mixed, 24 hosts, long net',
    tag: 'V, indirect',
    calibrated: true,
    when: { frameBytes: 64, longFrames, runMs: 4000 },
    tolerancePercent: 1,
    note: 'The band in which the curve’s label stands: nobody printed the numbers. The turnaround of 200 µs was fitted to this figure.',
  }),
)

/** Table I: packet in bits, stations, efficiency; P of 48 bits is shorter than any frame here and has a test of its own. */
const TABLE: readonly (readonly [bits: number, q: number, efficiency: number])[] = [
  [4096, 2, 0.9884],
  [4096, 5, 0.9834],
  [4096, 64, 0.9805],
  [1024, 2, 0.9552],
  [1024, 10, 0.931],
  [1024, 64, 0.9263],
  [512, 2, 0.9143],
  [512, 5, 0.881],
  [512, 10, 0.8709],
  [512, 64, 0.8627],
]
const metcalfe: readonly Figure[] = TABLE.map(([bits, stations, value]) =>
  referenceValue('efficiency', value, '', {
    category: 'analytic',
    source: 'Metcalfe and Boggs 1976, Table I, computed from its formula: access by an oracle',
    tag: 'F',
    when: {
      network: 'paper-1976',
      access: 'oracle',
      taps: 'together',
      turnaroundMicros: 0,
      frameBytes: bits / 8,
      stations,
      // 30,000 packets, or what a cable can carry in the longest run.
      runMs: Math.min(100_000, Math.round((30_000 * bits) / 3000 / 10 / value) * 10),
    },
    tolerancePercent: Math.floor((0.003 / value) * 100_000) / 1000,
  }),
)

const DEFERRED = [5, 10, 20, 30] as const
const deferred: readonly Figure[] = DEFERRED.map((percent) =>
  referenceValue('framesDeferredPercent', percent, '%', {
    source:
      'Derived: Poisson arrivals find the cable busy with a probability equal to its utilization',
    tag: 'D',
    when: {
      arrivals: 'poisson',
      offeredLoadPercent: percent,
      frameBytes: 512,
      stations: 20,
      runMs: 60_000,
    },
    tolerancePercent: 100 / percent,
  }),
)

const PAYLOAD = { arrivals: 'poisson', frameBytes: 512, stations: 20, runMs: 60_000 } as const
/** Eighths as percent. */
const EIGHTHS = Object.fromEntries(Array.from({ length: 9 }, (_, i) => [String(i), i * 12.5]))

export const ethernetUnderLoad = scenarioDocument({
  id: 'ethernet-under-load',
  revision: 4,
  title: 'Ethernet under load',
  subtitle: 'Does it collapse?',
  section: 'Communication',
  minutes: 5,
  asks: 'How much does a saturated Ethernet carry, and is it shared fairly?',
  from: 'S1, its references: Ethernet 1976. S2 Introduction ¶4: a fast local network.',
  switches: parameters,
  effects,
  network: {
    preset: parameter('network'),
    metres: parameter('cableMetres'),
    options: { access: parameter('access') },
  },
  hosts: [
    {
      name: 'S',
      count: parameter('stations'),
      role: 'station',
      processor: 'none',
      metre: 0,
      placement: parameter('taps'),
      traffic: {
        ...bound('arrivals', 'frameBytes'),
        longPercent: parameter('longFrames', EIGHTHS),
        longBytes: 1536,
        turnaroundMicros: parameter('turnaroundMicros'),
        offeredPercent: parameter('offeredLoadPercent'),
      },
    },
  ],
  processes: [],
  until: { timeMs: parameter('runMs') },
  checks: ['no-intact-overlap', 'attempts-within-limit', 'goodput-within-rate', 'channel-progress'],
  metrics: [
    metric('goodputMbps', 'Goodput', 'Mb/s'),
    metric('throughputMbps', 'Throughput, including preamble and gap', 'Mb/s'),
    metric('wireBusyPercent', 'Share of time that the cable is busy', '%'),
    metric('efficiency', 'Efficiency: share of time in delivered frames'),
    metric('captureRatio', 'Capture probability after 2 collisions', ''),
    metric('captureAfterThreeRatio', 'Capture probability after 3 collisions', ''),
    metric('luckiestToUnluckiestRatio', 'Ratio of largest to smallest share'),
    metric('delayMs', 'Mean frame delay', 'ms'),
    metric('delayP95Ms', '95th-percentile frame delay', 'ms'),
    metric('framesAbandoned', 'Frames dropped after 16 attempts'),
    metric('framesRefused', 'Frames dropped at a full queue'),
    metric('framesDeferredPercent', 'Frames deferred', '%'),
    metric('attemptsMax', 'Most attempts for one frame'),
    metric('lateCollisions', 'Late collisions'),
    metric('silentLosses', 'Undetected collisions'),
  ],
  figures: [
    referenceValue('goodputMbps', 9.575, 'Mb/s', {
      source: 'INET’s simulator: nine stations, endless 1,518-byte frames',
      tag: 'S',
      when: { stations: 9, turnaroundMicros: 0, runMs: 10_000 },
      tolerancePercent: 0.65,
      note: 'Output of another simulator, not a measurement: 9.56 to 9.59 over ten seeds, and half a percent of them.',
    }),
    referenceValue('captureRatio', 0.625, '', {
      source:
        'Capture, derived from the rules of backoff: the winner draws of 2 waits, the loser of 4, so ½ · ¾ + ½ · ½',
      tag: 'D',
      when: { stations: 2, turnaroundMicros: 0, runMs: 100_000 },
      tolerancePercent: 3.2,
    }),
    referenceValue('captureAfterThreeRatio', 0.8125, '', {
      source:
        'Capture, derived from the rules of backoff: the winner draws of 2 waits, the loser of 8, so ½ · ⅞ + ½ · ¾',
      tag: 'D',
      when: { stations: 2, turnaroundMicros: 0, runMs: 100_000 },
      tolerancePercent: 2.46,
    }),
    ...boggs,
    ...metcalfe,
    ...deferred,
    referenceValue('delayMs', 0.4403, 'ms', {
      source: 'Derived: M/D/1 at a tenth of the load, 512-byte frames with preamble and gap',
      tag: 'D',
      when: { ...PAYLOAD, offeredLoadPercent: 10 },
      tolerancePercent: 2,
    }),
    referenceValue('wireBusyPercent', 98, '%', {
      source: 'Shoch and Hupp 1980: use of the experimental Ethernet under artificial load',
      category: 'illustration',
      tag: 'V',
      headline: true,
      when: { network: 'eth3', frameBytes: 512, turnaroundMicros: 0, runMs: 2000 },
      tolerancePercent: 3,
      note: 'About 98 %; which frames and how many stations made up this load is not known to us.',
    }),
  ],
  sweeps: [
    {
      id: 'stations',
      title: 'A saturated 10 Mb/s Ethernet',
      x: { switch: 'stations', values: [4, 8, 16, 32, 64] },
      lines: [
        {
          switch: 'frameBytes',
          values: [1518, 256, 64],
          names: ['1,518-byte frames', '256-byte frames', '64-byte frames'],
        },
      ],
      set: { runMs: 100 },
      metrics: ['goodputMbps'],
      seeds: 1,
    },
  ],
  view: { wireTab: true, stage },
  ...lesson,
})
