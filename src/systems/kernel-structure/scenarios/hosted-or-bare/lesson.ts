import {
  answer,
  answerBetween,
  atLeast,
  atMost,
  is,
  type Lesson,
  metricIs,
  outcome,
  step,
} from '../../../../document/shorthand.ts'

const DONE = { kind: 'lookupEnded' }
const SUCCEEDED = { ...DONE, where: { word: 1001 } }
const DAEMONS = [is('build', 'hosted'), atMost('layersRemoved', 3), atLeast('legsPerInvocation', 4)]
const CRASH = {
  interventions: [{ time: 3_500_000, action: 'destroy', target: 'S.files' }],
  premise: [{ occurs: { kind: 'processDestroyed', entity: 'S.files' } }],
  metric: 'processesAlive',
  choices: [answer('They keep running', '=', 2), answer('They stop too', '=', 0)],
}

export const lesson: Lesson = {
  story: [
    step('problem', 'What should the system run on?', {
      at: { ms: 0 },
      text: 'A client on A reads from the file service on S.\n\nA **hosted system** runs as ordinary Unix processes, which is quick to build. The alternative is to write a kernel for the bare hardware.',
      figure: 'structures',
      highlight: ['Hosted'],
    }),
    step('request', 'The request passes through daemons', {
      at: { kind: 'lookupServed' },
      when: DAEMONS,
      text: 'Unix knows nothing of remote calls, so **daemons** relay the READ, one lane each.\n\nOnly one arrow crosses the Ethernet. The others are pipes within a machine.',
      highlight: ['READ*'],
    }),
    step('reply', 'The reply takes the same route', {
      at: SUCCEEDED,
      text: 'The DATA returns the way the request came. The read took {metric:invocationMs}, of which the file service needed 1 ms.',
      highlight: ['DATA*'],
    }),
    step('costs', 'Where the time goes', {
      at: SUCCEEDED,
      figure: 'costs',
      text: 'On Unix, every message costs two pipe copies, two system calls and a process switch.\n\nIn this run they take {metric:hostSharePercent} of the time.',
    }),
    step('bare', 'On bare hardware', {
      at: DONE,
      figure: 'structures',
      highlight: ['Microkernel'],
      text: 'A **microkernel** passes messages itself and leaves services at user level.',
      ask: 'bare',
    }),
    step('monolithic', 'A monolithic kernel', {
      at: DONE,
      text: 'A **monolithic kernel** contains the file service too, which saves one more context switch.',
      figure: 'structures',
      highlight: ['Monolithic'],
      ask: 'monolithic',
    }),
    step('isolated', 'The same bug on a microkernel', {
      at: DONE,
      text: 'At user level, each service has its own address space.',
      figure: 'structures',
      highlight: ['Microkernel'],
      ask: 'isolated',
    }),
  ],
  predictions: [
    {
      id: 'bare',
      question:
        'With 14 messages and the default Unix costs, a read takes about 30 ms. How long does it take on a microkernel?',
      overrides: { build: 'microkernel' },
      premise: [is('build', 'microkernel')],
      metric: 'invocationMs',
      unit: 'ms',
      choices: [
        answerBetween('Almost as long', 20.01, 1000),
        answerBetween('About half as long', 6.01, 20),
        answerBetween('A tenth as long, or less', 0, 6),
      ],
      reveal: { to: DONE, figure: 'sequence', highlight: ['READ', 'DATA', 'took*'] },
      because:
        'Two messages replace fourteen, and neither passes through Unix. The network and the file service are no faster than before.',
    },
    {
      ...CRASH,
      id: 'monolithic',
      question:
        'A bug crashes the file service inside a monolithic kernel. What happens to the mail and print services on S?',
      overrides: { build: 'monolithic' },
      reveal: { to: { kind: 'timerEnd' }, figure: 'sequence', highlight: ['kernel panic', 'S'] },
      because:
        'Nothing protects a kernel from its own parts. It panics, and every process on S stops.',
    },
    {
      ...CRASH,
      id: 'isolated',
      question: 'The file service crashes on a microkernel. What happens to mail and print?',
      overrides: { build: 'microkernel' },
      reveal: { to: DONE, figure: 'sequence', highlight: ['running', 'process crashes'] },
      because:
        'Only one process ends. The kernel survives and tells the client that the service is gone. This is **fault isolation**.',
    },
  ],
  invariants: ['same-answer', 'fault-isolation'],
  suggestions: [
    { label: 'Remove copies and system calls', set: { layersRemoved: 2 } },
    { label: 'Slow one daemon', set: { slowDaemonMs: 20 } },
    { label: 'Crash the file service', action: 'destroy', target: 'S.files', at: { ms: 3.5 } },
  ],
  outcomes: [
    outcome('The kernel panics', {
      when: [{ occurs: { kind: 'kernelPanic' } }],
      text: 'The file service was part of the kernel, so its crash stops every process on S.',
    }),
    outcome('One service fails, the others survive', {
      when: [metricIs('processesAlive', '=', 2)],
      text: 'The failed service had its own address space, so the rest of S keeps running.',
    }),
    outcome('A read fails', {
      when: [{ occurs: { ...DONE, where: { word: -1 } } }],
      text: 'A read needs every process on its route. One did not answer, so the client gets an error.',
    }),
  ],
  takeaway: {
    text: 'Hosting a distributed system on another operating system can make it ten times slower. On bare hardware, a **microkernel** is slightly slower than a **monolithic kernel**, but isolates its services’ faults.',
    today:
      'Linux is monolithic; seL4 and QNX are microkernels; service meshes relay through daemons.',
    omits: 'Unix itself: its costs are illustrative parameters, not measurements.',
    next: 'semaphores-and-threads',
  },
}
