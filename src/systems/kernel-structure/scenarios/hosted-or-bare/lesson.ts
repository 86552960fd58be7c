import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import {
  above,
  is,
  type Lesson,
  metricIs,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { notes } from './notes.ts'

const DONE = { kind: 'lookupEnded' }
const CRASH = [{ time: 3_500_000, action: 'destroy', target: 'S.files' }] as const
const AFTER_CRASH = { ms: 3.6 }
const FAILED = { ...DONE, where: { word: -1 } }
const UNDISTURBED = { never: { kind: 'intervention' } }
const show = { cards: false }
const STRUCTURE = { figure: 'kernels', show }
const SERVER = { figure: 'server', show }
const BEGUN = { kind: 'lookupBegun' }
const SERVED = { kind: 'lookupServed' }
const BEFORE_CRASH = { ms: 3.4 }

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
      figure: 'route',
      show,
      run: 'hosted',
      at: SERVED,
      assumes: [is('layersRemoved', 0)],
      text: 'A **hosted system** runs as ordinary processes on Unix. In our invented example, six **daemons** relay a READ through **pipes**, which are buffers in the kernel.\n\nEach message wakes the process that receives it, which takes a **context switch**.\n\nThe READ needs seven messages, and its reply will need seven more.',
      note: 'Why so many helpers? The designers cannot change the Unix kernel, so each job that it does not do, such as finding a service or checking a request, goes into an ordinary process. Processes share no memory, so each daemon on the route adds two messages, one in each direction. This read passes six daemons, which add twelve messages to the two that cross the network.',
      ties: [{ sentence: 'The READ', at: SERVED, highlight: ['file service'] }],
      keywords: { READ: 'READ', daemons: 'invoke' },
    }),
    step('costs', 'Small costs, paid fourteen times', {
      run: 'hosted',
      at: DONE,
      figure: 'costs',
      show,
      text: 'The first three bars are what Unix adds: two copies, two system calls and a slower switch for each message. We invented these costs, which come to 1.8 ms a message.\n\nThe file service needs only 1 ms. The read takes {metric:invocationMs@hosted} because it passes through so many processes.',
      note: 'In this model, Unix charges 1 ms extra for the context switch, 0.5 ms for the two copies, and 0.3 ms for the two system calls. Fourteen messages therefore cost 25.2 ms, none of which is spent on the file.\n\nThe two bars for messages are what the same messages would cost on a kernel that was made for them: 0.25 ms within a machine, and 0.7 ms across the network. Each of these includes an ordinary context switch.',
    }),
    step.withoutButtons('bare', 'On bare hardware', {
      ...STRUCTURE,
      at: BEGUN,
      text: 'A **microkernel** replaces Unix, and itself passes messages between machines. The services are still processes, each in its own **address space**.',
      note: 'A microkernel provides little more than processes, address spaces and messages. This kernel was designed for passing messages, so it sends a request straight to the other machine.\n\nThe two network messages take 0.7 ms each, including a context switch. With 1 ms in the file service, that makes 2.4 ms.',
      ask: 'bare',
    }),
    step.withoutButtons('saved', 'What the microkernel saves', {
      run: 'hosted',
      at: DONE,
      figure: 'cost-summary',
      show,
      compare: { run: 'micro', at: DONE, place: 'below' },
      text: 'The whole saving comes from the work in Unix and from the daemons’ twelve local messages. How large it is depends on our invented costs.\n\nThe file service and the two network messages remain. The time for those messages includes two context switches, of 0.25 ms each.',
    }),
    step.withoutButtons('inside', 'A monolithic kernel', {
      ...STRUCTURE,
      run: 'mono',
      at: DONE,
      assumes: [is('build', 'monolithic')],
      text: 'In a **monolithic kernel**, the file service shares the kernel’s memory.\n\nS answers the READ without waking a process, so only one context switch remains.\n\nWe assume 0.25 ms for a switch on bare hardware, so the read takes {metric:invocationMs@mono} instead of {metric:invocationMs@micro}. A higher cost would widen the gap.',
      note: 'Unix is itself a monolithic kernel. The hosted system is slow because its daemons and its file service run outside that kernel.\n\nThe count of switches follows from the structure, but their price does not. A switch into another address space also changes the memory mapping, and the processor may have to refill its caches. The lesson on the cost of a remote call allows 2.5 ms for that. At this price, the one switch that the monolithic kernel saves would take longer than the file service and the network together.',
      from: BEGUN,
      ties: [
        { sentence: 'S answers', at: SERVED, highlight: ['*file service'] },
        { sentence: 'We assume', at: DONE, highlight: ['client'] },
      ],
      keywords: { READ: 'READ' },
    }),
    step.withoutButtons('monolithic', 'A bug in the file service', {
      ...STRUCTURE,
      at: BEFORE_CRASH,
      text: 'A bug crashes the file service while it serves a READ.',
      note: 'The hardware keeps user processes out of each other’s memory, but kernel code may write anywhere. After a fault in one of its parts, the kernel cannot know which of its data is still correct, so it halts rather than spread the damage. This is called a **kernel panic**. Mail and print do not need the file service, but they do need the kernel.',
      highlight: ['*file service'],
      ask: 'monolithic',
      from: BEGUN,
    }),
    step('isolated', 'A microkernel isolates the fault', {
      ...STRUCTURE,
      run: 'micro-crash',
      at: DONE,
      text: 'Now S has a microkernel again.\n\nThe same bug can damage only the file service’s own address space.\n\nS’s kernel sends the client an ERROR. Mail and print keep running. The extra context switch has bought **fault isolation**.',
      note: 'The faulty code could damage only its own address space, so the kernel can discard that process and carry on. The service can then be started again without a reboot. Isolation does not hide the failure, however. A repeats its read after 100 ms, and it fails. Whatever the service kept only in memory is lost.',
      suggestions: [{ label: 'Put the file service in the kernel', set: { build: 'monolithic' } }],
      historyFrom: BEGUN,
      from: BEFORE_CRASH,
      ties: [
        { sentence: 'The same', at: AFTER_CRASH, highlight: ['file service'] },
        { sentence: 'S’s kernel', at: DONE, highlight: ['mail', 'print'] },
      ],
      keywords: { damage: 'file service', ERROR: 'ERROR' },
    }),
  ],
  predictions: [
    {
      id: 'bare',
      run: 'micro',
      question:
        'In the hosted system, the read took fourteen context switches. How many does it take now?',
      metric: 'contextSwitches',
      choices: [
        answer(
          'One',
          '=',
          1,
          'The READ wakes the file service, but the client is also asleep, and the reply must wake it.',
        ),
        answer('Two', '=', 2),
        answer(
          'Four',
          '>',
          2,
          'The dashed line is crossed four times, but entering the kernel is only a system call. A context switch wakes another process.',
        ),
      ],
      reveal: {
        to: DONE,
        ties: [
          { sentence: 'The READ', at: SERVED, highlight: ['file service'] },
          { sentence: 'The DATA', at: DONE, highlight: ['client'] },
        ],
        keywords: { READ: 'READ', DATA: 'DATA' },
      },
      because:
        'The READ needs no daemon, and wakes only the file service.\n\nThe DATA wakes the client, after {metric:invocationMs}.',
    },
    {
      id: 'monolithic',
      run: 'mono-crash',
      question: 'Mail and print never use the file service. Which of S’s services run afterwards?',
      metric: 'processesAlive',
      choices: [
        answer(
          'Only mail and print',
          '=',
          2,
          'Their own address spaces protect them from other processes, but not from a failure of the kernel that runs them.',
        ),
        answer('None of them', '=', 0),
        answer(
          'All: the kernel restarts the file service',
          '=',
          3,
          'The bug may have damaged any of the kernel’s data, so no intact part is left that could restart the service.',
        ),
      ],
      reveal: {
        to: AFTER_CRASH,
        ties: [{ sentence: 'It halts', at: AFTER_CRASH, highlight: ['mail', 'print'] }],
        keywords: { stops: 'mail' },
      },
      because:
        'Nothing protects a kernel from its own parts.\n\nIt halts, and every process on S stops.',
    },
  ],
  invariants: ['same-answer', 'fault-isolation'],
  suggestions: [
    { label: 'Remove copies and system calls', set: { layersRemoved: 2 } },
    { label: 'Slow one daemon', set: { slowDaemonMs: 20 } },
    { label: 'Crash the file service', action: 'destroy', target: 'S.files', at: BEFORE_CRASH },
  ],
  outcomes: [
    outcome('The kernel panics', {
      when: [{ occurs: { kind: 'kernelPanic' } }],
      witness: { kind: 'processDestroyed', entity: 'S.*', nth: -1 },
      figures: ['kernels'],
      show,
      text: 'The file service is part of the kernel, so its crash stops every process on S.',
    }),
    outcome('One service fails, and the others survive', {
      when: [metricIs('processesAlive', '=', 2)],
      witness: FAILED,
      figures: ['kernels'],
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
      highlight: ['slower switches'],
      text: 'The read takes {metric:invocationMs}, but every message still pays for a context switch.',
    }),
  ],
  notes,
  takeaway: {
    title: 'Isolation costs context switches',
    text: 'Each process on a request’s way costs context switches. Our read took fourteen in the hosted system, two on a **microkernel**, and one on a **monolithic kernel**.\n\nIn return, a service in its own process can crash without stopping the others.',
    picture: {
      ...SERVER,
      run: 'micro-crash',
      at: AFTER_CRASH,
      invariants: [],
      compare: { run: 'mono-crash', at: AFTER_CRASH, place: 'below' },
    },
    slider: {
      question: 'How many layers must go to halve the time of a read?',
      switch: 'layersRemoved',
      step: 'costs',
    },
    today:
      'The seL4 microkernel also leaves file systems and drivers to processes, which can fail separately.',
    sources:
      'Mullender (1988) compares systems on top of Unix with systems on bare hardware. The daemons and the costs of Unix are invented, and the 0.25 ms of a context switch is an assumption.',
    omits: 'Unix itself is not simulated: each message is charged a fixed cost for it.',
  },
}
