import { process } from '../../../../scenario/document/authoring/machine-parts.ts'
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
import { stage } from './stage.ts'

const TABLE = 'Cheriton and Zwaenepoel 1983, Table 6-3'
const SUM = 'Cheriton and Zwaenepoel 1983, Table 5-2: a MoveTo of 1 KB plus an exchange'

export const programLoad = scenarioDocument({
  id: 'program-load',
  revision: 2,
  title: 'Bulk transfer protocols',
  subtitle: 'Blast or stop-and-wait',
  section: 'Communication',
  minutes: 5,
  asks: 'How should data much larger than a packet be sent?',
  from: 'S2 Communication ¶5–6: messages larger than a packet, simple buffers. S1: performance of the kernel. Zwaenepoel 1985.',
  switches: parameters,
  effects,
  network: { preset: parameter('network'), metres: 200, lossPercent: parameter('lossPercent') },
  kernel: {
    dialect: 'v',
    options: { bulk: parameter('protocol'), ...bound('onError', 'windowPackets') },
  },
  hosts: [
    {
      name: 'W',
      role: 'diskless',
      metre: 50,
      processor: parameter('network', { eth3: 'sun10', eth10: 'sun85' }),
      buffers: parameter('nicBuffers'),
    },
    {
      name: 'F',
      role: 'file-server',
      metre: 150,
      processor: parameter('network', { eth3: 'sun10', eth10: 'sun85' }),
    },
  ],
  processes: [
    process.restarting('F.server', 'program-server', {
      args: { kilobytes: parameter('transferKB'), unitKilobytes: parameter('unitKB') },
    }),
    process('W.loader', 'program-loader', {
      args: { server: { process: 'server' }, kilobytes: parameter('transferKB') },
    }),
  ],
  until: { quiescent: true },
  checks: [
    'same-bytes',
    'straight-to-place',
    'one-acknowledgement',
    'segment-bounds',
    'requests-finish',
  ],
  tolerates: [{ fault: 'lose', highestRatePercent: 10 }],
  metrics: [
    metric('loadMs', 'Load time', 'ms'),
    metric('throughputKBps', 'Throughput', 'KB/s'),
    metric('packetsSent', 'Data packets sent'),
    metric('packetsResent', 'Data packets retransmitted'),
    metric('acksSent', 'Acknowledgements'),
    metric('clientCpuMs', 'Client processor time', 'ms'),
    metric('serverCpuMs', 'Server processor time', 'ms'),
    {
      name: 'slowdownRatio',
      kind: 'pair',
      label: 'Time compared with a blast',
      pair: { metric: 'loadMs', against: { protocol: 'blast' } },
    },
    metric('retransmissions', 'Retransmitted requests'),
  ],
  figures: [
    referenceValue('loadMs', 335.4, 'ms', {
      source: TABLE,
      tag: 'F',
      headline: true,
      tolerancePercent: 5,
    }),
    referenceValue('loadMs', 518.3, 'ms', {
      source: TABLE,
      tag: 'F',
      category: 'analytic',
      when: { unitKB: 1 },
      tolerancePercent: 5,
      note: 'This is the sum of 64 MoveTos and one exchange, to which the model is fitted.',
    }),
    referenceValue('slowdownRatio', 1.78, '', {
      source: 'Derived from the copy costs in Zwaenepoel 1985, as recalled',
      tag: 'D',
      when: { network: 'eth10', protocol: 'stop-and-wait' },
      tolerancePercent: 10,
      note: 'Zwaenepoel 1985 finds a blast slightly faster than a window, as here; at 3 Mb/s and 10 MHz ours are equal. It finds go-back-N only marginally slower than selective retransmission, at a loss rate unknown to us. Here one loss in 64 costs 32 packets on average.',
    }),
    referenceValue('serverCpuMs', 6.74, 'ms', {
      source: SUM,
      tag: 'D †',
      category: 'calibration',
      calibrated: true,
      when: { transferKB: 1, unitKB: 1 },
      tolerancePercent: 10,
    }),
    referenceValue('clientCpuMs', 4.61, 'ms', {
      source: SUM,
      tag: 'D †',
      category: 'calibration',
      calibrated: true,
      when: { transferKB: 1, unitKB: 1 },
      tolerancePercent: 20,
    }),
  ],
  view: { wireTab: true, stage },
  ...lesson,
})
