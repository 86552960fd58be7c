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

export const messageExchange = scenarioDocument({
  id: 'message-exchange',
  revision: 2,
  title: 'Message passing: Send, Receive, Reply',
  section: 'Communication',
  minutes: 5,
  asks: 'What happens between Send and its return, and what does a machine boundary add?',
  from: 'S1: interprocess communication and the distributed kernel; its references to the V kernel, to Thoth and to messages in registers. S2 Communication ¶5, ¶10–11: messages, client and server, requests.',
  switches: parameters,
  effects,
  network: { preset: parameter('network'), metres: 200 },
  kernel: { dialect: 'v', options: { localTransfer: parameter('localTransfer') } },
  hosts: [
    {
      name: 'A',
      role: 'workstation',
      metre: 50,
      processor: parameter('clock', { '8': 'sun8', '10': 'sun10' }),
    },
    {
      name: 'S',
      role: 'server',
      metre: 150,
      processor: parameter('clock', { '8': 'sun8', '10': 'sun10' }),
    },
  ],
  processes: [
    {
      name: 'server',
      host: parameter('place', { local: 'A', remote: 'S' }),
      program: 'server',
      args: { serviceMicros: 0 },
      restarts: true,
    },
    {
      name: 'client',
      host: 'A',
      count: parameter('clients'),
      program: 'client',
      args: { server: { process: 'server' }, ...bound('request', 'exchanges'), thinkMicros: 0 },
    },
  ],
  until: { quiescent: true },
  checks: [
    'one-outstanding',
    'reply-to-blocked',
    'received-once',
    'message-32-bytes',
    'requests-finish',
  ],
  tolerates: [{ fault: 'lose', highestRatePercent: 20 }],
  metrics: [
    metric('exchangeMs', 'Mean round-trip time', 'ms'),
    metric('clientOutcomeState', 'Outcome known to the client'),
    metric('framesPerExchange', 'Frames per exchange'),
    metric('frameMicros', 'Frame transmission time', 'µs'),
    metric('clientCpuMs', 'Client’s processor time', 'ms'),
    metric('serverCpuMs', 'Server’s processor time', 'ms'),
    metric('cpuOverlapMs', 'Total processor time minus elapsed time', 'ms'),
    metric('penaltyMs', 'Network penalty', 'ms'),
    metric('datagramBytes', 'Packet size', 'bytes'),
    metric('offeredLoadKbps', 'Load on the network', 'kbit/s'),
    metric('exchangesPerSecond', 'Exchanges per second', '/s'),
    metric('retransmissions', 'Retransmitted requests'),
  ],
  figures: [
    referenceValue('exchangeMs', 2.54, 'ms', {
      source:
        'Cheriton and Zwaenepoel 1983, Table 5-2: remote exchange, 10 MHz SUN, 3 Mb/s Ethernet',
      tag: 'F',
      calibrated: true,
      tolerancePercent: 3,
      headline: true,
    }),
    referenceValue('exchangeMs', 3.18, 'ms', {
      source:
        'Cheriton and Zwaenepoel 1983, Table 5-1: remote exchange, 8 MHz SUN, 3 Mb/s Ethernet',
      tag: 'F',
      calibrated: true,
      when: { clock: '8' },
      tolerancePercent: 3,
    }),
    referenceValue('exchangeMs', 0.77, 'ms', {
      source: 'Cheriton and Zwaenepoel 1983, Table 5-2: local exchange, 10 MHz SUN',
      tag: 'F',
      calibrated: true,
      when: { place: 'local' },
      tolerancePercent: 3,
    }),
    referenceValue('exchangeMs', 1, 'ms', {
      source: 'Cheriton and Zwaenepoel 1983, Table 5-1: local exchange, 8 MHz SUN',
      tag: 'F',
      calibrated: true,
      when: { place: 'local', clock: '8' },
      tolerancePercent: 3,
    }),
    referenceValue('exchangeMs', 2.71, 'ms', {
      source:
        'Cheriton and Zwaenepoel 1983, section 8: remote exchange, 8 MHz SUN, 10 Mb/s Ethernet',
      tag: 'F',
      when: { clock: '8', network: 'eth10' },
      tolerancePercent: 10,
      note: 'The real interfaces were slightly faster too. The model keeps the copy costs of the 3 Mb/s interface.',
    }),
    referenceValue('offeredLoadKbps', 400, 'kbit/s', {
      source: 'Cheriton and Zwaenepoel 1983, section 5.4: load of one exchanging pair',
      category: 'analytic',
      tag: 'F',
      tolerancePercent: 5,
      note: 'This is two V packets of 64 bytes in the fitted time of an exchange; with the link’s own bytes it would be about 440.',
    }),
    referenceValue('exchangesPerSecond', 558, '/s', {
      source: 'Cheriton and Zwaenepoel 1983, section 5.4: highest rate of one server, 10 MHz',
      tag: 'F',
      calibrated: true,
      when: { clients: 2, exchanges: 100 },
      tolerancePercent: 3,
      note: 'One over the server’s processor time for an exchange, 1.79 ms. Two clients keep the server at work all the time, so that more of them add nothing.',
    }),
  ],
  view: { wireTab: true },
  ...lesson,
})
