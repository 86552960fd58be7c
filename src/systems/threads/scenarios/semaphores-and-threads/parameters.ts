import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('semaphores', 'Semaphore around the cache', {
    description:
      'The semaphore lets only one thread at a time update the cache; without it, an update can be lost.',
    fix: 'on',
  }),
  numberParameter('threads', 'Threads', [1, 4, 16], {
    description:
      'The server has this many worker threads, so one can run while others wait for a disk.',
  }),
  numberParameter('disks', 'Disks', [1, 4, 8], {
    description: 'The blocks are striped over this many disks, which work in parallel.',
  }),
  numberParameter('cpuMs', 'Processor time per request', [1, 2, 20], {
    description: 'The server computes for this long on each request.',
    unit: 'ms',
  }),
  numberParameter('diskMs', 'Disk time per request', [5, 20, 50], {
    description: 'A disk takes this long to read a block that is not in the cache.',
    unit: 'ms',
  }),
  numberParameter('clients', 'Clients', [1, 8, 16], {
    description: 'This many clients send requests to the server concurrently.',
  }),
  numberParameter('requests', 'Blocks per client', [1, 4, 40], {
    description: 'Each client reads this many different blocks.',
  }),
  numberParameter('passes', 'Reads of each block', [1, 1, 3], {
    description:
      'Each client reads its blocks this many times, and the later reads can hit the cache.',
  }),
  numberParameter('timeSliceMs', 'Time slice', [0.5, 1, 50], {
    description:
      'A thread runs for at most this long before another gets the processor, even in the middle of an update.',
    unit: 'ms',
    step: 0.5,
  }),
  numberParameter('forgetAt', 'Omit V after update (0: never)', [0, 0, 20], {
    description:
      'After this update of the cache, the thread fails to release the semaphore, which blocks every later update.',
  }),
  numberParameter('slowMs', 'Extra wait of the first request', [0, 0, 500], {
    description:
      'The first request waits this much longer for its disk read, and occupies one thread meanwhile.',
    unit: 'ms',
    step: 10,
  }),
]
