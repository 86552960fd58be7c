import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('writes', 'Write policy', {
    description: 'Whether a write is acknowledged before or after it reaches the disk.',
    values: { delayed: 'delayed write', through: 'write-through' },
    fix: 'through',
  }),
  numberParameter('cacheKB', 'Cache size', [0, 512, 8192], {
    description: 'Memory for blocks. There are 2 MB of files, and 256 KB of them are used most.',
    unit: 'KB',
  }),
  numberParameter('delaySeconds', 'Write delay', [0, 30, 60], {
    description: 'How long a block may stay dirty.',
    unit: 's',
  }),
  numberParameter('cpuSpeedup', 'Server processor speed', [1, 1, 10], {
    description: 'How many times as fast as usual.',
    unit: '×',
  }),
  numberParameter('clients', 'Clients', [1, 4, 10], {
    description: 'This many workstations share the file server, its cache and its disk.',
  }),
  numberParameter('localityPercent', 'Locality', [0, 80, 100], {
    description: 'Requests that go to four of the 32 files. The others go to any file.',
    unit: '%',
  }),
  numberParameter('blockKB', 'Block size', [0.5, 4, 32], {
    description: 'What a request asks for, and the unit of the disk and the cache.',
    unit: 'KB',
    step: 0.5,
  }),
  choiceParameter('machine', 'Server', {
    description:
      'The processors of F and its clients. A SUN alone takes 18 ms to move 4 KB. The last choice has the times for a request that were measured in 1986.',
    values: {
      m68020: '68020 of 1988, clients that never pause',
      sun10: 'SUN, 10 MHz, clients that never pause',
      lazowska: '40 ms of processor and 18.8 of disk a request',
    },
  }),
  choiceParameter('recovery', 'Recovery', {
    description: 'How F finds the pages of its files before it serves anybody.',
    values: { scan: 'scan every inode', replay: 'replay the journal' },
  }),
  choiceParameter('power', 'Server crash', {
    description: 'F crashes five seconds after S’s write and reboots at once.',
    values: { stays: 'no', cut: 'yes' },
    default: 'cut',
  }),
]
