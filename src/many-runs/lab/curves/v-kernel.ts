/** Curves of V’s papers. */
import { type CurveOf, curveOf } from '../curve.ts'
import { CLOCKS, FORMULAS, penalty, penaltyRun, TABLE } from '../sets/v-penalty.ts'

const PAPER = 'Cheriton and Zwaenepoel 1983'
const SUN = { '8': 'SUN, 8 MHz', '10': 'SUN, 10 MHz' } as const

const penalties: CurveOf = curveOf(
  CLOCKS.map((clock) => ({
    name: SUN[clock],
    metric: 'penaltyMs',
    xs: TABLE.map(([bytes]) => bytes),
    run: (bytes) => penaltyRun(clock, bytes),
  })),
  {
    id: 'network-penalty',
    title: 'Network penalty versus datagram size',
    category: 'calibration',
    about: 'The time to copy a datagram into the interface, transmit it and copy it out.',
    x: { label: 'Datagram size', unit: 'bytes' },
    y: { label: 'Network penalty', unit: 'ms' },
    published: [
      ...CLOCKS.map((clock) => ({
        name: `P(n) = ${FORMULAS[clock].slope}n + ${FORMULAS[clock].fixed}, ${SUN[clock]}`,
        source: `${PAPER}, section 4`,
        tag: 'F †',
        kind: 'formula' as const,
        points: [64, 1024].map((x) => ({ x, y: penalty(clock, x) })),
      })),
      {
        name: 'measurements at 8 and 10 MHz',
        source: `${PAPER}, Table 4-1`,
        tag: 'F',
        kind: 'readings',
        points: TABLE.flatMap(([x, at8, at10]) => [
          { x, y: at8 },
          { x, y: at10 },
        ]),
      },
    ],
  },
)

const CLIENTS = [1, 2, 3, 4, 5, 6, 7, 8]
const throughput: CurveOf = curveOf(
  (['10', '8'] as const).map((clock) => ({
    name: SUN[clock],
    metric: 'exchangesPerSecond',
    xs: CLIENTS,
    run: (clients) => ({
      scenario: 'message-exchange',
      parameters: { clock, clients, exchanges: 100 },
    }),
  })),
  {
    id: 'server-throughput',
    title: 'Server throughput versus number of clients',
    category: 'calibration',
    about: 'Two clients saturate the server’s processor.',
    x: { label: 'Clients', unit: '' },
    y: { label: 'Throughput', unit: 'exchanges/s' },
    published: [
      {
        name: 'highest rate, 10 MHz',
        source: `${PAPER}, section 5.4`,
        tag: 'F †',
        kind: 'formula',
        points: [1, 8].map((x) => ({ x, y: 558 })),
      },
    ],
  },
)

const UNITS = [1, 2, 4, 8, 16, 32, 64]
const loads: CurveOf = curveOf(
  [
    {
      name: 'SUN, 10 MHz',
      metric: 'loadMs',
      xs: UNITS,
      run: (unitKB) => ({ scenario: 'program-load', parameters: { unitKB } }),
    },
  ],
  {
    id: 'program-load',
    title: 'Load time of a 64 KB program versus transfer unit',
    category: 'prediction',
    about: 'Each unit is acknowledged once, so larger units load faster.',
    x: { label: 'Transfer unit', unit: 'KB', doubling: true },
    y: { label: 'Load time', unit: 'ms' },
    published: [
      {
        name: 'measurements',
        source: `${PAPER}, Table 6-3`,
        tag: 'F',
        kind: 'readings',
        points: [
          { x: 1, y: 518.3 },
          { x: 4, y: 368.4 },
          { x: 16, y: 344.6 },
          { x: 64, y: 335.4 },
        ],
      },
    ],
  },
)

export const V_CURVES: readonly CurveOf[] = [loads, throughput, penalties]
