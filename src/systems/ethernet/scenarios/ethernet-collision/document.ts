import {
  atMost,
  bound,
  is,
  metric,
  parameter,
  referenceValue,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { scenarioDocument } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { byHand } from './sandbox.ts'
import { stage } from './stage.ts'

export const ethernetCollision = scenarioDocument({
  id: 'ethernet-collision',
  revision: 3,
  title: 'CSMA/CD: collisions and backoff',
  subtitle: 'Two stations, one cable',
  section: 'Communication',
  minutes: 6,
  pair: 'backoff',
  asks: 'How can stations share one cable without a coordinator?',
  from: 'S1, its references: Ethernet 1976. S2 Communication ¶7: an Ethernet between workstations.',
  switches: parameters,
  effects,
  byHand,
  network: {
    preset: parameter('network'),
    metres: parameter('cableMetres'),
    options: { randomBackoff: parameter('backoff', { off: false, on: true }) },
  },
  hosts: [
    {
      name: 'S',
      count: parameter('stations'),
      role: 'station',
      processor: 'none',
      metre: 0,
      placement: 'even',
      traffic: {
        arrivals: 'endless',
        frameBytes: parameter('frameBytes'),
        padTo: parameter('padding', { off: 0, on: 64 }),
        ...bound('frames', 'start'),
      },
    },
  ],
  processes: [],
  until: { quiescent: true },
  checks: [
    'no-intact-overlap',
    'every-collision-seen',
    'attempts-within-limit',
    'goodput-within-rate',
    'long-frames-detect',
  ],
  promisedWhen: {
    'every-collision-seen': [
      is('padding', 'on'),
      atMost('cableMetres', 2500),
      is('network', 'eth10'),
    ],
    quiesces: [is('backoff', 'on')],
  },
  view: { wireTab: true, stage },
  metrics: [
    metric('attemptsMax', 'Most attempts for one frame'),
    metric('framesAbandoned', 'Frames dropped after 16 attempts'),
    metric('lateCollisions', 'Late collisions'),
    metric('silentLosses', 'Undetected collisions'),
    {
      name: 'silentLossFromMetres',
      kind: 'sweep',
      label: 'Shortest cable with an undetected collision',
      unit: 'm',
      finds: {
        switch: 'cableMetres',
        metric: 'silentLosses',
        above: 0,
        overrides: { start: 'last-moment', stations: 2, frames: 1 },
      },
    },
    metric('delayMs', 'Mean frame delay', 'ms'),
    metric('fragments', 'Jammed frames'),
    metric('fragmentBitsMin', 'Shortest jammed frame', 'bits'),
    metric('fragmentBitsMax', 'Longest jammed frame', 'bits'),
  ],
  figures: [
    referenceValue('silentLosses', 0, '', {
      source:
        'Derived from 576 bits and 4.33 ns per metre: at 6,650 m the collision is detected in time',
      tag: 'D',
      when: { cableMetres: 6650 },
    }),
    referenceValue('silentLosses', 1, '', {
      source:
        'Derived from 576 bits and 4.33 ns per metre: above 6.65 km the collision goes undetected',
      tag: 'D',
      when: { cableMetres: 6700 },
    }),
    referenceValue('fragmentBitsMin', 96, 'bits', {
      source: 'Derived: a preamble of 64 bits is finished before a jam of 32',
      tag: 'D',
    }),
    referenceValue('fragmentBitsMax', 249, 'bits', {
      source: 'Derived: a round trip of 217 bits on 2,500 m, and a jam of 32',
      tag: 'D',
      tolerancePercent: 0.5,
    }),
    referenceValue('silentLosses', 61, 'in 10,000', {
      source: 'Our own trial simulation: 6.1 frames in 1,000 lost on 10 km',
      tag: 'S',
      when: { cableMetres: 10_000, start: 'random', stations: 6, frames: 100 },
      note: 'The trial used a different load.',
    }),
  ],
  ...lesson,
})
