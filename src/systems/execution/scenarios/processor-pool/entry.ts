import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { processorPool } from './document.ts'

export const entry: LibraryEntry = {
  position: 42,
  lecture: { id: 'parallelism', position: 3 },
  document: processorPool,
  terms: [
    'processor pool',
    'queueing theory',
    'queuing',
    'M/M/1',
    'M/M/c',
    'resource pooling',
    'statistical multiplexing',
    'workstation model',
    'processor allocation',
    'scheduling',
    'run server',
    'response time',
    'tail latency',
    'utilization',
    'load balancing',
    'cluster',
    'cloud computing',
    'single point of failure',
    'Amoeba',
  ],
  moment: {
    step: 'shared',
    says: 'One user’s burst of jobs spreads over the processors of a pool.',
  },
  code: ['execution/model/pool.ts', 'execution/model/run-server.ts'],
  claims: [
    {
      section: 'parallelism',
      position: 7,
      text: 'A pool lends its processors to whichever jobs need them, and leaves the workstations to their users.',
      step: 'shared',
      basis:
        'We invented the jobs. The pool’s advantage depends on users submitting them independently.',
    },
  ],
  mutants: [
    mutant('dispatch only on a fresh request', 'jobs-finish', {
      parameters: { processors: 'one-queue' },
      args: { 'job-queue': { dispatch: 'push' } },
      faults: ['90s:crash:P8'],
    }),
    mutant('no resubmission after a timeout', 'job-on-one-processor', {
      parameters: { unsure: 'elsewhere' },
      faults: [1, 2, 3, 4, 5, 6].map((n) => `0ns:lose:W1.user/send2/REPLY.${n}`),
    }),
    mutant('blocking at the queue', 'no-idle-while-queued', {
      parameters: { processors: 'one-queue', freeProcessor: 'asks-again' },
    }),
    mutant('admission control', 'memory-not-overcommitted', {
      parameters: { room: 'taken', memoryKB: 512 },
    }),
  ],
}
