import {
  answer,
  answerBetween,
  outcome,
  run,
  step,
} from '../../../../scenario/document/authoring/lesson-parts.ts'
import { is, type Lesson } from '../../../../scenario/document/authoring/shorthand.ts'
import { notes } from './notes.ts'

const BURST = { ms: 55_000 }
const BUSY = { users: 6, pool: 4 }
const END = { kind: 'runEnd' }
const NO_CARDS = { cards: false }
const JOBS = { figures: ['jobs'], show: NO_CARDS }
const JOB_LOST = { occurs: { kind: 'limit', where: { limit: 'job-lost' } } }
const CRASH_R = { action: 'crash', target: 'R', at: { ms: 60_000 }, restartMs: 30_000 } as const
const SERVER_SILENT = { kind: 'jobRefused', where: { reason: 'serverSilent' } }
const STAGE = { figures: ['topology'] }
/** An event of a user’s nth job. */
const job = (kind: string, user: number, nth: number) => ({
  kind,
  where: { job: 10_000 * user + nth },
})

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
      from: { ms: 31_000 },
      at: BURST,
      ...STAGE,
      assumes: [is('processors', 'private')],
      text: 'Ten users each have a **private processor**. A job is labelled with its user. Demand comes in bursts: W4 submits four jobs in a short time. Three of them wait in P4’s queue, while four other processors are idle.',
      highlight: ['P*: W4'],
      ties: [
        { sentence: 'Demand', at: job('jobQueued', 4, 2) },
        { sentence: 'Three', at: job('jobQueued', 4, 4) },
      ],
      keywords: { wait: 'P4: Queue' },
      suggestions: [{ label: 'Crash P4 now', action: 'crash', target: 'P4' }],
    }),
    step.withoutButtons('shared', 'In a pool, any processor serves any user', {
      aliases: ['submitted', 'together'],
      run: 'pooled',
      from: { ms: 31_000 },
      at: { ms: 53_200 },
      ...STAGE,
      slider: { switch: 'pool', metric: 'responseSeconds', max: 12 },
      text: 'Now the same processors form a **processor pool**. A server R lends them to any user; “!” marks an outdated entry in its table. The same burst arrives from W4. Its four jobs run on four processors at once, and every queue is empty.',
      note: 'Users rarely have their bursts at the same moment. A private processor must be sized for its owner’s peak, or else its jobs wait, whereas a pool needs to cover only the peak of the total demand. That total varies less, in proportion, than any one user’s demand. This effect is called **statistical multiplexing**. It gains little if everyone is busy at once.\n\nThe mean response time is a lower bound, because a job that is unfinished when the run ends counts only with its age.',
      highlight: ['P*: W4', 'W4: RUN JOB'],
      ties: [
        { sentence: 'The same burst', at: job('jobStarted', 4, 2) },
        { sentence: 'Its four', at: job('jobStarted', 4, 4) },
      ],
    }),
    step('named', 'The run server places each job', {
      aliases: ['loaded', 'polled', 'counted'],
      run: 'pooled',
      from: job('jobSubmitted', 8, 2),
      at: { ms: 27_000 },
      ...STAGE,
      text: 'The **run server** R keeps a table of each processor’s **load**: its number of jobs. Earlier in this run, W8 asks R to place a job. R picks a processor with the lowest load and adds 1 to its entry. W8 sends the job directly to P9.',
      highlight: ['WHICH HOST?', 'USE *', 'RUN JOB'],
      ties: [
        { sentence: 'Earlier', at: { kind: 'hostNamed', after: job('jobSubmitted', 8, 2) } },
        { sentence: 'W8 sends', at: job('jobStarted', 8, 2), highlight: ['P9'] },
      ],
      keywords: { asks: 'WHICH HOST?', picks: 'USE *' },
    }),
    step('stale', 'Load information goes stale', {
      aliases: ['queue', 'naive'],
      run: 'pooled',
      from: { ms: 101_400 },
      at: job('jobQueued', 5, 5),
      ...STAGE,
      text: 'R learns that a job has ended only when it polls the processors, every 5 s. Between two polls, P2, P4 and P9 fall idle, but the table still says 1: these entries (marked !) are **stale**. So R picks the busy P5, where W5’s job must wait.',
      note: 'R could ask every processor before each placement, but that would cost a request and a reply per processor for every job, and delay the job. Polling has a fixed cost, and the price is a table that is up to one polling interval old. Counting its own placements corrects R’s table for the jobs that start, but not for those that end.',
      ties: [
        { sentence: 'Between two', at: job('jobFinished', 8, 6), highlight: ['P2', 'P4', 'P9'] },
        { sentence: 'So R', at: job('jobQueued', 5, 5), highlight: ['P5: Queue'] },
      ],
      keywords: { 'these entries': '1 !', wait: 'P5: Queue' },
      suggestions: [{ label: 'Let R forget its placements', set: { placements: 'ignored' } }],
    }),
    step.withoutButtons('response', 'Sharing shortens the response time', {
      aliases: ['end', 'ask-private', 'private-or-shared'],
      run: 'private',
      from: END,
      at: END,
      figures: ['response'],
      show: NO_CARDS,
      compare: { run: 'pooled', from: END, at: END, highlight: ['Waiting'], place: 'below' },
      text: 'A stale entry seldom makes a job wait. Over three minutes, the same jobs need the same processor time, but in the pool they hardly wait.\n\nThat shortens the mean **response time**, from submission to completion.',
      highlight: ['Waiting'],
    }),
    step.withoutButtons('committed', 'A placed job stays in its queue', {
      run: 'busy',
      from: { ms: 52_500 },
      at: { ms: 61_000 },
      ...STAGE,
      text: 'Take a busier pool: six users share only four processors. All four are busy, so R places two new jobs in the queues of P4 and P1. But P3 finishes first, which R could not foresee. It is idle while both jobs wait.',
      ties: [
        { sentence: 'All four', at: job('jobQueued', 6, 4) },
        { sentence: 'But P3', at: job('jobFinished', 3, 2), highlight: ['P3'] },
      ],
      keywords: { 'two new jobs': 'P1: Queue' },
    }),
    step('ask-queue', 'What if there is only one queue?', {
      aliases: ['together-in-one-queue', 'one-queue'],
      from: { ms: 52_500 },
      at: { ms: 58_000 },
      ...STAGE,
      text: 'For {metric:idleWhileQueuedPercent@busy} of the time, some job waited although a processor was idle. Now all jobs wait at R instead, in one **shared queue**.',
      note: 'The run server chooses a processor when the job arrives, without knowing how long the jobs ahead of it will take. A shared queue postpones that choice until a processor is actually free, so it needs neither a forecast nor a load table. Banks use a single queue for several counters for the same reason.',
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
      from: { ms: 59_000 },
      at: { ms: 59_900 },
      ...STAGE,
      text: 'Each processor has its own queue again, and R places the jobs. Suppose that R then crashes and stays down.',
      note: 'R only names a processor: the job itself goes directly from the workstation to that processor. R’s table is **soft state**, which means that it can be rebuilt by polling the processors. A restarted or spare run server therefore needs no log. With a shared queue, R would hold the waiting jobs themselves, and a crash would lose them.',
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
      question: 'How often does a job now wait while a processor is idle?',
      run: 'one-queue',
      unit: '%',
      reveal: {
        from: { ms: 58_000 },
        to: { ms: 62_500 },
        ties: [
          { sentence: 'P4 finishes', at: job('jobStarted', 4, 4), highlight: ['P4'] },
          { sentence: 'W1’s new job', at: job('jobQueued', 1, 3), highlight: ['R: Queue'] },
        ],
      },
      metric: 'idleWhileQueuedPercent',
      choices: [
        answer('Almost never', '<', 5),
        answerBetween(
          'About half as often',
          5,
          20,
          'That would need jobs to wait for a particular processor, but any free one takes a job as soon as its request reaches R.',
        ),
        answer(
          'About as often',
          '>',
          20,
          'The load is the same, but a waiting job is no longer tied to one processor, so whichever is free first can take it.',
        ),
      ],
      because:
        'P4 finishes first, and takes the waiting jobs in turn. W1’s new job will go to whichever processor is free next. A job now waits beside an idle processor only while messages travel: for {metric:idleWhileQueuedPercent} of the time, instead of {metric:idleWhileQueuedPercent@busy}.',
    },
    {
      id: 'server-down',
      question: 'Three jobs are running, and two are waiting. What happens to them?',
      run: 'crash',
      reveal: {
        from: { ms: 59_900 },
        to: { kind: 'jobRefused', nth: -1 },
        ...JOBS,
        ties: [
          { sentence: 'They all', at: { kind: 'jobFinished', nth: -1 } },
          { sentence: 'Only R', at: { kind: 'jobRefused', nth: -1 } },
        ],
      },
      // The run's last new job is still waiting for R's answer, so one job is always unfinished.
      metric: 'jobsOpen',
      choices: [
        answer(
          'All five fail',
          '>',
          5,
          'A job goes directly from its workstation to its processor, and does not need R while it runs.',
        ),
        answerBetween(
          'Only the running ones finish',
          2,
          5,
          'That would be so with a shared queue at R, but here the jobs wait at their processors.',
        ),
        answer('All five finish', '<', 2),
      ],
      because:
        'The five jobs are already placed, and do not need R. They all finish: two on P1, one on P2 and two on P4. Only R allocates processors, so every new request times out, and its job is rejected. R is a **single point of failure** for new jobs.',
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
      ...STAGE,
      text: 'A processor looks idle until the next poll, so more jobs follow the first: the **herd effect**. For {metric:idleWhileQueuedPercent} of the time, a job waits while a processor is idle.',
      highlight: ['R: Estimates'],
      lesson: 'host-selection',
    }),
  ],
  notes,
  takeaway: {
    title: 'A pool lends idle processors to busy users',
    picture: 'shared',
    sources:
      'The pool and the run server’s scoring follow Amoeba. Arrivals are Poisson and service times are exponential. In the response-time chart, a job that still waits at the end counts with its wait so far. In the results, an unfinished job counts with its age. A rejected job never counts.',
    text: 'A burst runs on capacity that others are not using, so jobs finish sooner. A central allocator must cope with stale load information, and it is a single point of failure.',
    slider: {
      question: 'How small may the pool be before the response time doubles?',
      switch: 'pool',
      step: 'shared',
    },
    today:
      'Kubernetes also has a central scheduler, which scores the machines of a shared pool for each new job.',
    omits:
      'A processor runs one job at a time, and lost jobs are not restarted. The steps leave out the message that returns a job’s result; the Sandbox has it. The workload is synthetic.',
  },
}
