import {
  answer,
  answerBetween,
  outcome,
  run,
  step,
} from '../../../../scenario/document/authoring/lesson-parts.ts'
import { is, type Lesson, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { notes } from './notes.ts'

const activity = (label: string, nth = 1) => ({ kind: 'threadActivity', where: { label }, nth })
const ENDED = { kind: 'parallelEnded' }
const show = { cards: false }
const MONITOR = { figures: ['places', 'listing'], show }
const CONSUMERS = { C1: 'C1', C2: 'C2' }
const THREADS = { Prod: 'Prod', ...CONSUMERS }
const ABORTED = { occurs: { kind: 'intervention', where: { action: 'destroy' } } } as const
const NO_FAULT = { never: { kind: 'intervention' } }
const ABORT = {
  label: 'Abort consumer 2',
  action: 'destroy',
  target: 'M.sum-consumer2',
  at: activity('take'),
} as const

export const lesson: Lesson = {
  runs: [
    run('while', 'WHILE empty DO Wait'),
    run('if', 'IF empty THEN Wait', { overrides: { waitingTest: 'if' } }),
    run('semaphores', 'Semaphores', { overrides: { notation: 'algol68' } }),
    run('rendezvous', 'Rendezvous', { overrides: { notation: 'ada' } }),
    run('fine', '8 numbers per thread', { overrides: { notation: 'implicit', grain: 8 } }),
    run('coarse', '128 numbers per thread', { overrides: { notation: 'implicit', grain: 128 } }),
  ],
  story: [
    step('problem', 'A monitor guards a buffer', {
      aliases: ['wait'],
      ...MONITOR,
      run: 'while',
      from: { ms: 0.32 },
      at: activity('needs lock'),
      text: 'The producer Prod passes items to the consumers C1 and C2. A **monitor** has a lock that admits one thread at a time. C1 finds the buffer empty. Its **Wait** releases the lock, and queues C1 on the **condition variable** nonEmpty. Prod gets the lock. C2 must queue to enter.',
      note: 'Why does Wait release the lock? If C1 kept it while it waited, Prod could never enter to add an item. Releasing the lock and joining the queue must also be one indivisible step. Otherwise Prod could add an item and signal in between, while nobody was queued, and C1 would sleep although there was an item. That error is called a **lost wakeup**.',
      ties: [
        { sentence: 'C1 finds', at: activity('Wait(nonEmpty)') },
        { sentence: 'Prod gets', at: activity('put') },
        { sentence: 'C2 must', at: activity('needs lock') },
      ],
      keywords: THREADS,
    }),
    step('overtaken', 'Another consumer gets in first', {
      aliases: ['signal'],
      ...MONITOR,
      run: 'while',
      at: activity('take'),
      text: 'Prod adds an item, and calls **Signal**. That does not hand over the lock: it only moves C1 to the entry queue. Prod releases the lock as it leaves. C2 is ahead of C1, so it gets the lock and will take the item.',
      ties: [
        { sentence: 'That does', at: activity('needs lock', 2), highlight: ['Signal(nonEmpty)'] },
        { sentence: 'C2 is', at: activity('take'), highlight: ['holds the lock: C2'] },
      ],
      keywords: THREADS,
    }),
    step('if', 'IF or WHILE?', {
      ...MONITOR,
      from: { ms: 7 },
      at: activity('consume'),
      text: 'This monitor tests with IF instead of WHILE. C2 takes the only item, and leaves.',
      highlight: ['IF empty*'],
      ask: 'if',
      suggestions: [{ label: 'Use only one consumer', set: { consumers: 1 } }],
      keywords: { C2: 'C2' },
    }),
    step.withoutButtons('recheck', 'The woken thread must test again', {
      run: 'while',
      from: { ms: 7 },
      at: { ms: 9 },
      ...MONITOR,
      text: 'With WHILE, C1 tests the buffer again when it gets the lock. The buffer is empty, so C1 goes back to the nonEmpty queue.\n\nUnder these **Mesa semantics**, a signal says only that the condition was once true.',
      note: 'In Hoare’s original monitors, Signal hands the lock directly to the waiting thread, so the condition still holds and IF is enough. But that forces extra context switches, and leaves the scheduler no choice of which thread to run. With Mesa semantics, the signaller simply goes on. The loop also makes a needless signal harmless, so a thread that is unsure may wake all the waiters.',
      highlight: ['WHILE empty*'],
      ties: [
        {
          sentence: 'The buffer',
          at: activity('Wait(nonEmpty)', 2),
          highlight: ['nonEmpty queue: C1'],
        },
      ],
      keywords: { C1: 'C1' },
    }),
    step.withoutButtons('p-and-v', 'Semaphores count the items', {
      ...MONITOR,
      run: 'semaphores',
      from: { ms: 0.32 },
      at: { ms: 6 },
      text: 'A **semaphore** is a count with a queue. **P** lowers the count, or waits if it is 0. **V** wakes one waiting thread, or else raises the count. There are no items, so C1 waits. Prod claims one of the two free slots, and then takes mutex, which starts at 1 and so acts as a lock. C2 waits behind C1.',
      ties: [
        { sentence: 'There are', at: activity('P(items)') },
        { sentence: 'Prod claims', at: activity('put') },
        { sentence: 'C2 waits', at: activity('P(items)', 2) },
      ],
      keywords: THREADS,
    }),
    step.withoutButtons('semaphores', 'Do semaphores have the same race?', {
      aliases: ['counts'],
      ...MONITOR,
      at: { ms: 6 },
      text: 'Prod is about to add an item and call V(items). As with IF, C1 and C2 do not test the buffer when they wake.',
      note: 'A condition variable has no memory: a Signal with no waiter does nothing. A semaphore counts every V, and each P uses one up.\n\nThe order of the two P operations matters. A consumer that took mutex first, and then blocked in P(items), would keep Prod out for ever. Unlike Wait, P does not release any lock.',
      ask: 'semaphores',
      keywords: THREADS,
    }),
    step.withoutButtons('rendezvous', 'A rendezvous leaves the data to one task', {
      aliases: ['accept'],
      ...MONITOR,
      from: { ms: 0.4 },
      run: 'rendezvous',
      at: { ms: 7 },
      text: 'In Ada, a thread is called a task. One task owns the buffer, and needs no lock. C1 calls take, but the **guard** “not empty” is false, so the call is queued. Prod calls put, and the owner accepts that call. Prod is blocked until this **rendezvous** ends. Now there is an item, so the owner accepts C1’s call.',
      note: 'The task accepts one call at a time, which gives mutual exclusion. A guard keeps a call queued until it can be served. Only the task changes the buffer, so nobody can take the item between the test and the call. The price is that every put and take needs another thread to run.',
      ties: [
        { sentence: 'Prod calls', at: activity('put') },
        { sentence: 'Now there', at: activity('take'), highlight: ['in rendezvous: C1'] },
      ],
      keywords: { Prod: 'Prod', C1: 'C1' },
    }),
    step('implicit', 'Implicit parallelism needs coarse grains', {
      aliases: ['tree', 'grain'],
      run: 'fine',
      when: [is('notation', 'implicit')],
      at: ENDED,
      figure: 'processors',
      show,
      compare: { run: 'coarse', at: ENDED, place: 'below' },
      text: 'The fourth notation has no explicit threads: an evaluator splits a sum of 2,048 numbers by itself. Each fork costs as much as 20 additions.\n\nWith small pieces, four processors are slower than one. With large pieces, they are {metric:speedupRatio@coarse} as fast.',
      suggestions: [{ label: 'Use 1,024 numbers per thread', set: { grain: 1024 } }],
    }),
  ],
  predictions: [
    {
      id: 'if',
      run: 'if',
      question: 'C1 gets the lock next. What happens?',
      metric: 'underflows',
      choices: [
        answer(
          'It waits for the next item',
          '=',
          0,
          'That needs a second test of the buffer, but IF made its only test before the Wait.',
        ),
        answer(
          'It blocks and never finishes',
          '=',
          'none',
          'C1 has been signalled and the lock is free, so nothing holds it back.',
        ),
        answerBetween('It takes from the empty buffer', 1, 1000),
      ],
      reveal: {
        to: { ms: 9 },
        ties: [{ sentence: 'C1 continues', at: activity('take', 2), highlight: ['buffer: −1'] }],
        keywords: { C1: 'C1' },
      },
      because:
        'C1 continues after Wait without testing again, and removes an item that is not there.',
    },
    {
      id: 'semaphores',
      run: 'semaphores',
      question: 'Can C1 reach “remove item” while the buffer is empty?',
      metric: 'underflows',
      choices: [
        answer(
          'Yes, if C2 gets mutex first',
          '=',
          1,
          'C2 overtook C1 in the monitor, but here it cannot ask for mutex without first passing P(items).',
        ),
        answerBetween(
          'Yes, if Prod is preempted',
          2,
          1000,
          'Prod calls V(items) only after it has added the item, so no consumer can pass P(items) too early.',
        ),
        answer('No, in whatever order they run', '=', 0),
      ],
      reveal: {
        to: { ms: 8 },
        ties: [{ sentence: 'One V', at: activity('take'), highlight: ['holds mutex: C1'] }],
        keywords: CONSUMERS,
      },
      because:
        'One V lets exactly one P through, so the item is reserved for C1. C2 stays in the queue until there is a second item.',
    },
  ],
  invariants: ['buffer-bounds', 'mutual-exclusion', 'threads-finish'],
  suggestions: [ABORT],
  outcomes: [
    outcome('The program never finishes', {
      when: [ABORTED, { never: ENDED }],
      witness: { kind: 'runEnd' },
      ...MONITOR,
      text: 'An aborted thread releases no lock and sends no signal, so any thread that depends on it waits forever.',
    }),
    outcome('No consumer is overtaken', {
      when: [
        is('notation', 'modula'),
        is('consumers', 1),
        is('producers', 1),
        metricIs('underflows', '=', 0),
        NO_FAULT,
      ],
      witness: activity('take'),
      ...MONITOR,
      text: 'With one producer and one consumer, no thread can overtake a signalled one, so even IF works.',
    }),
  ],
  notes,
  takeaway: {
    title: 'Wait belongs in a loop',
    text: 'Under Mesa semantics, a monitor’s Signal reserves nothing, so the woken thread must test again. A semaphore counts instead, and a rendezvous leaves the data to one task.',
    picture: 'recheck',
    today:
      'Java’s wait and notify have Mesa semantics, so a Java thread must also test its condition in a loop.',
    sources:
      'Mullender (1988) names the three languages, and implicit parallelism. Their semantics are written from memory of Modula-2+, Algol 68 and Ada. The fourth, implicit parallelism, has a step of its own when it is the chosen notation. The listings are pseudocode, and all times are illustrative.',
    omits:
      'The model omits the languages’ syntax, Hoare monitors, and rendezvous across a network.',
  },
}
