import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('readAhead', 'Read-ahead', {
    description:
      'Whether a server fetches the next page of a file before it is asked for, if the file is read in order.',
    values: {
      off: 'off: disk, then network, then disk',
      on: 'on: the disk works while the page travels',
    },
    fix: 'on',
  }),
  numberParameter('clients', 'Diskless clients', [1, 1, 20], {
    description:
      'D reads as fast as it can. The other clients are users at work, each with a file of their own.',
  }),
  numberParameter('remoteDiskMs', 'Server disk access time', [5, 20, 30], {
    description: 'How long F’s disk takes for one page.',
    unit: 'ms',
  }),
  numberParameter('localDiskMs', 'Local disk access time', [10, 40, 60], {
    description:
      'How long the small disk of a workstation takes for one page. The value is our choice.',
    unit: 'ms',
  }),
  choiceParameter('access', 'Access pattern', {
    description:
      'The clients read a file’s pages either in order, which lets read-ahead help, or at random.',
    values: { sequential: 'sequential', random: 'random' },
  }),
  numberParameter('cacheKB', 'Cache size', [0, 512, 8192], {
    description:
      'Memory that a server has for pages it has read. With none, it holds only the page fetched in advance.',
    unit: 'KB',
  }),
  choiceParameter('cache', 'Cache state', {
    description: 'Whether the file was read once before the reading that is measured.',
    values: { cold: 'cold', warm: 'warm' },
  }),
  numberParameter('neighbourPagesPerSecond', 'Read rate of other clients', [1, 5, 40], {
    description:
      'The rate at which each would read if pages took no time. It sets the mean pause between pages, and is our choice.',
    unit: 'a second',
  }),
  numberParameter('neighboursAtMs', 'Start time of other clients', [700, 700, 3000], {
    description:
      'D and W begin at 700 ms. With a later time, the other users come while D and W are reading.',
    unit: 'ms',
    step: 100,
  }),
  choiceParameter('network', 'Network', {
    description: 'Remote pages cross an Ethernet of this speed.',
    values: { eth3: '3 Mb/s Ethernet', eth10: '10 Mb/s Ethernet' },
  }),
]
