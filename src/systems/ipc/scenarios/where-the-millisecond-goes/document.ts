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

const SURVEY = 'Mullender 1988, Communication'

export const whereTheMillisecondGoes = scenarioDocument({
  id: 'where-the-millisecond-goes',
  revision: 2,
  title: 'RPC latency budget',
  subtitle: 'The 250 µs budget',
  section: 'Communication',
  minutes: 4,
  asks: 'Which part of a remote call decides its speed?',
  from: 'S2 Communication ¶7, ¶9: time in the hardware, in scheduling and in the protocol; few instructions fit; over a thousand small messages a second.',
  switches: parameters,
  effects,
  network: {
    preset: 'eth10',
    metres: 200,
    options: { hardwareMicros: parameter('hardwareMicros') },
  },
  kernel: {
    dialect: 'v',
    options: bound('hardwareMicros', 'schedulingMicros', 'protocolMicros', 'mips'),
  },
  hosts: [
    { name: 'A', role: 'workstation', metre: 50, processor: 'survey' },
    { name: 'S', role: 'server', metre: 150, processor: 'survey' },
  ],
  processes: [
    process('S.server', 'server', { args: { serviceMicros: 0 }, restarts: true }),
    process('A.client', 'client', {
      args: {
        server: { process: 'server' },
        request: 'are-you-alive',
        exchanges: 3,
        thinkMicros: 0,
      },
    }),
  ],
  until: { quiescent: true },
  checks: ['one-outstanding', 'requests-finish'],
  tolerates: [{ fault: 'lose', highestRatePercent: 20 }],
  metrics: [
    metric('nullRpcMs', 'Mean time of a successful call', 'ms'),
    metric('hardwareMs', 'Hardware, mean per call', 'ms'),
    metric('schedulingMs', 'Scheduling, mean per call', 'ms'),
    metric('protocolMs', 'Protocol, mean per call', 'ms'),
    metric('frameMicros', 'Frame transmission time', 'µs'),
    metric('messagesPerSecond', 'One-way messages per second', '/s'),
    metric('instructionsInBudget', 'Instruction budget per message'),
    metric('retransmissions', 'Retransmitted requests'),
  ],
  figures: [
    referenceValue('nullRpcMs', 1.4, 'ms', {
      category: 'test',
      source: `${SURVEY} ¶7: two legs of 200 + 250 + 250 µs`,
      tag: '[SEED]',
      calibrated: true,
      tolerancePercent: 1,
      note: 'The same as the null call of Amoeba, 1.4 ms, in the abstract of its authors’ paper.',
    }),
    referenceValue('hardwareMs', 0.4, 'ms', {
      category: 'test',
      source: `${SURVEY} ¶7: 200 µs in the Ethernet hardware, each way`,
      tag: '[SEED]',
      calibrated: true,
      tolerancePercent: 1,
    }),
    referenceValue('schedulingMs', 0.5, 'ms', {
      category: 'test',
      source: `${SURVEY} ¶7: 250 µs to schedule the receiving process, each way`,
      tag: '[SEED]',
      calibrated: true,
      tolerancePercent: 1,
    }),
    referenceValue('protocolMs', 0.5, 'ms', {
      category: 'test',
      source: `${SURVEY} ¶7: 250 µs in protocol and buffer management, each way`,
      tag: '[SEED]',
      calibrated: true,
      tolerancePercent: 1,
    }),
    referenceValue('messagesPerSecond', 1428, '/s', {
      source: `${SURVEY} ¶9: over 1,000 small messages a second`,
      tag: '[DER]',
      tolerancePercent: 1,
      note: 'One over a leg of 700 µs; the survey says only “more than 1,000”.',
    }),
  ],
  view: { wireTab: true },
  ...lesson,
})
