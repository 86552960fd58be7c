import { process } from '../../../../scenario/document/authoring/machine-parts.ts'
import { is, isNot, metric, parameter } from '../../../../scenario/document/authoring/shorthand.ts'
import { type Condition, scenarioDocument } from '../../../../scenario/document/document.ts'
import { host } from '../shared.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'

const GATEWAYS = [1, 2, 3, 4, 5, 6, 7, 8]
const LINE = { preset: 'wan', options: { kbps: parameter('lineKbps'), delayMs: 1 } }
const FREEZE_MS = 3000

const lines = (names: readonly string[], ...absentFrom: readonly string[]) =>
  names.map((name) => ({
    ...LINE,
    name,
    attach: name.split('-').map((end) => ({ host: end })),
    when: absentFrom.map((value): Condition => isNot('topology', value)),
  }))

export const reversePath = scenarioDocument({
  id: 'reverse-path',
  revision: 2,
  title: 'Reverse path forwarding',
  subtitle: 'Broadcast beyond one network',
  section: 'Process groups',
  minutes: 4,
  pair: 'algorithm',
  asks: 'How does a broadcast cross many gateways without loops, duplicates or memory?',
  from: 'Dalal and Metcalfe, Reverse Path Forwarding of Broadcast Packets (1978).',
  switches: parameters,
  effects,
  network: { ...LINE, metres: 100 },
  networks: [
    ...lines(['G1-G3', 'G2-G4', 'G3-G5', 'G4-G6', 'G5-G7', 'G6-G8']),
    ...lines(['G7-G8'], 'tree'),
    ...lines(['G2-G3', 'G4-G5', 'G6-G7', 'G2-G5'], 'tree', 'ring'),
    ...lines(['G3-G4', 'G4-G7', 'G5-G6'], 'tree', 'ring', 'mesh'),
  ],
  hosts: GATEWAYS.map((n) => ({
    ...host(`G${n}`, 'gateway', n <= 2 ? 'cable' : 'none'),
    label: n === 1 ? 'source' : 'gateway',
  })),
  processes: GATEWAYS.map((n) =>
    process(`G${n}.router`, 'broadcast-gateway', {
      restarts: true,
      args: {
        network: n,
        algorithm: parameter('algorithm'),
        hopLimit: parameter('algorithm', { flood: 5, separate: 15, basic: 15, extended: 15 }),
        freezeMs: parameter('updates', { on: 0, one: n === 4 ? FREEZE_MS : 0, frozen: FREEZE_MS }),
        broadcasts: n === 1 ? parameter('broadcasts') : 0,
        costlyInterface: n === 2 ? parameter('costs', { symmetric: 0, asymmetric: 1 }) : 0,
      },
    }),
  ),
  until: { timeMs: { sum: [6900, { product: [1000, parameter('broadcasts')] }] } },
  checks: ['once-each', 'broadcasts-arrive'],
  promisedWhen: {
    'once-each': [isNot('algorithm', 'flood')],
    'broadcasts-arrive': [is('updates', 'on')],
  },
  tolerates: [{ fault: 'delay' }],
  metrics: [
    metric('transmissions', 'Copies sent', ''),
    metric('packetsDiscarded', 'Copies discarded', ''),
    metric('deliveryErrors', 'Gateways missed or served twice', ''),
    metric('broadcastMs', 'Time to reach all gateways', 'ms'),
    metric('duplicatesReceived', 'Copies after a gateway’s first', ''),
  ],
  figures: [
    { value: 17, when: { algorithm: 'basic' }, source: '2E − (N − 1) for 12 lines and 8 gateways' },
    { value: 7, when: { algorithm: 'extended' }, source: 'N − 1: the edges of a spanning tree' },
    {
      value: 16,
      when: { algorithm: 'separate' },
      source: 'The sum of the distances from the source',
    },
  ].map((figure) => ({
    ...figure,
    metric: 'transmissions',
    unit: '',
    tag: 'D',
    tolerancePercent: 0,
  })),
  ...lesson,
})
