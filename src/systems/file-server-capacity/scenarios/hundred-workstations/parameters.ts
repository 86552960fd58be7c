import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  numberParameter('workstations', 'Workstations', [1, 10, 100], {
    description:
      'Each of these diskless workstations thinks, sends a request and waits for the reply, over and over.',
  }),
  numberParameter('servers', 'File servers', [1, 1, 4], {
    description: 'The workstations are divided among this many file servers on the same network.',
  }),
  numberParameter('threads', 'Server threads', [1, 8, 16], {
    description: 'With one thread, processor and disk take turns.',
  }),
  numberParameter('serverSpeedup', 'Server processor speed', [1, 1, 4], {
    description:
      'Each server’s processor runs this many times as fast, while its disk stays the same.',
    unit: '×',
  }),
  numberParameter('clientSpeedup', 'Workstation processor speed', [1, 1, 4], {
    description:
      'Each workstation’s processor handles its side of a request this many times as fast.',
    unit: '×',
  }),
  numberParameter('diskMs', 'Disk access time', [1, 18.8, 60], {
    description: 'A server’s disk takes this long to read one block.',
    unit: 'ms',
    step: 0.1,
  }),
  numberParameter('transferKB', 'Transfer size', [0.5, 4, 16], {
    description: 'Each file read transfers this much data from the server.',
    unit: 'KB',
    step: 0.5,
  }),
  choiceParameter('network', 'Network', {
    description: 'All workstations and servers share one Ethernet of this speed.',
    values: { eth10: '10 Mb/s Ethernet', eth3: '3 Mb/s Ethernet' },
  }),
  choiceParameter('mix', 'Workload', {
    description: 'The second workload is served from memory by one thread, with fixed sizes.',
    values: { lazowska: 'page reads from disk', v: '90% pages, 10% program loads' },
  }),
  numberParameter('seconds', 'Measured time', [5, 60, 600], {
    description: 'Throughput and response time are measured over this much simulated time.',
    unit: 's',
  }),
]
