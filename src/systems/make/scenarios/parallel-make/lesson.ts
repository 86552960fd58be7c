import {
  answer,
  answerBetween,
  atLeast,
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
    step('graph', 'Parallel make', {
      at: { ms: 0 },
      text: 'A makefile defines a **dependency graph** of jobs. The master M can give independent jobs to different workers. How much faster is the build?\n\nThe job times are invented, not measured.',
      figure: 'dependencies',
      highlight: ['M', 'Workers'],
    }),
    step('critical', 'The critical path', {
      at: { kind: 'makeBegun' },
      text: 'A job is **ready** once its prerequisites are built.\n\nThe longest chain of dependent jobs is the **critical path**, drawn dark: {metric:criticalPathSeconds} out of {metric:workSeconds} of work. It cannot run in parallel.',
      figure: 'dependencies',
      highlight: ['M: Ready'],
      look: ['*'],
    }),
    step('given', 'Idle workers ask for jobs', {
      at: { kind: 'inputRead' },
      when: [is('placement', 'asks')],
      text: 'Each worker sends GET JOB, and M replies with a ready job. This **self-scheduling** needs no load information: a worker that asks is idle.',
      figure: 'sequence',
      highlight: ['GET JOB', 'BUILD *'],
      look: ['*'],
    }),
    step('named', 'The run server places each job', {
      at: { kind: 'jobTaken' },
      when: [is('placement', 'run-server')],
      text: 'M runs up to {switch:virtualProcessors} jobs at once, one per **virtual processor**. For each, the run server R picks a host from its load table. Its own placements are {switch:placements}.',
      figure: 'sequence',
      highlight: ['USE *', 'BUILD *'],
      look: ['*'],
    }),
    step('together', 'All workers share one file server', {
      at: { kind: 'inputRead', nth: 4 },
      text: 'Each worker reads its input files from F. F has one disk, so simultaneous reads **queue**, however many workers there are.',
      figure: 'sequence',
      highlight: ['F: Reading', 'file *'],
      look: ['*'],
    }),
    step('shared', 'Two jobs share one host', {
      at: { kind: 'jobTaken', where: { jobs: 2 } },
      when: [is('placement', 'run-server')],
      text: 'R learns that a job has finished only when it polls. For {metric:idleWhileSharedPercent} of this build, one host has several jobs while another is idle.',
      figure: 'load-table',
      highlight: ['Estimate'],
      look: ['*'],
    }),
    step('stale', 'A missing dependency is a race', {
      at: { kind: 'violation', entity: 'prerequisites-first' },
      when: [is('graph', 'missing')],
      text: 'The makefile omits a dependency, so a job reads a generated file **before it is built**. It gets the old contents, with no error.',
      highlight: ['Workers'],
    }),
    step('made', 'Workers stay busy while jobs are ready', {
      at: { kind: 'jobOpen', nth: 12 },
      when: [is('placement', 'asks')],
      text: 'A worker that finishes a job gets the next ready one at once. Long and short jobs even out without any planning.',
      highlight: ['Workers', 'M: Ready'],
      look: ['*'],
    }),
    step('biggest-last', 'A straggler holds up the build', {
      at: { kind: 'change:value', entity: 'M.master/jobs*', where: { after: 2 } },
      when: [
        is('program', 'lesson'),
        is('order', 'as-given'),
        is('placement', 'asks'),
        atLeast('processors', 2),
        atLeast('biggestFactor', 2),
      ],
      text: 'big.o comes last in the makefile and is the longest job. No job is ready, because the final link needs big.o. The other workers are **idle**.',
      highlight: ['big.o', 'idle'],
      look: ['*'],
    }),
    step('biggest-first', 'Critical path first', {
      at: { kind: 'jobDone', nth: 6 },
      when: [is('program', 'lesson'), is('order', 'longest-first')],
      text: 'M starts the job with the longest remaining chain first, so short jobs can run alongside it.',
      highlight: ['big.o'],
      look: ['*'],
    }),
    step('link', 'Idle workers limit the speedup', {
      at: { kind: 'makeEnded' },
      when: [is('answers', 'when-done')],
      text: 'The gaps in the chart are idle workers: {metric:processorsIdlePercent} of the pool’s time.\n\nSome jobs, such as the final link, must run alone. But waiting for a long job that started late is a **scheduling loss**, which a better order avoids.',
      highlight: ['Workers'],
      look: ['*'],
    }),
    step('end-believed', 'M finishes too early', {
      at: { kind: 'makeEnded' },
      when: [is('placement', 'run-server'), is('answers', 'when-begun')],
      text: 'In this faulty variant a host replies when it starts a job. M believes that the build is complete, and jobs read **outdated files**.',
      highlight: ['M', 'Workers'],
      look: ['*'],
    }),
    step('end', 'Two lower bounds', {
      at: { kind: 'makeEnded' },
      when: [is('answers', 'when-done')],
      text: 'From its first job, the build took **{metric:makespanSeconds}**. One processor would need at least the total work.\n\nNo schedule can beat the work divided by the processors, or the critical path. File I/O and the order of the jobs add to that.',
      figure: 'bounds',
      highlight: ['Build time'],
      look: ['*'],
    }),
    step('due', 'An edit makes targets out of date', {
      at: { kind: 'remakeBegun' },
      when: [isNot('touched', 'nothing')],
      text: 'M compares modification times. Targets that depend on the edited file must be rebuilt: {metric:jobsMadeAgain} of them.',
      highlight: ['M'],
      look: ['*'],
    }),
    step('up-to-date', 'An incremental build', {
      at: { kind: 'remakeEnded' },
      when: [isNot('touched', 'nothing')],
      text: 'The rebuild took {metric:remakeSeconds}, and the full build {metric:makespanSeconds}.',
      highlight: ['M'],
      look: ['*'],
    }),
    step('ask-more', 'What if every job has a processor?', {
      at: { kind: 'programRead', nth: -1 },
      text: 'A job must still wait for its prerequisites.',
      figure: 'dependencies',
      highlight: ['Workers'],
      look: ['*'],
      ask: 'unlimited',
    }),
    step('ask-crash', 'What if a worker crashes?', {
      at: { kind: 'programRead', nth: -1 },
      text: 'Finished files are on F, and M probes its busy workers.',
      highlight: ['F: Built', 'Workers'],
      look: ['*'],
      ask: 'crash',
    }),
  ],
  predictions: [
    {
      id: 'unlimited',
      question:
        'Our example has 72.5 s of work and a critical path of 13 s. How long does it take on 24 processors?',
      overrides: { ...DEFAULTS, processors: 24 },
      unit: 's',
      premise: [
        metricIs('criticalPathSeconds', '=', 13),
        metricIs('workSeconds', '>', 72),
        metricIs('workSeconds', '<', 73),
      ],
      reveal: {
        from: { ms: 0 },
        to: { kind: 'makeEnded' },
        figure: 'bounds',
        highlight: ['Critical path', 'Build time'],
      },
      metric: 'makespanSeconds',
      choices: [
        answer('About 3 s: the work divided by 24', '<', 13),
        answerBetween('Somewhat more than 13 s', 13, 26),
        answer('More than twice the critical path', '>', 26),
      ],
      because:
        'More workers cannot shorten the critical path: this is **Amdahl’s law**. The rest is file I/O, because all workers queue at F at the same time.',
    },
    {
      id: 'crash',
      question:
        'P2, one of four workers, crashes during its second job and stays down. Which jobs run again?',
      overrides: { ...DEFAULTS },
      interventions: [{ time: 8000000000, action: 'crash', target: 'P2' }],
      premise: [
        {
          occurs: {
            kind: 'crash',
            entity: 'P2',
            after: { kind: 'jobOpen', entity: 'P2.builder/job2' },
          },
        },
        { never: { kind: 'jobClose', entity: 'P2.builder/job2', where: { wasBuilt: true } } },
      ],
      reveal: {
        from: { ms: 0 },
        to: { kind: 'makeEnded' },
        highlight: ['P2', 'm10.o', 'M: Requeued'],
      },
      metric: 'targetsRebuilt',
      choices: [
        answer('None', '=', 0),
        answer('Only the interrupted job', '=', 1),
        answer('Both of P2’s jobs', '>', 1),
      ],
      because:
        'M’s probe times out, and it requeues the job for another worker. Compiling is **idempotent**, so the output is the same.',
    },
  ],
  invariants: ['prerequisites-first', 'same-output', 'make-finishes'],
  suggestions: [
    { label: 'Schedule the critical path first', set: { order: 'longest-first' } },
    { label: 'Crash the file server', action: 'crash', target: 'F', at: { kind: 'jobDone' } },
    { label: 'Omit a dependency', set: { graph: 'missing' } },
  ],
  outcomes: [
    outcome('The build fails', {
      when: [{ occurs: { kind: 'makeFailed' } }],
      text: 'The file server, the run server or all workers stayed unavailable. After retrying, make reports a failure.',
    }),
    outcome('The build recovers', {
      when: [{ occurs: { kind: 'makeEnded' } }, metricIs('targetsRebuilt', '>', 0)],
      text: 'M reassigned the work that it presumed lost. Jobs restarted: {metric:targetsRebuilt}. Build time: {metric:makespanSeconds}.',
      lesson: 'slow-or-dead',
    }),
    outcome('The build completes', {
      when: [{ occurs: { kind: 'makeEnded' } }],
      text: 'No job ran twice. Build time: {metric:makespanSeconds}.',
    }),
    outcome('The master is a single point of failure', {
      when: [{ occurs: { kind: 'crash', entity: 'M' } }],
      text: 'Only M knew the schedule. Finished files remain on F, but the build stops.',
    }),
    outcome('The build does not finish', {
      when: [{ never: { kind: 'makeEnded' } }],
      text: 'The goal was not built by the end of the run.',
    }),
  ],
  takeaway: {
    text: 'Speedup is limited by the number of processors, the critical path and any shared server. Idempotent jobs make recovery simple: run them again.',
    today: 'make -j, Bazel, and task scheduling in MapReduce and Spark.',
    omits:
      'Real compilers: the workload is invented, so its speedups are illustrations. Failure timeouts are scaled down for teaching: 6 to 20 s, where Amoeba waited 220 s.',
    next: 'processor-pool',
  },
}
