import {
  answer,
  answerBetween,
  defaultsOf,
  is,
  isNot,
  type Lesson,
  metricIs,
  outcome,
  step,
} from '../../../../document/shorthand.ts'
import { parameters } from './parameters.ts'

/** The explanations describe the default workload, so the questions fix it. */
const DEFAULTS = defaultsOf(parameters)

export const lesson: Lesson = {
  story: [
    step('idle', 'The processor pool model', {
      at: { ms: 0 },
      when: [isNot('processors', 'private')],
      text: 'Demand for computing is bursty: a user needs nothing for a while, then several processors at once.\n\nA **processor pool** belongs to no user. Workstations handle editing and send long jobs to the pool.',
      highlight: ['Workstations', 'Processor pool'],
    }),
    step('own', 'One processor per user', {
      at: { ms: 0 },
      when: [is('processors', 'private')],
      text: 'Demand for computing is bursty: a user needs nothing for a while, then several processors at once.\n\nHere each workstation always uses the same **private processor**.',
      highlight: ['Workstations', 'Private processors'],
    }),
    step('polled', 'The run server polls the pool', {
      at: { ms: 100 },
      when: [is('processors', 'pooled'), is('compute', 'pool')],
      text: 'The **run server** R allocates the processors. Every {switch:pollSeconds} it polls each one for its **load**, the number of jobs it has, and stores the answers in a load table.',
      figure: 'load-table',
      highlight: ['R', 'Last poll'],
    }),
    step('named', 'Placing a job', {
      at: { kind: 'sendClose', entity: 'W*.user/send2' },
      when: [is('processors', 'pooled'), is('compute', 'pool')],
      text: 'A workstation asks R which host to use. R picks the best processor in its table, preferring a low load.\n\nThe workstation then sends the job directly to that processor.',
      figure: 'sequence',
      highlight: ['WHICH HOST?', 'USE *', 'RUN JOB'],
      look: ['*'],
    }),
    step('counted', 'R counts its own placement', {
      at: { kind: 'sendClose', entity: 'W*.user/send2' },
      when: [is('processors', 'pooled'), is('compute', 'pool'), is('placements', 'counted')],
      text: 'R adds 1 to that processor’s estimate at once, without waiting for the next poll.\n\nOtherwise every job until then could be sent to the same “idle” processor: the **herd effect**.',
      figure: 'load-table',
      highlight: ['+1'],
      look: ['*'],
    }),
    step('naive', 'The naive variant forgets its choice', {
      at: { kind: 'sendClose', entity: 'W*.user/send2' },
      when: [is('processors', 'pooled'), is('compute', 'pool'), is('placements', 'ignored')],
      text: 'Unlike Amoeba’s, this run server waits for the next poll. The busy processor still looks idle, so more jobs may follow: the **herd effect**.',
      figure: 'load-table',
      highlight: ['* stale'],
      look: ['*'],
    }),
    step('one-queue', 'One queue for all processors', {
      at: { kind: 'jobStarted' },
      when: [is('processors', 'one-queue'), is('compute', 'pool')],
      text: 'Every job goes to a **shared queue** on R. An idle processor takes the next job, so no load table is needed.',
      figure: 'sequence',
      highlight: ['R', 'RUN JOB'],
      look: ['*'],
    }),
    step('beside-editor', 'Jobs compete with the editor', {
      at: { kind: 'jobStarted' },
      when: [is('compute', 'workstation')],
      text: 'Here a job runs on its user’s workstation, so keystrokes wait for the CPU. Their 95th-percentile latency is {metric:keystrokeP95Ms}.',
      highlight: ['Workstations'],
      look: ['*'],
    }),
    step('stale', 'Load information goes stale', {
      at: { kind: 'jobFinished' },
      when: [is('processors', 'pooled'), is('compute', 'pool'), is('placements', 'counted')],
      text: 'A job has finished, but R learns that only at the next poll. Until then its estimate is **stale**, and it may pass over an idle processor.',
      figure: 'load-table',
      highlight: ['* stale'],
      look: ['*'],
    }),
    step('shared', 'Any processor serves any user', {
      at: { ms: 55000 },
      when: [isNot('processors', 'private'), is('compute', 'pool')],
      text: 'Each bar is a job, labelled with its user’s workstation. A user with a burst of jobs gets several processors at once, while other users need none.',
      highlight: ['W4', 'for W4', 'P*: W4'],
    }),
    step('own-queue', 'Jobs queue at their own processor', {
      at: { ms: 55000 },
      when: [is('processors', 'private'), is('compute', 'pool')],
      text: 'A user’s jobs run one after another, even if other processors are idle. A processor’s “+1” is a job waiting in its queue.',
      highlight: ['Private processors'],
    }),
    step('together', 'A burst of jobs', {
      at: { ms: 60500 },
      when: [is('happens', 'together')],
      text: 'Every user submits a job at the same instant. The most jobs on one processor in this run: {metric:jobsOnBusiestHost}.',
      highlight: ['Workstations'],
    }),
    step('server-dead', 'R crashes', {
      at: { kind: 'crash', entity: 'R' },
      when: [is('happens', 'server-dies')],
      text: 'Running jobs continue: they do not depend on R.',
      highlight: ['R'],
      look: ['*'],
    }),
    step('refused', 'A single point of failure', {
      at: { kind: 'jobRefused', where: { reason: 'serverSilent' } },
      when: [is('happens', 'server-dies'), is('processors', 'pooled'), is('compute', 'pool')],
      text: 'The processors still work, but only R allocates them. Requests time out, and {metric:jobsRefused} jobs are **rejected** in this run.',
      highlight: ['R', 'rejected'],
      look: ['*'],
    }),
    step('server-back', 'R restarts after 30 s', {
      at: { kind: 'reboot', entity: 'R' },
      when: [is('happens', 'server-returns')],
      text: 'R has lost its memory. A load table can be rebuilt by polling; a shared queue cannot. Jobs rejected in this run: {metric:jobsRefused}.',
      highlight: ['R'],
      look: ['*'],
    }),
    step('processor-dead', 'P1 crashes', {
      at: { kind: 'crash', entity: 'P1' },
      when: [is('happens', 'processor-dies')],
      text: 'Any job running or queued on P1 is lost. Nothing restarts it or tells its user.',
      highlight: ['P1'],
      look: ['*'],
    }),
    step('end', 'How well were the processors used?', {
      at: { kind: 'runEnd' },
      text: 'For **{metric:idleWhileQueuedPercent}** of the time, a job was waiting although a processor was idle.\n\nMean **response time**, from submission to completion: {metric:responseSeconds}. Unfinished jobs count up to the end of the run; rejected jobs do not count.',
      figure: 'waiting',
      highlight: ['waiting jobs', 'idle processors'],
    }),
    step('ask-private', 'What if nothing is shared?', {
      at: { kind: 'runEnd' },
      text: 'The capacity stays the same.',
      highlight: ['Workstations'],
      ask: 'private-or-shared',
    }),
    step('ask-queue', 'What if there is only one queue?', {
      at: { kind: 'runEnd' },
      text: 'A run server assigns a job to a processor on arrival, even if another becomes free sooner.',
      highlight: ['R'],
      ask: 'fresh-news',
    }),
    step('ask-crash', 'What if the run server crashes?', {
      at: { kind: 'runEnd' },
      text: 'R places jobs but does not run them.',
      highlight: ['R'],
      ask: 'server-down',
    }),
  ],
  predictions: [
    {
      id: 'private-or-shared',
      question:
        'Each of ten users gets one private processor, and submits the same jobs. How often does a job wait while a processor is idle?',
      overrides: { ...DEFAULTS, processors: 'private' },
      unit: '%',
      premise: [is('processors', 'private'), is('users', 10), is('pool', 10)],
      reveal: {
        from: { ms: 0 },
        to: { kind: 'runEnd' },
        figure: 'waiting',
        highlight: ['waiting jobs', 'idle processors'],
      },
      metric: 'idleWhileQueuedPercent',
      choices: [
        answer('Almost never: everyone has a processor', '<', 5),
        answerBetween('Now and then', 5, 60),
        answer('Most of the time', '>', 60),
      ],
      because:
        'One user’s burst queues up while other users’ processors are idle. The mean response time rises to {metric:responseSeconds}.',
    },
    {
      id: 'fresh-news',
      question:
        'All jobs now wait in one queue, and an idle processor takes the next one. How often does a job wait while a processor is idle?',
      overrides: { ...DEFAULTS, processors: 'one-queue' },
      unit: '%',
      premise: [is('processors', 'one-queue'), is('freeProcessor', 'waits')],
      reveal: {
        from: { ms: 0 },
        to: { kind: 'runEnd' },
        figure: 'waiting',
        highlight: ['waiting jobs', 'idle processors'],
      },
      metric: 'idleWhileQueuedPercent',
      choices: [
        answer('Almost never', '<', 1),
        answerBetween('Now and then', 1, 20),
        answer('Often', '>', 20),
      ],
      because:
        'A job is assigned only when a processor is free, so jobs wait only while no processor is idle. Queueing theory calls this an M/M/c queue.',
    },
    {
      id: 'server-down',
      question:
        'The run server crashes after one minute and stays down. What happens to jobs submitted after that?',
      overrides: { ...DEFAULTS, happens: 'server-dies' },
      premise: [
        { occurs: { kind: 'jobSubmitted', after: { kind: 'crash', entity: 'R' } } },
        is('processors', 'pooled'),
      ],
      reveal: { from: { ms: 55000 }, to: { kind: 'runEnd' }, highlight: ['R', 'rejected'] },
      metric: 'jobsRefused',
      choices: [
        answer('They run: the processors still work', '=', 0),
        answerBetween('A few are rejected', 1, 5),
        answer('All are rejected', '>', 5),
      ],
      because:
        'Jobs that were already placed finish, and the pool drains. Only R allocates processors: it is a **single point of failure**.',
    },
  ],
  invariants: ['job-on-one-processor', 'jobs-finish'],
  suggestions: [
    {
      label: 'Crash R for 30 s',
      action: 'crash',
      target: 'R',
      at: { ms: 60000 },
      restartMs: 30000,
    },
    { label: 'Crash P1 after a minute', action: 'crash', target: 'P1', at: { ms: 60000 } },
    {
      label: 'Use a naive run server',
      set: { placements: 'ignored', processors: 'pooled', compute: 'pool' },
    },
  ],
  outcomes: [
    outcome('The run server recovers', {
      when: [
        { occurs: { kind: 'jobRefused', where: { reason: 'serverSilent' } } },
        { occurs: { kind: 'hostNamed', after: { kind: 'reboot', entity: 'R' } } },
      ],
      text: 'Jobs were rejected while R did not answer. After its restart R rebuilt the load table by polling and placed jobs again.',
    }),
    outcome('No run server, no placement', {
      when: [{ occurs: { kind: 'jobRefused', where: { reason: 'serverSilent' } } }],
      text: 'Workstations that could not reach R could not start their jobs. Jobs rejected: {metric:jobsRefused}.',
      lesson: 'host-selection',
    }),
    outcome('A processor crashed', {
      when: [{ occurs: { kind: 'crash', entity: 'P*' } }],
      text: 'Any job that it was running or had queued is lost, because the pool keeps no copy. Jobs rejected: {metric:jobsRefused}.',
      lesson: 'parallel-make',
    }),
    outcome('A job is lost', {
      when: [{ occurs: { kind: 'limit', where: { limit: 'job-lost' } } }],
      text: 'The pool neither restarts the job nor tells its user. Jobs rejected: {metric:jobsRefused}.',
      lesson: 'parallel-make',
    }),
    outcome('Some jobs were rejected', {
      when: [metricIs('jobsRefused', '>', 0)],
      text: 'Submissions that failed or timed out: {metric:jobsRefused}.',
    }),
    outcome('No job was rejected', {
      when: [metricIs('jobsRefused', '=', 0)],
      text: 'Lower bound on the mean response time: {metric:responseSeconds}.',
    }),
  ],
  takeaway: {
    text: 'Sharing processors shortens response times, because one user’s burst runs on capacity that others are not using. A central allocator must cope with stale load information, and it is a single point of failure.',
    today: 'Cluster schedulers such as Kubernetes and Slurm, and cloud computing in general.',
    omits: 'Time-sharing within a processor, and restarting lost jobs. The workload is synthetic.',
    next: 'remote-execution',
  },
}
