import {
  answer,
  answerBetween,
  outcome,
  run,
  step,
} from '../../../../scenario/document/authoring/lesson-parts.ts'
import {
  atLeast,
  is,
  type Lesson,
  metricIs,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { notes } from './notes.ts'

const BUILT = { kind: 'makeEnded' }
const SCHEDULE = { figures: ['schedule'], show: { messages: ['BUILD*'] } }
const ENDED = { occurs: BUILT }
const TOTALS =
  'The build took {metric:makespanSeconds}, and its critical path is {metric:criticalPathSeconds}. The workers were idle for {metric:processorsIdlePercent} of the time.'
const M_CRASHES = { kind: 'crash', entity: 'M' }

/** A user's own makefile keeps the steps on the main run, so those must suit any makefile. */ const FIRST_JOB =
  { kind: 'jobOpen' }
const TWELFTH_JOB = { ...FIRST_JOB, nth: 12 }
const started = (label: string) => ({ ...FIRST_JOB, where: { label } })
const jobsLeft = (after: number) => ({
  kind: 'change:value',
  entity: 'M.master/jobs*',
  where: { after },
})
/** Every other object is built, and the last worker begins to save its own. */
const STRAGGLER_SAVES = {
  kind: 'sendOpen',
  entity: 'P*.builder/send*',
  after: jobsLeft(2),
}
const EIGHT_WORKERS = { label: 'Use eight workers', set: { processors: 8 } }

export const lesson: Lesson = {
  runs: [
    run('as-given', 'Four workers, in the makefile’s order'),
    run('critical-first', 'Four workers, critical path first', {
      overrides: { order: 'longest-first' },
    }),
    run('many', '24 workers', { overrides: { processors: 24 } }),
    run('crash', 'P2 crashes', { interventions: [{ time: 9.9e9, action: 'crash', target: 'P2' }] }),
  ],
  story: [
    step('graph', 'A makefile is a graph of jobs', {
      aliases: ['graph-of-lua', 'stale', 'edited', 'due', 'up-to-date'],
      at: { kind: 'makeBegun' },
      text: 'A job is **ready** once its prerequisites are built, and ready jobs can run in parallel.\n\nThe chain of dependent jobs that takes longest is the **critical path**. It accounts for {metric:criticalPathSeconds} of the {metric:workSeconds} of work.',
      figures: ['dependencies'],
      show: { cards: false },
      suggestions: [{ label: 'Omit a dependency', set: { graph: 'missing' } }],
    }),
    step('made', 'Workers stay busy while jobs are ready', {
      aliases: ['given', 'named', 'shared', 'together', 'made-there', 'eight'],
      from: FIRST_JOB,
      at: TWELFTH_JOB,
      ...SCHEDULE,
      text: 'The master M gives each worker a job from its queue of ready jobs. A job reads its inputs from the file server F, computes, and writes its result to F. As soon as a worker is done, it gets the next one.',
      note: 'Why not divide the jobs among the workers in advance? The jobs differ in length, and some become ready only later, so a fixed division could leave one worker with a backlog while another is idle. With a shared queue, a worker that gets short jobs simply takes more of them. This is the **master–worker** pattern, and it needs no estimate of any job’s time.',
      ties: [{ sentence: 'As soon', at: { kind: 'jobDone' }, highlight: ['M: Ready'] }],
      keywords: { 'ready jobs': 'M: Ready jobs' },
      invariants: ['prerequisites-first'],
      suggestions: [
        { label: 'Crash the file server now', action: 'crash', target: 'F' },
        { label: 'Crash the master now', action: 'crash', target: 'M' },
      ],
    }),
    step('biggest-last', 'A straggler holds up the build', {
      run: 'as-given',
      from: TWELFTH_JOB,
      at: STRAGGLER_SAVES,
      ...SCHEDULE,
      assumes: [atLeast('processors', 2), atLeast('biggestFactor', 4)],
      slider: { switch: 'processors', metric: 'makespanSeconds', min: 2, max: 8 },
      text: 'M hands out the jobs in the makefile’s order. The longest, big.o, comes late. The final job, which links the program, needs it, so the queue runs empty. Three workers stand idle while they wait for this **straggler**.',
      highlight: ['big.o', 'idle'],
      ties: [
        { sentence: 'The longest', at: started('big.o') },
        { sentence: 'The final', at: jobsLeft(2), highlight: ['M: Ready'] },
      ],
      suggestions: [
        { label: 'Make big.o as short as the others', set: { biggestFactor: 1 } },
        EIGHT_WORKERS,
      ],
    }),
    step('end', 'Two lower bounds', {
      aliases: [
        'link',
        'link-all-the-same',
        'end-named',
        'end-believed',
        'end-missing',
        'critical',
      ],
      when: [is('answers', 'when-done')],
      at: BUILT,
      ...SCHEDULE,
      figures: ['schedule-bounds'],
      assumes: [atLeast('processors', 2), is('touched', 'nothing')],
      text: 'No schedule can beat the critical path, {metric:criticalPathSeconds}. Nor can it beat the total work, {metric:workSeconds}, divided among the workers. This build takes longer than both, **{metric:makespanSeconds}**, because of file I/O and idle workers.',
      note: 'Let W be the total work, and p the number of workers. Each worker does at most one second of work per second, so the build takes at least W ÷ p. The jobs of the critical path must run one after another, so it also takes at least their sum. These are only lower bounds: jobs cannot be split, so even the best schedule may leave workers idle.',
      ties: [{ sentence: 'This build', at: BUILT }],
      keywords: { 'total work': 'work ÷ *' },
    }),
    step('biggest-first', 'Start the critical path first', {
      run: 'critical-first',
      from: FIRST_JOB,
      at: BUILT,
      ...SCHEDULE,
      text: 'Now M starts big.o first. The short jobs run beside it, and only the final link runs alone. The same workers finish in **{metric:makespanSeconds}** instead of {metric:makespanSeconds@as-given}.',
      note: 'A long job that starts early runs beside the short ones, whereas a long job that starts late runs alone. Short jobs are best kept for the end, where they fill the gaps. This rule is a heuristic, and does not always give the shortest schedule. It also needs the jobs’ times in advance, which a real build tool can only estimate, for example from the previous build.',
      highlight: ['big.o'],
      ties: [
        { sentence: 'The short', at: TWELFTH_JOB },
        { sentence: 'The same', at: BUILT },
      ],
    }),
    step('ask-more', 'What if every job has a processor?', {
      from: FIRST_JOB,
      at: { ms: 5000 },
      ...SCHEDULE,
      figures: ['schedule-excerpt'],
      text: 'Now 24 workers share the {metric:workSeconds} of work, in the makefile’s order again. All ready jobs start at once, and read from F.',
      ask: 'unlimited',
      suggestions: [{ label: 'Make big.o as short as the others', set: { biggestFactor: 1 } }],
    }),
    step('ask-crash', 'What if a worker crashes?', {
      aliases: ['taken-for-made'],
      from: { ms: 6000 },
      at: { ms: 9890 },
      ...SCHEDULE,
      text: 'With four workers again, P2 builds m7.o and then starts on m10.o.',
      note: 'M cannot tell a crashed worker from one that is cut off, so the first attempt may have finished, or may still be running. Repeating it is safe because a compilation reads its sources and replaces its output: two runs leave the same file as one, provided that each replaces it in a single step. A job that appended to a file or sent mail could not simply be run again.',
      ask: 'crash',
      suggestions: [{ label: 'Crash P3 too', action: 'crash', target: 'P3' }],
    }),
  ],
  predictions: [
    {
      id: 'unlimited',
      question: 'How long does the build take?',
      run: 'many',
      unit: 's',
      reveal: {
        from: { ms: 5000 },
        to: BUILT,
        highlight: ['big.o'],
        ties: [{ sentence: 'In all', at: BUILT }],
      },
      metric: 'makespanSeconds',
      choices: [
        answer(
          'Less than 10 s',
          '<',
          10,
          'Dividing the work by 24 assumes that a job can be split, but one worker must compile all of big.o.',
        ),
        answerBetween(
          'About 13 s',
          10,
          16,
          'The critical path counts only computing, but every job also reads and writes files, and all of them share F.',
        ),
        answer('More than 16 s', '>', 16),
      ],
      because:
        'The workers queue at F, so big.o spends 4 s reading, against 0.3 s with four workers. In all, the build takes {metric:makespanSeconds}, although the critical path has only {metric:criticalPathSeconds} of work.',
    },
    {
      id: 'crash',
      question: 'P2 now crashes and stays down. Which jobs run again?',
      run: 'crash',
      reveal: {
        from: { ms: 9890 },
        to: { ms: 24_000 },
        highlight: ['m10.o'],
        ties: [{ sentence: 'When P2', at: { ...started('m10.o'), nth: 2 } }],
      },
      metric: 'targetsRebuilt',
      choices: [
        answer(
          'Both m7.o and m10.o',
          '=',
          2,
          'A worker keeps no results of its own: P2 wrote m7.o to the file server before it took its next job.',
        ),
        answer('Only m10.o', '=', 1),
        answer(
          'Neither of them',
          '=',
          0,
          'P2 never wrote m10.o, and the program cannot be linked without it.',
        ),
      ],
      because:
        'The finished m7.o is safe on F, but P2 never saved m10.o. When P2 stays silent, M gives that job to P3. Compiling is **idempotent**, so running a job again does no harm.',
    },
  ],
  invariants: ['prerequisites-first', 'same-output', 'make-finishes'],
  suggestions: [EIGHT_WORKERS],
  outcomes: [
    outcome('The build fails', {
      when: [{ occurs: { kind: 'makeFailed' } }],
      witness: { kind: 'makeFailed' },
      figures: ['schedule'],
      highlight: ['build failed'],
      text: 'A job needs the master, a worker and the file server. One of these stays out of reach, so after retrying, make reports a failure.',
    }),
    outcome('A missing dependency is a race', {
      when: [is('graph', 'missing')],
      witness: { kind: 'violation', entity: 'prerequisites-first' },
      figures: ['dependencies'],
      highlight: ['lexer.o', 'tables.h'],
      text: 'The makefile no longer says that lexer.o needs tables.h. It is now one of the independent jobs, so the two run at once. The compiler gets the old contents, and nobody reports an error.',
    }),
    outcome('The build recovers', {
      when: [ENDED, metricIs('targetsRebuilt', '>', 0)],
      witness: BUILT,
      ...SCHEDULE,
      text: 'M reassigned the work that it presumed lost, and the build took {metric:makespanSeconds}.',
      lesson: 'slow-or-dead',
    }),
    outcome('Without the straggler, the workers stay busy', {
      when: [is('biggestFactor', 1), metricIs('processorsIdlePercent', '<', 20)],
      witness: BUILT,
      ...SCHEDULE,
      text: TOTALS,
    }),
    outcome('Eight workers are often idle', {
      when: [is('processors', 8), metricIs('processorsIdlePercent', '>', 40)],
      witness: BUILT,
      ...SCHEDULE,
      text: TOTALS,
    }),
    outcome('The build completes', {
      when: [ENDED],
      witness: BUILT,
      ...SCHEDULE,
      text: TOTALS,
    }),
    ...[{ kind: 'jobClose', after: M_CRASHES, nth: -1 }, M_CRASHES].map((witness) =>
      outcome('The master is a single point of failure', {
        when: [{ occurs: M_CRASHES }, { never: BUILT }],
        witness,
        figures: ['schedule'],
        text: 'Only M knew the schedule. The workers finish the jobs that they have, but get no more, so the build stops.',
      }),
    ),
  ],
  notes,
  takeaway: {
    sandbox: 'whole-system',
    title: 'Keep workers busy, and start the critical path first',
    picture: {
      run: 'as-given',
      at: BUILT,
      ...SCHEDULE,
      show: { cards: false },
      highlight: ['big.o'],
      compare: { run: 'critical-first', at: BUILT, highlight: ['big.o'], place: 'below' },
    },
    sources:
      'Parallel make on a processor pool follows Baalbergen’s work on Amoeba (1986). All job times are invented, so the speedups are illustrations. Times are counted from the first job, after make has read the makefile.',
    text: 'Speedup is limited by the number of processors, any shared server, and the critical path, which acts like the serial part in **Amdahl’s law**. Idempotent jobs make recovery simple: run them again.',
    slider: {
      question: 'From how many processors does the build stop getting faster?',
      switch: 'processors',
      step: 'made',
    },
    today:
      'Bazel also runs a build’s independent jobs in parallel, and can send them to a pool of machines.',
    omits:
      'The model runs no real compiler. Failure timeouts are scaled down for teaching: 6 to 20 s, where Amoeba waited 220 s.',
  },
}
