import {
  answer,
  answerBetween,
  atLeast,
  is,
  isNot,
  type Lesson,
  outcome,
  step,
} from '../../../../document/shorthand.ts'

const TIMING = { capacity: 2, producers: 1, consumers: 2, items: 6, staggerMs: 5, processors: 4 }
const MONITOR = [is('notation', 'modula')]
const OVERTAKES = [...MONITOR, ...Object.entries(TIMING).map(([key, value]) => is(key, value))]
const activity = (label: string) => ({ kind: 'threadActivity', where: { label } })
const DONE = { kind: 'threadActivity', nth: -1 }
const ENDED = { kind: 'parallelEnded' }

export const lesson: Lesson = {
  story: [
    step('problem', 'The producer–consumer problem', {
      at: { ms: 0 },
      when: [isNot('notation', 'implicit')],
      text: 'Threads on M pass items through a **bounded buffer**. A consumer must wait while it is empty, and a producer while it is full.\n\nOnly one thread may use the buffer at a time.',
      highlight: ['M: Buffer'],
    }),
    step('tree', 'A program without explicit threads', {
      at: { ms: 0 },
      when: [is('notation', 'implicit')],
      text: 'The program is one sum of 2,048 numbers. The evaluator forks a thread for half of any sum of more than {switch:grain} numbers.',
      figure: 'splits',
      highlight: ['fork'],
    }),
    step('counts', 'Semaphores count items and slots', {
      at: activity('take'),
      when: [is('notation', 'algol68')],
      text: 'A consumer blocks in P(items) until a producer calls V(items). A producer waits for a free slot in the same way.',
      highlight: ['M: items', 'M: slots'],
    }),
    step('accept', 'A task accepts entry calls', {
      at: activity('take'),
      when: [is('notation', 'ada')],
      text: 'The task’s select accepts a call to take only when the buffer has an item. The caller stays blocked until the **rendezvous** ends.',
      highlight: ['call take', 'take'],
    }),
    step('wait', 'A monitor: lock and conditions', {
      at: activity('put'),
      when: MONITOR,
      text: 'In Modula-2+, a **monitor** guards the buffer with a lock. A consumer that finds it empty calls Wait on the **condition variable** nonEmpty.\n\nWait releases the lock, so a producer can enter.',
      highlight: ['Wait(nonEmpty)', 'M: In use by'],
    }),
    step('signal', 'Signal wakes a waiter', {
      at: { kind: 'threadSignalled' },
      when: MONITOR,
      text: 'The producer puts an item in the buffer and signals the waiting consumer.\n\nSignal does not hand over the lock. The consumer must queue for it like any other thread.',
      highlight: ['Signal', 'M: Buffer'],
    }),
    step('overtaken', 'Another consumer gets in first', {
      at: { kind: 'itemTaken' },
      when: OVERTAKES,
      text: 'Consumer 2 was already queued for the lock, so it takes the item. When consumer 1 gets the lock, the buffer is empty again.',
      highlight: ['take', 'consumer 1: needs lock', 'M: Buffer'],
    }),
    step('recheck', 'The woken thread tests again', {
      at: { ...activity('put'), nth: 2 },
      when: [...OVERTAKES, is('waitingTest', 'while')],
      text: 'Consumer 1 runs WHILE empty DO Wait. It finds the buffer empty and waits again.',
      highlight: ['Wait(nonEmpty)'],
    }),
    step('if', 'IF or WHILE?', {
      at: { ms: 10.5 },
      text: 'A monitor could test its condition just once: IF empty THEN Wait.',
      figure: 'code',
      highlight: ['WHILE*'],
      ask: 'if',
    }),
    step('semaphores', 'Semaphores: Algol 68', {
      at: DONE,
      text: 'A consumer calls P(items) before it locks the buffer, and a producer calls V(items) after each put.',
      figure: 'code',
      highlight: ['Semaphores', 'P(items)'],
      ask: 'semaphores',
    }),
    step('rendezvous', 'Rendezvous: Ada', {
      at: DONE,
      text: 'In a **rendezvous**, a caller blocks while a server task accepts and executes its call.',
      figure: 'code',
      highlight: ['Rendezvous', 'accept*'],
      ask: 'rendezvous',
    }),
    step('implicit', 'Implicit parallelism', {
      at: DONE,
      text: 'An evaluator can split a large sum into threads by itself, down to some **grain size**.',
      figure: 'splits',
      highlight: ['fork'],
      ask: 'grain',
    }),
  ],
  predictions: [
    {
      id: 'if',
      question:
        'With IF, consumer 1 is signalled but consumer 2 takes the item first. What does consumer 1 do?',
      overrides: { ...TIMING, notation: 'modula', waitingTest: 'if' },
      premise: [{ occurs: { kind: 'itemTaken', entity: 'M.sum-consumer2', where: { item: 1 } } }],
      metric: 'underflows',
      choices: [
        answer('It waits for the next item', '=', 0),
        answerBetween('It takes from the empty buffer', 1, 1000),
      ],
      reveal: {
        to: { kind: 'itemTaken', where: { item: 0 } },
        figure: 'sequence',
        highlight: ['Signal', 'underflow'],
      },
      because:
        'It continues after Wait without testing again. Under **Mesa semantics** a signal says only that the condition was once true, so Wait belongs in a loop.',
    },
    {
      id: 'semaphores',
      question: 'Nothing is tested again after P. Can a consumer now find the buffer empty?',
      overrides: { ...TIMING, notation: 'algol68' },
      premise: [is('notation', 'algol68')],
      metric: 'underflows',
      choices: [answerBetween('Yes, if another overtakes it', 1, 1000), answer('No', '=', 0)],
      reveal: {
        to: { kind: 'itemTaken' },
        figure: 'sequence',
        highlight: ['P(items)', 'take', 'M: items'],
      },
      because:
        'A semaphore counts. One V lets exactly one P through, so consumer 2 stays blocked until there is a second item.',
    },
    {
      id: 'rendezvous',
      question:
        'A producer and two consumers call a buffer task. How many threads touch the buffer?',
      overrides: { ...TIMING, notation: 'ada' },
      premise: [is('notation', 'ada')],
      metric: 'bufferUsers',
      choices: [answer('One', '=', 1), answer('Three', '=', 3), answer('Four', '=', 4)],
      reveal: { to: activity('consume'), figure: 'sequence', highlight: ['put', 'take'] },
      because:
        'The task executes every put and take itself, so it needs no lock. Its select accepts a take only when there is an item.',
    },
    {
      id: 'grain',
      question:
        'An addition takes 10 µs and a fork 200 µs. With four numbers per thread, how do four processors compare with a sequential sum?',
      overrides: { notation: 'implicit', grain: 4, processors: 4 },
      premise: [is('grain', 4)],
      metric: 'speedupRatio',
      choices: [answerBetween('Faster', 1, 8), answerBetween('Slower', 0, 0.9999)],
      reveal: { from: DONE, to: ENDED, figure: 'processors' },
      because:
        'Each fork costs five times the work that it hands over, so the processors spend most of their time on overhead. Parallelism pays only with a coarser grain.',
    },
  ],
  invariants: ['buffer-bounds', 'mutual-exclusion', 'threads-finish'],
  suggestions: [
    { label: 'Use Ada’s rendezvous', set: { notation: 'ada' } },
    { label: 'Use semaphores', set: { notation: 'algol68' } },
    {
      label: 'Abort consumer 2 during a take',
      action: 'destroy',
      target: 'M.sum-consumer2',
      at: activity('take'),
      when: [isNot('notation', 'implicit'), atLeast('consumers', 2)],
    },
  ],
  outcomes: [
    outcome('The whole program crashes', {
      when: [{ occurs: { kind: 'crash' } }],
      text: 'All threads and their data are in M’s memory. None of these notations survives a crash.',
    }),
    outcome('The program never finishes', {
      when: [{ never: ENDED }],
      text: 'An aborted thread releases no lock and sends no signal, so any thread that depends on it waits forever.',
    }),
    outcome('The program still finishes', {
      when: [{ occurs: ENDED }],
      text: 'No remaining thread is left waiting for a lock or a signal.',
    }),
  ],
  takeaway: {
    text: 'Semaphores count, monitors need their condition tested in a loop, and a rendezvous leaves the data to one task. Implicit parallelism needs none of them, but pays only above a certain grain size.',
    today: 'Java’s wait and notify, Go’s select, and fork-join libraries such as Rayon.',
    omits: 'The languages’ syntax, Hoare monitors, and rendezvous across a network.',
    next: 'pipeline',
  },
}
