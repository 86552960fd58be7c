import { answer, answerBetween, outcome, run, step } from '../../../../document/lesson-parts.ts'
import { above, type Lesson, metricIs } from '../../../../document/shorthand.ts'

const DONE = { kind: 'lookupEnded' }
const CRASH = [{ time: 3_500_000, action: 'destroy', target: 'S.files' }] as const
const AFTER_CRASH = { ms: 3.6 }
const FAILED = { ...DONE, where: { word: -1 } }
const UNDISTURBED = { never: { kind: 'intervention' } }
const show = { cards: false }
const STRUCTURE = { figure: 'structures', show }
const SERVER = { figure: 'server', show }

export const lesson: Lesson = {
  runs: [
    run('hosted', 'Hosted on Unix'),
    run('micro', 'Microkernel', { overrides: { build: 'microkernel' } }),
    run('mono', 'Monolithic kernel', { overrides: { build: 'monolithic' } }),
    run('micro-crash', 'Microkernel', {
      overrides: { build: 'microkernel' },
      interventions: CRASH,
    }),
    run('mono-crash', 'Monolithic kernel', {
      overrides: { build: 'monolithic' },
      interventions: CRASH,
    }),
  ],
  story: [
    step('problem', 'One read, fourteen messages', {
      aliases: ['request', 'reply'],
      ...STRUCTURE,
      run: 'hosted',
      at: DONE,
      text: 'A **hosted system** runs as ordinary Unix processes, which is quick to build. Unix knows nothing of remote calls, so six **daemons** relay the client’s READ to the file service, and the DATA back.\n\nTwo of the fourteen messages cross the network. The others pass through **pipes**, which are buffers in the Unix kernel.',
      highlight: ['client'],
    }),
    step('costs', 'Where the time goes', {
      run: 'hosted',
      at: DONE,
      figure: 'costs',
      show,
      text: 'On Unix, every message costs two pipe copies, two system calls and a context switch. Together they take {metric:hostSharePercent@hosted} of the time.\n\nTwelve local messages only serve the daemons. The file service and the two network messages need little time.',
      highlight: ['file service'],
    }),
    step.withoutButtons('bare', 'On bare hardware', {
      ...STRUCTURE,
      at: { kind: 'lookupBegun' },
      text: 'A **microkernel** replaces Unix and passes messages between machines itself. The services remain user processes.',
      highlight: ['*microkernel'],
      ask: 'bare',
    }),
    step.withoutButtons('inside', 'A monolithic kernel', {
      ...SERVER,
      run: 'micro',
      at: DONE,
      compare: { run: 'mono', at: DONE, place: 'below', highlight: ['*file service'] },
      text: 'A **monolithic kernel** contains the file service too, below the boundary between user and kernel mode. That saves a context switch.\n\nThe read takes {metric:invocationMs@mono} instead of {metric:invocationMs@micro}.',
      highlight: ['file service'],
    }),
    step.withoutButtons('monolithic', 'A bug in the file service', {
      ...STRUCTURE,
      at: { ms: 3.4 },
      text: 'The file service, inside the kernel, is about to crash while it serves the READ.',
      highlight: ['*file service'],
      ask: 'monolithic',
    }),
    step('isolated', 'A microkernel isolates the fault', {
      ...STRUCTURE,
      run: 'micro-crash',
      at: DONE,
      text: 'The same bug strikes on a microkernel, where each service has its own address space. Only that process ends: mail and print keep running, and S’s kernel answers the client with an ERROR.\n\nThis is **fault isolation**.',
      highlight: ['mail', 'print'],
      suggestions: [{ label: 'Put the file service in the kernel', set: { build: 'monolithic' } }],
      invariants: ['fault-isolation'],
    }),
  ],
  predictions: [
    {
      id: 'bare',
      run: 'micro',
      question:
        'The network and the file service are no faster. How long does the 30 ms read take now?',
      metric: 'invocationMs',
      unit: 'ms',
      choices: [
        answerBetween('Almost as long', 20.01, 1000),
        answerBetween('About half as long', 6.01, 20),
        answerBetween('A tenth as long, or less', 0, 6),
      ],
      reveal: {
        to: DONE,
        highlight: ['client'],
        compare: { at: DONE, figures: ['costs'], place: 'below' },
      },
      because:
        'The twelve local messages are gone, and so are the pipes and Unix’s context switches. Only the file service and the two network messages remain.',
    },
    {
      id: 'monolithic',
      run: 'mono-crash',
      question: 'Mail and print are user processes that never use it. What happens to them?',
      metric: 'processesAlive',
      choices: [
        answer('Both of them stop', '=', 0),
        answer('One of them stops', '=', 1),
        answer('Both keep running', '=', 2),
      ],
      reveal: { to: AFTER_CRASH, highlight: ['mail', 'print'] },
      because:
        'Nothing protects a kernel from its own parts. It panics, and every process on S stops.',
    },
  ],
  invariants: ['same-answer', 'fault-isolation'],
  suggestions: [
    { label: 'Remove copies and system calls', set: { layersRemoved: 2 } },
    { label: 'Slow one daemon', set: { slowDaemonMs: 20 } },
    { label: 'Crash the file service', action: 'destroy', target: 'S.files', at: { ms: 3.4 } },
  ],
  outcomes: [
    outcome('The kernel panics', {
      when: [{ occurs: { kind: 'kernelPanic' } }],
      witness: { kind: 'processDestroyed', entity: 'S.*', nth: -1 },
      figures: ['structures'],
      show,
      text: 'The file service is part of the kernel, so its crash stops every process on S.',
    }),
    outcome('One service fails, and the others survive', {
      when: [metricIs('processesAlive', '=', 2)],
      witness: FAILED,
      figures: ['structures'],
      show,
      text: 'The failed service had its own address space, so the rest of S keeps running. The client gets an error.',
    }),
    outcome('One slow daemon delays the whole read', {
      when: [{ occurs: { kind: 'layerCrossed', where: { activity: 'slow daemon' } } }, UNDISTURBED],
      witness: DONE,
      figures: ['costs'],
      show,
      highlight: ['slow daemon'],
      text: 'The daemons work one after another, so the delay adds to the read, which takes {metric:invocationMs}.',
    }),
    outcome('Each message costs less', {
      when: [
        above('layersRemoved', 0),
        { occurs: { kind: 'layerCrossed', where: { activity: 'process switches' } } },
        UNDISTURBED,
      ],
      witness: DONE,
      figures: ['costs'],
      show,
      highlight: ['context switches'],
      text: 'The read takes {metric:invocationMs}, but every message still pays for a context switch.',
    }),
  ],
  takeaway: {
    title: 'A microkernel pays a little for isolation',
    text: 'Hosting a distributed system on Unix made a read more than ten times slower. On bare hardware, a **microkernel** is slightly slower than a **monolithic kernel**, but a service that crashes takes nothing else with it.',
    picture: {
      ...SERVER,
      run: 'micro-crash',
      at: AFTER_CRASH,
      compare: { run: 'mono-crash', at: AFTER_CRASH, place: 'below' },
    },
    today:
      'Linux is monolithic; seL4 and QNX are microkernels; service meshes relay through daemons.',
    sources:
      'Mullender (1988) compares systems on top of Unix with systems on bare hardware. The daemons’ names and the costs of Unix are illustrative, not measurements.',
    omits: 'Unix itself is not simulated: each message is charged a fixed cost for it.',
    next: 'semaphores-and-threads',
  },
}
