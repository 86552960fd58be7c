import { process } from '../../../../scenario/document/authoring/machine-parts.ts'
import { bound, is, metric, parameter } from '../../../../scenario/document/authoring/shorthand.ts'
import { scenarioDocument } from '../../../../scenario/document/document.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'

const STREAM = bound('streamKbps', 'blockKB', 'blocks')

export const streamFromDisk = scenarioDocument({
  id: 'stream-from-disk',
  revision: 2,
  title: 'Real-time disk scheduling',
  subtitle: 'One film too many',
  section: 'Wide area and future',
  minutes: 5,
  pair: 'admission',
  asks: 'How many streams can a disk feed before all of them stutter?',
  from: 'S2 Future ¶7: real-time file systems. S2 Structure ¶4: the disk as the bottleneck.',
  switches: parameters,
  effects,
  network: { preset: 'fddi', metres: 500 },
  // Free processing lets the sectors of a block be read in one pass.
  kernel: { dialect: 'v', options: { hardwareMicros: 0, schedulingMicros: 0, protocolMicros: 0 } },
  hosts: [
    {
      name: 'F',
      role: 'file-server',
      metre: 10,
      processor: 'survey',
      buffers: 32,
      disk: { preset: parameter('disk'), blockBytes: 16_384 },
    },
    {
      name: 'V',
      role: 'workstation',
      label: 'viewer',
      count: parameter('streams'),
      metre: 40,
      spacing: 20,
      processor: 'survey',
      buffers: 128,
    },
  ],
  processes: [
    process('F.server', 'film-server', {
      args: { ...STREAM, ...bound('admission', 'scheduler', 'placement', 'bulk') },
    }),
    process('V.viewer', 'film-viewer', { args: { ...STREAM, server: { process: 'server' } } }),
  ],
  until: { quiescent: true },
  checks: ['admitted-never-starves', 'reservation-fits', 'two-buffers', 'films-end'],
  promisedWhen: {
    'admitted-never-starves': [is('admission', 'on'), is('disk', 'media')],
    'reservation-fits': [is('admission', 'on')],
  },
  tolerates: [{ fault: 'duplicate' }],
  metrics: [
    metric('streamsAdmitted', 'Streams admitted'),
    metric('streamsGlitched', 'Viewers whose film froze'),
    metric('glitches', 'Late blocks'),
    metric('seekMs', 'Total seek time', 'ms'),
    metric('bufferKB', 'Buffer memory', 'KB'),
  ],
  view: { figure: 'streams' },
  ...lesson,
})
