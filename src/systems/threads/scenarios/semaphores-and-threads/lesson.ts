import {
  answer,
  answerBetween,
  atLeast,
  is,
  type Lesson,
  outcome,
  step,
} from '../../../../document/shorthand.ts'

const USUAL = {
  semaphores: 'on',
  threads: 4,
  disks: 4,
  cpuMs: 2,
  diskMs: 20,
  clients: 8,
  requests: 4,
  passes: 1,
  timeSliceMs: 1,
  forgetAt: 0,
  slowMs: 0,
}
const ON_DISK = { kind: 'threadActivity', where: { label: 'disk*' } }
const BLOCKED = { kind: 'threadActivity', where: { label: 'P(mutex)' } }
const ENTERED = { kind: 'threadActivity', where: { label: 'update' } }
const DONE = { kind: 'replied', nth: -1 }

export const lesson: Lesson = {
  story: [
    step('problem', 'A multithreaded server', {
      at: { ms: 0 },
      text: 'Clients read blocks from server S. A read takes {switch:cpuMs} of processor time, then blocks for {switch:diskMs} on a disk.\n\nTo serve others meanwhile, S uses **threads**, which share its request queue and its cache.',
      highlight: ['S', 'Clients'],
    }),
    step('blocks', 'Only the thread blocks', {
      at: ON_DISK,
      text: 'A thread receives a READ, misses in the cache and waits for a disk. The processor is free for any other thread.',
      highlight: ['READ b1', 'disk*'],
    }),
    step('overlap', 'The waits overlap', {
      at: { kind: 'diskClose' },
      when: [atLeast('threads', 2), atLeast('clients', 2)],
      figure: 'gantt',
      text: 'Several threads wait for disks at the same time. A request stays in the queue only while every thread is busy.',
      highlight: ['disk*', 'S: Queue'],
    }),
    step('section', 'A critical section', {
      at: ENTERED,
      text: 'To cache its block, a thread picks the next free slot, fills it and only then marks it used.\n\nThis update is a **critical section**. The scheduler can preempt the thread in the middle of it.',
      highlight: ['slot 0', 'S: Cache'],
    }),
    step('p', 'P blocks the second thread', {
      at: BLOCKED,
      when: [is('semaphores', 'on')],
      text: 'The first thread is preempted, and another wants to update the cache.\n\nEach first calls P on the **semaphore** mutex. The first P lowered it from 1 to 0, so the second P blocks.',
      highlight: ['preempted', 'P(mutex)', 'S: mutex'],
    }),
    step('v', 'V lets the next thread in', {
      at: { ...ENTERED, after: BLOCKED },
      when: [is('semaphores', 'on')],
      text: 'The first thread finishes its update and calls V, which wakes the waiting thread. That one picks the next slot.\n\nThe updates never overlap: this is **mutual exclusion**.',
      highlight: ['V', 'slot*', 'S: Cache'],
    }),
    step('race', 'Is the semaphore needed?', {
      at: { kind: 'slotFilled', nth: 2 },
      text: 'S has only one processor.',
      highlight: ['S: Cache'],
      ask: 'race',
    }),
    step('throughput', 'What the threads gain', {
      at: DONE,
      figure: 'gantt',
      text: 'Throughput depends on how many disk waits overlap.',
      ask: 'single',
    }),
    step('forgotten', 'A forgotten V', {
      at: DONE,
      figure: 'gantt',
      text: 'Nothing forces a programmer to pair each P with a V.',
      ask: 'forgotten',
    }),
  ],
  predictions: [
    {
      id: 'race',
      question:
        'Without the semaphore, a thread is preempted after picking its slot. What happens to the cache?',
      overrides: { ...USUAL, semaphores: 'off' },
      premise: [is('semaphores', 'off')],
      metric: 'lostUpdates',
      choices: [
        answer('Every block gets its own slot', '=', 0),
        answerBetween('Blocks overwrite each other', 1, 1e6),
      ],
      reveal: {
        from: { kind: 'diskClose' },
        to: { kind: 'slotFilled', nth: 2 },
        highlight: ['slot 0', 'overwrites*', 'S: Cache'],
      },
      because:
        'Another thread also finds slot 0 free, and the later write replaces the earlier one. This **race condition** needs no second processor: preemption is enough.',
    },
    {
      id: 'single',
      question:
        'A read takes 2 ms of processor time and 20 ms on one of four disks. How many reads a second can a single thread serve?',
      overrides: { ...USUAL, threads: 1 },
      premise: [is('threads', 1)],
      metric: 'requestsPerSecond',
      choices: [
        answerBetween('About 45', 0, 80),
        answerBetween('About 180', 81, 300),
        answerBetween('About 500', 301, 1000),
      ],
      reveal: {
        to: { kind: 'replied', nth: 4 },
        figure: 'gantt',
        highlight: ['S: Queue', 'disk*'],
      },
      because:
        'One thread uses one disk at a time, so it serves one read every 22 ms while clients queue. Four threads serve almost four times as many.',
    },
    {
      id: 'forgotten',
      question: 'One of four threads omits its V. What happens to later cache misses?',
      overrides: { ...USUAL, forgetAt: 1 },
      premise: [is('forgetAt', 1)],
      metric: 'requestsAfterFault',
      choices: [
        answerBetween('The other threads serve them', 1, 1e6),
        answer('None is ever answered', '=', 0),
      ],
      reveal: {
        from: ENTERED,
        to: { kind: 'runEnd' },
        figure: 'sequence',
        highlight: ['V omitted', 'P(mutex)', 'S: mutex'],
      },
      because:
        'The mutex stays 0, so every thread blocks in P and none is left to call V. The server is deadlocked.',
    },
  ],
  invariants: ['mutual-exclusion', 'workers-respond'],
  suggestions: [
    { label: 'Remove the semaphore', set: { semaphores: 'off' } },
    { label: 'Make one request very slow', set: { slowMs: 100 } },
    { label: 'Crash S', action: 'crash', target: 'S', at: ENTERED },
  ],
  outcomes: [
    outcome('All threads crash together', {
      when: [{ occurs: { kind: 'crash', entity: 'S' } }],
      text: 'The threads share one process, so the crash takes all of them, and the cache. Clients retransmit until S restarts or they time out.',
      lesson: 'lost-reply',
    }),
  ],
  takeaway: {
    text: '**Threads** let a server overlap blocking calls while its code stays sequential. They share memory, so each critical section needs **mutual exclusion**.',
    today: 'Thread pools in web servers and databases, and POSIX mutexes.',
    omits: 'Sending the block’s data, the cost of P and V, and event-driven servers.',
    next: 'four-notations',
  },
}
