import { process } from '../../../../scenario/document/authoring/machine-parts.ts'
import { bound, is, metric, parameter } from '../../../../scenario/document/authoring/shorthand.ts'
import { scenarioDocument } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { stage } from './stage.ts'

const shared = bound(
  'transport',
  'workload',
  'packetBytes',
  'bufferPackets',
  'readBytes',
  'keepalive',
)

export const circuitOrMessages = scenarioDocument({
  id: 'circuit-or-messages',
  revision: 2,
  title: 'Virtual circuits and messages',
  subtitle: 'A stream of bytes, or whole messages',
  section: 'Communication',
  minutes: 5,
  pair: 'keepalive',
  asks: 'Why does a byte stream need more set-up, buffering and copying than messages?',
  from: 'Mullender 1988, Communication: virtual circuits, messages and buffer management.',
  switches: parameters,
  effects,
  network: { preset: 'eth10', metres: 200, lossPercent: parameter('lossPercent') },
  hosts: [
    { name: 'A', role: 'workstation', metre: 50, processor: 'survey', buffers: 32 },
    { name: 'B', role: 'server', metre: 150, processor: 'survey', buffers: 32 },
  ],
  processes: [
    process('B.reader', 'link-reader', {
      restarts: true,
      args: { ...shared, ...bound('sleepMs') },
    }),
    process('A.writer', 'link-writer', {
      startMs: 1,
      args: { ...shared, ...bound('writeBytes', 'rounds'), reader: { process: 'reader' } },
    }),
  ],
  until: { quiescent: true },
  checks: ['stream-prefix', 'message-whole', 'links-end'],
  promisedWhen: { 'links-end': [is('keepalive', 'on')] },
  tolerates: [
    { fault: 'lose', highestRatePercent: 20 },
    { fault: 'duplicate', highestRatePercent: 20 },
    { fault: 'reboot' },
  ],
  swept: { bufferPackets: [8, 2, 1], sleepMs: [0, 300] },
  metrics: [
    metric('framesPerRequest', 'Frames per write', ''),
    metric('transferMs', 'Time to the last read', 'ms'),
    metric('buffersHeld', 'Buffers held at the end', ''),
    metric('buffersFreedMs', 'Time at which B frees its last buffer', 'ms'),
    metric('bytesCopied', 'Bytes copied', 'B'),
    metric('straddles', 'Packets that mix writes', ''),
    metric('setupMs', 'Set-up time', 'ms'),
  ],
  view: { wireTab: true, stage },
  ...lesson,
})
