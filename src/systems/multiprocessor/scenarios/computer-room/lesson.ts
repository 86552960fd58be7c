import {
  answer,
  answerBetween,
  atLeast,
  is,
  type Lesson,
  outcome,
  step,
} from '../../../../document/shorthand.ts'

const FIXED = { coherence: 'on', processors: 4, machines: 1, lineBytes: 32, increments: 10 }
const when = [
  is('coherence', 'on'),
  is('data', 'neighbours'),
  is('processors', 4),
  atLeast('lineBytes', 32),
]
const stored = (nth: number) => ({ kind: 'cpuStored', entity: 'M1.*', nth })
const RETURNED = { kind: 'pingReturned', entity: 'W.client' }
const figure = 'caches'

export const lesson: Lesson = {
  story: [
    step('problem', 'Cache coherence', {
      at: { ms: 0 },
      figure: 'inside',
      text: 'The CPUs of M1 share memory over a bus, and each has its own cache. **Cache coherence** means that a read returns the latest write, whichever cache holds it.',
      highlight: ['M1', 'Cache *'],
    }),
    step('shared', 'Readers share a line', {
      at: { kind: 'cpuLoaded', entity: 'M1.*', nth: 4 },
      when,
      figure,
      text: 'Each CPU reads its own counter. A miss (BusRd) fetches a whole **cache line**, and all four counters lie in line 0. Any number of caches may hold it as **Shared**.',
      highlight: ['Shared'],
    }),
    step('invalidate', 'A writer invalidates the other copies', {
      at: stored(1),
      when,
      figure,
      text: 'CPU 1 announces its write on the bus (BusUpgr). The other caches **snoop** and mark their copies **Invalid**. The only copy left is **Modified**.',
      highlight: ['BusUpgr', 'Modified'],
    }),
    step('false-sharing', 'False sharing', {
      at: stored(-1),
      when,
      figure,
      text: 'Each writer must take the line (BusRdX) from the last one, which writes it back (Flush). No two CPUs use the same address, yet the line bounces between them. This is **false sharing**.',
      highlight: ['Modified', 'M1: Bus transactions'],
    }),
    step('ask-padding', 'What if the counters are padded?', {
      at: stored(-1),
      figure,
      text: 'A write to a Modified line needs no bus.',
      ask: 'padding',
    }),
    step('ask-flag', 'What if caches do not snoop?', {
      at: stored(-1),
      figure,
      text: 'A read of a cached line is a hit.',
      ask: 'flag',
    }),
    step('call', 'Between machines: messages', {
      at: RETURNED,
      text: 'A bus transaction takes about a microsecond, but only because the bus is short. W is {switch:distanceMetres} away, so it sends a REQUEST instead. Its call takes **{metric:rpcMs}**.',
      highlight: ['REQUEST', 'RESPONSE'],
    }),
    step('far', 'Distance dominates', {
      at: RETURNED,
      when: [atLeast('distanceMetres', 200_000)],
      text: 'Propagation takes **{metric:propagationMs}** of this call’s {metric:rpcMs}. No faster processor can shorten that part.',
      figure: 'latency',
      highlight: ['propagation'],
    }),
    step('ask-distance', 'When does distance matter?', {
      at: RETURNED,
      figure: 'latency',
      text: 'A signal needs 4.33 µs per kilometre, each way.',
      highlight: ['propagation'],
      ask: 'distance',
    }),
  ],
  predictions: [
    {
      id: 'padding',
      question:
        'Four CPUs each increment a counter ten times. With a line for each counter, how much bus traffic is there?',
      overrides: { ...FIXED, data: 'private' },
      premise: [is('data', 'private')],
      metric: 'busTransactions',
      choices: [
        answer('None', '=', 0),
        answerBetween('Two transactions per CPU', 1, 8),
        answerBetween('Some for every write', 9, 10_000),
      ],
      because: 'Each CPU fetches its line and upgrades it once. Every later write is a hit.',
      reveal: { to: stored(-1), figure, highlight: ['hit', 'M1: Bus transactions'] },
    },
    {
      id: 'flag',
      question:
        'Coherence is off. Three CPUs are polling a flag when CPU 1 sets it to 1. What do they read next?',
      overrides: { ...FIXED, coherence: 'off', data: 'flag' },
      premise: [is('coherence', 'off')],
      metric: 'staleReads',
      choices: [
        answer('1, at once', '=', 0),
        answerBetween('0 once more, then 1', 1, 3),
        answerBetween('0, every time', 4, 10_000),
      ],
      because:
        'Nothing invalidates their copies. Every poll hits the stale line, and they never see the flag.',
      reveal: {
        to: { kind: 'cpuLoaded', after: { kind: 'cpuStored' }, nth: 4 },
        figure,
        highlight: ['*stale'],
      },
    },
    {
      id: 'distance',
      question: 'W moves 160 km away. How does propagation compare with the 1.4 ms of processing?',
      overrides: { ...FIXED, distanceMetres: 160_000 },
      premise: [is('distanceMetres', 160_000)],
      metric: 'propagationMs',
      choices: [
        answerBetween('Still much smaller', 0, 1),
        answerBetween('About equal', 1.001, 2),
        answerBetween('Much larger', 2.001, 100),
      ],
      because:
        'The round trip of 320 km takes 1.39 ms. Beyond this distance the speed of light dominates, and faster processors help little.',
      reveal: {
        from: { kind: 'pingSent' },
        to: RETURNED,
        figure: 'latency',
        highlight: ['propagation'],
      },
    },
  ],
  invariants: ['single-writer-or-readers', 'last-store-loaded'],
  suggestions: [
    { label: 'Move W 1,000 km away', set: { distanceMetres: 1_000_000 } },
    {
      label: 'Two machines, two networks',
      set: { machines: 2, networks: 2 },
      when: [is('machines', 1)],
    },
    {
      label: 'Cut the first network',
      action: 'cut',
      target: 'cable',
      amount: 4,
      at: { ms: 24 },
      when: [atLeast('machines', 2)],
    },
    { label: 'Crash M1', action: 'crash', target: 'M1', at: stored(1) },
  ],
  outcomes: [
    outcome('The processors fail together', {
      when: [{ occurs: { kind: 'crash', entity: 'M*' } }],
      text: 'Processors that share memory also share a machine. A crash stops all of them.',
    }),
    outcome('A call fails', {
      when: [{ occurs: { kind: 'pingFailed' } }],
      text: 'Four attempts timed out, and the caller reports an error.',
    }),
    outcome('The second network takes over', {
      when: [{ occurs: { kind: 'pingReturned', where: { network: 'spare' } } }],
      text: 'A call timed out on the first network and succeeded on the spare one.',
    }),
  ],
  takeaway: {
    text: 'Snooping keeps caches coherent line by line, so unrelated data in one line is expensive. Shared memory needs a short bus; messages let the hot, noisy machines stand far from their users.',
    today:
      'MESI in multicore processors, padded per-core counters, and data centres placed near their users.',
    omits: 'Cache capacity, store buffers and directories. The bus times are our choice.',
    next: 'late-is-lost',
  },
}
