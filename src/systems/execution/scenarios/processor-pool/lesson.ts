import { answer, answerBetween, outcome, run, step } from '../../../../document/lesson-parts.ts'
import { is, type Lesson } from '../../../../document/shorthand.ts'

const BURST = { ms: 55_000 }
const PEAK = { ms: 102_000 }
const BUSY = { users: 6, pool: 4 }
const END = { kind: 'runEnd' }
const NO_CARDS = { cards: false }
const JOBS = { figures: ['jobs'], show: NO_CARDS }
const JOB_LOST = { occurs: { kind: 'limit', where: { limit: 'job-lost' } } }
const CRASH_R = { action: 'crash', target: 'R', at: { ms: 60_000 }, restartMs: 30_000 } as const
const SERVER_SILENT = { kind: 'jobRefused', where: { reason: 'serverSilent' } }

export const lesson: Lesson = {
  runs: [
    run('private', 'Private processors', { overrides: { processors: 'private' } }),
    run('pooled', 'A pool with a run server'),
    run('busy', 'A pool with a run server', { overrides: BUSY }),
    run('one-queue', 'A pool with one queue', { overrides: { ...BUSY, processors: 'one-queue' } }),
    run('crash', 'R crashes', { overrides: { ...BUSY, happens: 'server-dies' } }),
  ],
  story: [
    step('own', 'Jobs wait while processors are idle', {
      aliases: [
        'idle',
        'own-queue',
        'beside-editor',
        'together-at-home',
        'together-on-workstations',
      ],
      run: 'private',
      at: BURST,
      text: 'Ten users, W1 to W10, each have a **private processor**. Each box is a job, labelled with its user.\n\nDemand comes in bursts. W4’s jobs queue at one processor, while other processors have nothing to do.',
      figures: ['queues'],
      show: NO_CARDS,
      highlight: ['P*: W4'],
      suggestions: [{ label: 'Crash P4 now', action: 'crash', target: 'P4' }],
    }),
    step.withoutButtons('shared', 'In a pool, any processor serves any user', {
      aliases: ['submitted', 'together'],
      run: 'private',
      at: BURST,
      text: 'A **processor pool** belongs to no user. Given the same arrivals, it runs W4’s burst on several processors at once, and no job is waiting.\n\nTwo jobs fewer remain: with less waiting, W4 and W8 have each finished one more.',
      figures: ['queues'],
      show: NO_CARDS,
      highlight: ['P*: W4'],
      compare: { run: 'pooled', at: BURST, highlight: ['P*: W4'], place: 'right' },
    }),
    step('named', 'The run server places each job', {
      aliases: ['loaded', 'polled', 'counted'],
      run: 'pooled',
      from: { kind: 'jobSubmitted' },
      at: { kind: 'sendClose', entity: 'W*.user/send2' },
      text: 'A workstation asks the **run server** R which processor to use, and R picks a lightly loaded one.\n\nThe workstation then sends the job directly to that processor.',
      figures: ['sequence'],
      show: { lanes: ['W3', 'R', 'P1'] },
      highlight: ['USE *', 'RUN JOB'],
    }),
    step('stale', 'Load information goes stale', {
      aliases: ['queue', 'naive'],
      run: 'pooled',
      at: { kind: 'jobFinished' },
      text: 'R polls each processor’s **load** every 5 s, and adds 1 for each job that it has placed since.\n\nP8 has just finished its job, but R learns that only at the next poll. Until then the estimate is **stale**.',
      figures: ['load-table'],
      highlight: ['* stale', 'P8'],
      suggestions: [{ label: 'Let R forget its placements', set: { placements: 'ignored' } }],
    }),
    step.withoutButtons('response', 'Sharing shortens the response time', {
      aliases: ['end', 'ask-private', 'private-or-shared'],
      run: 'private',
      at: END,
      text: 'Both runs get the same jobs, which need the same processor time. In the pool they hardly wait for it.\n\nThat shortens the mean **response time**, from submission to completion.',
      figures: ['response'],
      show: NO_CARDS,
      highlight: ['Waiting'],
      compare: { run: 'pooled', at: END, highlight: ['Waiting'], place: 'below' },
    }),
    step('ask-queue', 'What if there is only one queue?', {
      aliases: ['together-in-one-queue', 'one-queue'],
      at: { ms: 58_000 },
      text: 'Six users now share only four processors. R keeps all waiting jobs in one **shared queue**, and each processor asks it for the next job.',
      figures: ['queues'],
      show: NO_CARDS,
      highlight: ['shared queue*'],
      ask: 'fresh-news',
      suggestions: [{ label: 'Crash R for 30 s', ...CRASH_R }],
    }),
    step('ask-crash', 'What if the run server crashes?', {
      aliases: [
        'server-dead',
        'refused',
        'server-gone-for-now',
        'server-back',
        'queue-back',
        'back-unneeded',
        'back-on-workstations',
        'unused-dead',
        'processor-dead',
      ],
      at: { ms: 59_900 },
      text: 'The run server R is placing the jobs of the same six users on the four processors.',
      figures: ['jobs'],
      highlight: ['R'],
      ask: 'server-down',
      suggestions: [
        { label: 'Restart R after 30 s', action: 'reboot', target: 'R', at: { ms: 90_000 } },
      ],
    }),
  ],
  predictions: [
    {
      id: 'fresh-news',
      question:
        'How often does a job wait while a processor is idle, compared with the run server?',
      run: 'one-queue',
      unit: '%',
      reveal: {
        to: PEAK,
        highlight: ['shared queue*'],
        compare: { run: 'busy', at: PEAK, highlight: ['P*: idle'], place: 'right' },
      },
      metric: 'idleWhileQueuedPercent',
      choices: [
        answer('Much less often', '<', 10),
        answerBetween('About as often', 10, 60),
        answer('Much more often', '>', 60),
      ],
      because:
        'A run server commits a job to one processor on arrival, so jobs wait beside an idle one for {metric:idleWhileQueuedPercent@busy} of the time. In a shared queue (M/M/c in queueing theory), a job waits only while all processors are busy.',
    },
    {
      id: 'server-down',
      question: 'R now crashes and stays down. What happens to the jobs that users submit later?',
      run: 'crash',
      reveal: { to: END, show: NO_CARDS, highlight: ['R', 'Rejected'] },
      metric: 'jobsRefused',
      choices: [
        answer('They run on the idle processors', '=', 0),
        answerBetween('Only the first few are rejected', 1, 5),
        answer('All of them are rejected', '>', 5),
      ],
      because:
        'The jobs that were already placed finish, and the pool falls idle. Only R allocates processors, so {metric:jobsRefused} jobs are rejected. R is a **single point of failure**.',
    },
  ],
  invariants: ['job-on-one-processor', 'jobs-finish'],
  suggestions: [
    { label: 'Crash R for 30 s', ...CRASH_R },
    { label: 'Crash P1 after a minute', action: 'crash', target: 'P1', at: { ms: 60000 } },
  ],
  outcomes: [
    outcome('The shared queue is lost with R', {
      when: [is('processors', 'one-queue'), JOB_LOST, { occurs: { kind: 'crash', entity: 'R' } }],
      witness: END,
      ...JOBS,
      highlight: ['R'],
      text: 'The waiting jobs were only in R’s memory, and nothing tells their users that they are gone. No processor gets a new job while R is down.',
    }),
    outcome('The run server recovers', {
      when: [
        { occurs: SERVER_SILENT },
        { occurs: { kind: 'hostNamed', after: { kind: 'reboot', entity: 'R' } } },
      ],
      witness: END,
      ...JOBS,
      highlight: ['Rejected'],
      text: 'Jobs are rejected while R does not answer. After its restart, R rebuilds the load table by polling and places jobs again.',
    }),
    outcome('A crash loses the processor’s jobs', {
      when: [JOB_LOST, { occurs: { kind: 'crash', entity: 'P*' } }],
      witness: END,
      ...JOBS,
      text: 'The jobs that it was running or had queued are gone. Nothing restarts them or tells their users.',
      lesson: 'parallel-make',
    }),
    outcome('Jobs follow each other to one processor', {
      when: [is('processors', 'pooled'), is('placements', 'ignored')],
      witness: { kind: 'jobQueued', where: { queued: 2 } },
      figures: ['load-table'],
      highlight: ['* stale'],
      text: 'A processor looks idle until the next poll, so more jobs follow the first: the **herd effect**. For {metric:idleWhileQueuedPercent} of the time, a job waits while a processor is idle.',
      lesson: 'host-selection',
    }),
  ],
  takeaway: {
    title: 'A pool lends idle processors to busy users',
    picture: 'shared',
    sources:
      'The pool and the run server’s scoring follow Amoeba. Arrivals are Poisson and service times are exponential. In the response-time chart, a job that still waits at the end counts with its wait so far. In the results, an unfinished job counts with its age. A rejected job never counts.',
    text: 'A burst runs on capacity that others are not using, so jobs finish sooner. A central allocator must cope with stale load information, and it is a single point of failure.',
    today: 'Cluster schedulers such as Kubernetes and Slurm, and cloud computing in general.',
    omits:
      'A processor runs one job at a time, and lost jobs are not restarted. The workload is synthetic.',
    next: 'remote-execution',
  },
}
