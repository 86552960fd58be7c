import { process, tolerated } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  bound,
  metric,
  parameter,
  referenceValue,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { scenarioDocument } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'

export const howMuchOfTheWire = scenarioDocument({
  id: 'how-much-of-the-wire',
  revision: 2,
  title: 'Protocol overhead on fast networks',
  subtitle: 'The hosts set the pace',
  section: 'Communication',
  minutes: 5,
  asks: 'On a network ten times as fast, how much faster is one file transfer?',
  from: 'S2 Communication ¶8–9: the 100 Mb/s example with 10 KB packets; 5 against 3 Mb/s on an Ethernet.',
  switches: parameters,
  effects,
  network: { preset: parameter('network'), metres: 500 },
  // The sender charges the costs itself, stage by stage.
  kernel: { dialect: 'v', options: { hardwareMicros: 0, schedulingMicros: 0, protocolMicros: 0 } },
  hosts: ['sender', 'receiver'].map((label, i) => ({
    name: i ? 'R' : 'S',
    label,
    role: 'workstation',
    count: parameter('pairs'),
    metre: 20 + 250 * i,
    spacing: 30,
    processor: 'survey',
    buffers: 16,
  })),
  processes: [
    process('R.receiver', 'bulk-receiver', { args: bound('receiverMicros') }),
    process('S.sender', 'bulk-sender', {
      startMs: 0.01,
      args: bound(
        'protocol',
        'protocolMicros',
        'hardwareMicros',
        'overlap',
        'packetBytes',
        'fileKB',
      ),
    }),
  ],
  until: { quiescent: true },
  checks: ['bulk-in-order', 'token-gap', 'bulk-finishes'],
  tolerates: [{ fault: 'lose', highestRatePercent: 10 }, ...tolerated('duplicate', 'delay')],
  metrics: [
    metric('throughputMbps', 'Throughput of a whole transfer', 'Mb/s'),
    metric('aggregateMbps', 'Total throughput', 'Mb/s'),
    metric('wireBusyPercent', 'Network utilisation', '%'),
    {
      name: 'speedupRatio',
      kind: 'pair',
      pair: { metric: 'throughputMbps', against: { network: 'eth10' } },
      label: 'Speedup over Ethernet with 1 KB packets',
      unit: 'times',
    },
    metric('bandwidthMbps', 'Bandwidth', 'Mb/s'),
    metric('packetMs', 'Time per packet', 'ms'),
    metric('packetDataBytes', 'Data per packet', 'bytes'),
    metric('tokenGapMaxMs', 'Longest token rotation', 'ms'),
    metric('packetsResent', 'Retransmissions'),
  ],
  figures: [
    ...(
      [
        ['lean', 5],
        ['layered', 3],
      ] as const
    ).map(([protocol, value]) =>
      referenceValue('throughputMbps', value, 'Mb/s', {
        source: `Mullender 1988: a ${protocol} protocol on a 10 Mb/s Ethernet`,
        tag: '[SEED]',
        calibrated: true,
        when: { network: 'eth10', protocol },
        tolerancePercent: 10,
      }),
    ),
    ...(
      [
        [250, 43],
        [800, 33],
        [1500, 26],
        [3000, 17],
      ] as const
    ).map(([protocolMicros, value]) =>
      referenceValue('throughputMbps', value, 'Mb/s', {
        source: `80,000 bits in 800 + 800 + ${protocolMicros} µs`,
        tag: 'D',
        when: { protocolMicros },
        tolerancePercent: 3,
      }),
    ),
  ],
  sweeps: [
    {
      id: 'packet-size',
      title: 'Throughput on a 100 Mb/s network',
      x: { switch: 'packetBytes', values: [1000, 2000, 4000, 7000, 10_000] },
      lines: [{ switch: 'overlap', values: ['off', 'on'], names: ['no overlap', 'overlap'] }],
      metrics: ['throughputMbps'],
      bounds: [{ name: 'bandwidth', metric: 'bandwidthMbps', set: { packetBytes: 10_000 } }],
      seeds: 1,
    },
  ],
  view: { wireTab: true },
  ...lesson,
})
