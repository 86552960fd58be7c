import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('coherence', 'Cache coherence', {
    description:
      'With snooping, a write invalidates the other caches’ copies of a line; without it, they keep their stale values.',
    values: { on: 'MSI snooping', off: 'off' },
    fix: 'on',
  }),
  choiceParameter('data', 'Data', {
    description:
      'The layout decides whether the processors share a variable, share only a cache line, or share nothing.',
    values: {
      neighbours: 'adjacent counters',
      private: 'counters on separate lines',
      shared: 'one shared counter',
      flag: 'a flag that CPU 1 sets',
    },
  }),
  numberParameter('processors', 'Processors per machine', [1, 4, 8], {
    description: 'Each machine has this many processors, with private caches on one bus.',
  }),
  numberParameter('machines', 'Machines', [1, 1, 4], {
    description: 'The room has this many multiprocessors, which communicate by messages.',
  }),
  numberParameter('networks', 'Networks between machines', [1, 1, 2], {
    description:
      'With a second network, calls between machines can fail over when the first one fails.',
  }),
  numberParameter('distanceMetres', 'Distance to the workstation', [1, 10, 1_000_000], {
    description:
      'The workstation’s calls travel this far, and the propagation delay grows with the distance.',
    unit: 'm',
  }),
  numberParameter('lineBytes', 'Cache line', [16, 32, 128], {
    description: 'Caches fetch and invalidate memory in units of this size.',
    unit: 'bytes',
    step: 16,
  }),
  numberParameter('increments', 'Increments per processor', [4, 10, 100], {
    description: 'Each processor adds one to its counter this many times.',
  }),
]
