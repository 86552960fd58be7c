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

const THREE_READS = { clients: 3, requests: 1, cpuMs: 6, timeSliceMs: 50 }
const TWO_THREADS = { threads: 2, clients: 2, requests: 1 }
const FILLED = { kind: 'slotFilled', nth: 2 }
const ENTERED = { kind: 'threadActivity', where: { label: 'update' } }
const DONE = { kind: 'replied', nth: -1 }
const CHART = { figure: 'threads', show: { cards: false } }
const SECTION = { figures: ['code', 'interleaving'], show: { cards: false } }
const NO_FAULT = { never: { kind: 'intervention' } }
const LONG_SLICE = { label: 'Use a 50 ms time slice', set: { timeSliceMs: 50 } }

export const lesson: Lesson = {
  runs: [
    run('single', 'One thread', { overrides: { ...THREE_READS, threads: 1 } }),
    run('three', 'Three threads', { overrides: { ...THREE_READS, threads: 3 } }),
    run('race', 'Without a semaphore', { overrides: { ...TWO_THREADS, semaphores: 'off' } }),
    run('mutex', 'With a semaphore', { overrides: TWO_THREADS }),
    run('forgotten', 'A forgotten V', {
      overrides: { threads: 3, clients: 3, requests: 2, forgetAt: 1 },
    }),
  ],
  story: [
    step('problem', 'A waiting server is an idle server', {
      ...CHART,
      run: 'single',
      from: { ms: 0 },
      at: DONE,
      assumes: [is('threads', 1)],
      slider: { switch: 'threads', metric: 'requestsPerSecond', max: 4 },
      text: 'Three clients each ask a server for a block. Its only thread runs briefly, and waits 20 ms for a disk. It then caches the block, replies, and takes the next request. During every wait the processor is idle, even while requests are queued.',
      suggestions: [{ label: 'Use two threads', set: { threads: 2 } }],
      ties: [
        { sentence: 'It then', at: { kind: 'replied' } },
        { sentence: 'During', at: { kind: 'replied', nth: 2 }, highlight: ['idle'] },
      ],
      keywords: { queued: '* queued' },
    }),
    step.withoutButtons('overlap', 'Threads overlap the waits', {
      aliases: ['blocks', 'throughput', 'single'],
      ...CHART,
      run: 'single',
      from: { ms: 0 },
      at: DONE,
      compare: { run: 'three', at: DONE, place: 'below', from: { ms: 0 } },
      text: 'With three **threads**, a disk read stops only the thread that asked for it. The others use the processor and the other disks meanwhile.\n\nThroughput rises from {metric:requestsPerSecond@single} to {metric:requestsPerSecond@three}.',
      note: 'Why threads, and not three server processes? Threads share one address space, so a block that one has cached is there for all. A single thread could also overlap the reads, by starting each without waiting. But it would then have to record by hand how far each request had got. With threads, each request’s progress is simply its thread’s stack, and the code stays sequential.',
      ties: [{ sentence: 'Throughput', at: DONE }],
    }),
    step('race', 'The threads share the cache', {
      ...SECTION,
      from: { ms: 22 },
      at: { ms: 23.17 },
      text: 'Now two threads serve two clients with shorter requests, in turns of 1 ms. Thread 1 picks slot 0 for block b1. It is preempted before it can fill the slot and advance the shared index, “next”.',
      note: 'The update consists of several steps: read the index, fill that slot, and advance the index. It is correct only if no other update comes in between. The timer can preempt a thread between any two instructions, so the result depends on timing that the program does not control. Such an error may appear once in thousands of runs.',
      highlight: ['preempted'],
      ask: 'race',
      suggestions: [LONG_SLICE],
      keywords: { 'picks slot 0': 'picks slot 0' },
    }),
    step('p', 'P blocks the second thread', {
      aliases: ['section'],
      ...SECTION,
      run: 'mutex',
      from: { ms: 22 },
      at: { ms: 23.6 },
      text: 'Only one thread at a time may run this **critical section**. A **semaphore** named mutex enforces this with a counter. **P** lowers the counter, or blocks at 0. P is **atomic**: its test and its change are one step. Thread 1 lowers mutex from 1 to 0, and is preempted as before. Thread 2 finds 0, so its P blocks.',
      note: 'Why not use an ordinary variable as a “busy” flag? Testing it and setting it are again two steps, so two threads could both find it clear. The kernel makes P atomic: nothing comes between its test and its change of the count. A blocked thread also gives up the processor, so the thread that holds the semaphore can finish.',
      invariants: ['mutual-exclusion'],
      ties: [
        { sentence: 'Thread 1', at: ENTERED, highlight: ['mutex = 0'] },
        {
          sentence: 'Thread 2',
          at: { kind: 'threadActivity', where: { label: 'P(mutex)' } },
          highlight: ['P blocks', 'mutex = 0'],
        },
      ],
      keywords: { 'P blocks': 'P blocks' },
    }),
    step('v', 'V lets the next thread in', {
      ...SECTION,
      run: 'mutex',
      at: FILLED,
      text: '**V** wakes one blocked thread, or raises the count if there is none. Thread 1 fills slot 0, and its V wakes thread 2. Thread 2 sees the new value of “next”, and picks slot 1. The updates never overlap: this is **mutual exclusion**.',
      invariants: ['mutual-exclusion'],
      ties: [
        { sentence: 'Thread 1', at: { kind: 'mutexReleased' }, highlight: ['V'] },
        { sentence: 'Thread 2', at: { kind: 'slotChosen', nth: 2 }, highlight: ['picks slot 1'] },
      ],
      keywords: { 'fills slot 0': 'fills slot 0', 'picks slot 1': 'picks slot 1' },
    }),
    step.withoutButtons('forgotten', 'A forgotten V', {
      ...SECTION,
      from: { ms: 23.3 },
      at: { kind: 'releaseOmitted' },
      text: 'In a server with three threads, thread 1 leaves the critical section, but omits V.',
      note: 'A semaphore has no owner, so it cannot tell that thread 1 is the one that should release it. In real code, a V is typically missed on an early return or an error path. This is why many languages tie a lock to a block of code, and release it on every way out.',
      highlight: ['omits V'],
      ask: 'forgotten',
      keywords: { 'omits V': 'omits V' },
    }),
  ],
  predictions: [
    {
      id: 'race',
      run: 'race',
      question: 'Thread 2 runs the same code for b2. What does the cache hold in the end?',
      metric: 'lostUpdates',
      choices: [
        answer(
          'Both of the blocks',
          '=',
          0,
          'Thread 1 has only read the index and not yet advanced it, so nothing tells thread 2 that slot 0 is taken.',
        ),
        answer('Only one of the blocks', '=', 1),
        answer(
          'Neither of the blocks',
          '=',
          2,
          'Each thread writes a complete entry, so the later write replaces the earlier one without being damaged itself.',
        ),
      ],
      reveal: {
        to: FILLED,
        ties: [
          { sentence: 'Thread 2 also', at: { kind: 'slotChosen', nth: 2 } },
          { sentence: 'Thread 1 then', at: FILLED, highlight: ['overwrites*', '* lost)'] },
        ],
        keywords: { overwrites: 'overwrites*' },
      },
      because:
        'Thread 2 also picks slot 0. Thread 1 then stores b1, and thread 2 overwrites it. This **race condition** needs no second processor.',
    },
    {
      id: 'forgotten',
      run: 'forgotten',
      question:
        'The clients have five more blocks to read, and each needs the cache. How many do they get?',
      metric: 'requestsAfterFault',
      choices: [
        answer('None of them', '=', 0),
        answerBetween(
          'Only those that thread 1 serves',
          1,
          4,
          'A semaphore is only a count, and does not remember which thread lowered it, so thread 1 has no special right.',
        ),
        answer(
          'All five of them',
          '=',
          5,
          'Leaving the code does not release the semaphore: only a V raises the count or wakes a thread.',
        ),
      ],
      reveal: {
        to: { ms: 60 },
        highlight: ['mutex = 0'],
        ties: [
          {
            sentence: 'Even thread',
            at: { kind: 'threadActivity', where: { label: 'P(mutex)' }, nth: 3 },
          },
        ],
        keywords: { 'P blocks': 'P blocks' },
      },
      because:
        'The mutex stays 0, so every P blocks. Even thread 1 blocks, on its next request. No thread is left to call V: the server is **deadlocked**.',
    },
  ],
  invariants: ['mutual-exclusion', 'workers-respond'],
  suggestions: [
    { label: 'Remove the semaphore', set: { semaphores: 'off' } },
    { label: 'Crash the server', action: 'crash', target: 'S', at: ENTERED },
  ],
  outcomes: [
    outcome('All threads crash together', {
      witness: { kind: 'lost', after: { kind: 'crash', entity: 'S' } },
      figures: ['sequence'],
      text: 'The threads share one process, so the crash takes all of them, and the cache. Clients retransmit until S restarts or they time out.',
      lesson: 'lost-reply',
    }),
    outcome('Two threads are in the critical section', {
      when: [metricIs('lostUpdates', '>', 0)],
      witness: { kind: 'violation', entity: 'mutual-exclusion' },
      figures: SECTION.figures,
      text: 'One was preempted before it advanced the index “next”, and nothing keeps the other out. Both pick the same slot, so a block will be lost.',
      lesson: 'mutual-exclusion',
    }),
    outcome('The race stays hidden', {
      when: [is('semaphores', 'off'), atLeast('threads', 2), metricIs('lostUpdates', '=', 0)],
      witness: FILLED,
      figures: SECTION.figures,
      text: 'No update is lost in this run, but only because the updates happen not to overlap. The race is still in the code.',
    }),
    outcome('The threads share the work', {
      when: [
        atLeast('threads', 2),
        atLeast('clients', 2),
        is('forgetAt', 0),
        metricIs('lostUpdates', '=', 0),
        NO_FAULT,
      ],
      witness: DONE,
      figures: ['threads'],
      text: 'With {switch:threads} threads, the throughput is {metric:requestsPerSecond}, and no update is lost.',
    }),
  ],
  notes,
  takeaway: {
    title: 'Shared data needs mutual exclusion',
    text: '**Threads** let a server overlap blocking calls while its code stays sequential. They share memory, so each critical section needs a P before it and a V after it.',
    picture: {
      run: 'race',
      at: FILLED,
      figure: 'interleaving',
      show: { cards: false },
      highlight: ['overwrites*'],
      compare: { run: 'mutex', at: FILLED, place: 'right', highlight: ['P blocks'] },
    },
    slider: {
      question: 'From how many threads does the throughput stop rising?',
      switch: 'threads',
      step: 'problem',
    },
    today:
      'MySQL also serves its clients with threads, and protects their shared cache with locks.',
    sources:
      'Mullender (1988) describes lightweight threads with blocking calls and semaphores. P and V are Dijkstra’s. The processor and disk times are illustrative, and the listing is a summary of the model’s code.',
    omits:
      'The model omits sending the block’s data, the cost of P and V, and event-driven servers.',
  },
}
