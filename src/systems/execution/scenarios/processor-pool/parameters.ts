import {
  byHandParameter,
  choiceParameter,
  is,
  numberParameter,
} from '../../../../scenario/document/authoring/shorthand.ts'
import type { Parameter } from '../../../../scenario/document/document.ts'
import { placements } from '../shared.ts'

const WITH_RUN_SERVER = [is('processors', 'pooled')]

export const parameters: readonly Parameter[] = [
  choiceParameter('processors', 'Processors', {
    description:
      'One processor per user, a pool allocated by the run server, or a pool that serves one queue.',
    values: {
      private: 'private: one per user',
      pooled: 'pool with a run server',
      'one-queue': 'pool with one queue',
    },
    fix: 'pooled',
  }),
  choiceParameter('compute', 'Where jobs run', {
    description: 'On dedicated processors, or on the user’s workstation alongside the editor.',
    values: { pool: 'on separate processors', workstation: 'on the user’s workstation' },
    fix: 'pool',
  }),
  numberParameter('users', 'Users', [1, 10, 20], {
    description: 'Each of these users has a workstation and submits jobs from it.',
  }),
  numberParameter('pool', 'Pool size', [2, 10, 20], {
    description:
      'Besides the workstations there are this many processors, which the users either own or share.',
  }),
  numberParameter('jobsPerMinute', 'Arrival rate per user', [1, 2, 60], {
    description: 'Poisson arrivals.',
    unit: 'a minute',
  }),
  numberParameter('jobSeconds', 'Mean service time', [1, 20, 120], {
    description: 'CPU time per job, exponentially distributed.',
    unit: 's',
  }),
  numberParameter('pollSeconds', 'Polling interval', [1, 5, 30], {
    description: 'How often the run server polls each processor’s load.',
    unit: 's',
  }),
  { ...placements, usedWhen: WITH_RUN_SERVER },
  numberParameter('equivPercent', 'Equivalence margin', [0, 5, 50], {
    description:
      'The run server picks at random among the processors that are at most this much worse than the best in its table.',
    usedWhen: WITH_RUN_SERVER,
    unit: '%',
  }),
  numberParameter('memoryKB', 'Memory per processor', [512, 4096, 16_384], {
    description: 'Holds running and queued jobs; the rest caches programs.',
    unit: 'KB',
  }),
  numberParameter('jobKB', 'Memory per job', [50, 300, 4000], {
    description: 'Without its program.',
    unit: 'KB',
  }),
  numberParameter('textKB', 'Program size', [0, 100, 1000], {
    description:
      'Each user has one program. It is loaded before the job begins, which takes 330 ms for 100 KB, unless it is still in memory.',
    unit: 'KB',
  }),
  choiceParameter('room', 'Memory for a new job', {
    description: 'Whether a job waits until it fits into memory.',
    values: { 'looked-for': 'is checked first', taken: 'is not checked' },
    fix: 'looked-for',
  }),
  choiceParameter('freeProcessor', 'An idle processor', {
    description: 'It blocks until the queue has a job, or retries after the polling interval.',
    values: { waits: 'blocks at the queue', 'asks-again': 'polls the queue' },
    fix: 'waits',
  }),
  choiceParameter('happens', 'Event', {
    description: 'One minute after the start.',
    values: {
      nothing: 'nothing',
      together: 'all users submit a job at once',
      'server-dies': 'the run server crashes',
      'server-returns': 'the run server is down for 30 s',
      'processor-dies': 'P1 crashes',
    },
  }),
  choiceParameter('unsure', 'If a submission times out', {
    description: 'The processor may have accepted the job or not.',
    values: { told: 'report an unknown outcome', elsewhere: 'resubmit the job' },
    fix: 'told',
  }),
  numberParameter('minutes', 'Length of the run', [3, 3, 120], {
    description:
      'The run covers this much simulated time, and a longer one gives steadier averages.',
    unit: 'min',
  }),
  choiceParameter('results', 'Result messages', {
    description: 'Whether a processor sends the result of each job to its workstation.',
    default: 'off',
  }),
  byHandParameter(),
]
