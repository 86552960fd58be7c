import {
  answer,
  answerBetween,
  outcome,
  run,
  step,
} from '../../../../scenario/document/authoring/lesson-parts.ts'
import { is, type Lesson } from '../../../../scenario/document/authoring/shorthand.ts'
import { notes } from './notes.ts'

const TWO = { processors: 2 }
const stored = (nth: number) => ({ kind: 'cpuStored', entity: 'M1.*', nth })
const READ_AGAIN = { kind: 'cpuLoaded', after: { kind: 'cpuStored' } }
const show = { cards: false }
const MSI = { figures: ['bus'], show }
const loaded = (nth: number) => ({ kind: 'cpuLoaded', entity: 'M1.*', nth })
const START = { ms: 3.499 }

export const lesson: Lesson = {
  runs: [
    run('stale', 'Without coherence', { overrides: { ...TWO, data: 'flag', coherence: 'off' } }),
    run('flag', 'With snooping', { overrides: { ...TWO, data: 'flag' } }),
    run('adjacent', 'Both counters in one line', { overrides: TWO }),
    run('padded', 'A line for each counter', { overrides: { ...TWO, data: 'private' } }),
  ],
  story: [
    step('problem', 'Private caches go stale', {
      run: 'stale',
      from: START,
      at: READ_AGAIN,
      figure: 'inside',
      show,
      text: 'Two CPUs share a memory. CPU 2 reads x=0, and keeps a copy in its cache. CPU 1 fetches x over the bus, and writes x=1 in its own cache. Cache 2 ignores the bus. CPU 2 reads its stale copy. **Cache coherence** requires that every read return the latest write.',
      invariants: ['last-store-loaded'],
      suggestions: [{ label: 'Turn coherence on', set: { coherence: 'on' } }],
      ties: [
        { sentence: 'CPU 2 reads x', at: loaded(1) },
        { sentence: 'CPU 1 fetches', at: stored(1), highlight: ['cache 1'] },
        { sentence: 'CPU 2 reads its', at: READ_AGAIN, highlight: ['CPU 2'] },
      ],
    }),
    step.withoutButtons('snoop', 'The caches watch the bus', {
      ...MSI,
      run: 'flag',
      from: START,
      at: stored(1),
      assumes: [is('coherence', 'on')],
      text: 'In the **MSI** protocol, each copy has a state. CPU 2 reads x with a bus read, BusRd, and its copy is **Shared** (S). To write, CPU 1 asks for an exclusive copy, with BusRdX. Cache 2 **snoops** on the bus, and marks its copy **Invalid** (I). Cache 1’s copy is **Modified** (M).',
      note: 'Snooping works because there is one bus: every cache sees every transaction, and all see them in the same order. The writer therefore need not know who has copies. Why invalidate them, and not send them the new value? After one invalidation, the writer can write again and again without using the bus. Updating the copies would cost a transaction for every write.',
      ties: [
        { sentence: 'CPU 2 reads', at: loaded(1) },
        { sentence: 'To write', at: stored(1), highlight: ['BusRdX'] },
      ],
      keywords: { BusRdX: 'BusRdX' },
    }),
    step.withoutButtons('ask-flag', 'CPU 2 reads again', {
      ...MSI,
      at: stored(1),
      text: 'CPU 1 has written x=1. Any number of caches may hold x for reading, but a cache that may write it must have the only copy. Cache 1 keeps its copy if it can.',
      note: 'In a **write-back** cache, memory is out of date while a copy is Modified, so that cache must answer in memory’s place. It also gives up its right to write, and drops to Shared. Otherwise its next write would be silent, and would leave CPU 2’s new copy stale.',
      ask: 'flag',
    }),
    step('shared', 'Readers share a line', {
      ...MSI,
      run: 'adjacent',
      from: START,
      at: loaded(2),
      assumes: [is('data', 'neighbours')],
      text: 'Now CPU 1 has the counter a, and CPU 2 the counter b. A BusRd fetches a whole **cache line**, drawn in brackets, and this one holds both counters. CPU 2 fetches the same line. Any number of caches may hold it as Shared.',
      ties: [
        { sentence: 'A BusRd', at: loaded(1) },
        { sentence: 'CPU 2 fetches', at: loaded(2) },
      ],
      keywords: { BusRd: 'BusRd', Shared: 'cache*S' },
    }),
    step('invalidate', 'A writer invalidates the other copies', {
      ...MSI,
      run: 'adjacent',
      at: stored(1),
      assumes: [is('data', 'neighbours')],
      text: 'CPU 1 writes a. It has the line already, so it only announces the write, with BusUpgr. Cache 2 must give up the whole line, although its b has not changed.',
      highlight: ['BusUpgr'],
      invariants: ['single-writer-or-readers'],
      ties: [{ sentence: 'It has', at: stored(1) }],
      keywords: { BusUpgr: 'BusUpgr' },
    }),
    step('false-sharing', 'False sharing', {
      ...MSI,
      run: 'adjacent',
      at: stored(2),
      text: 'CPU 2 now writes b. Its BusRdX takes the line from cache 1, which writes it back with a Flush.\n\nThe CPUs never use the same counter, yet the line bounces between them on every write. This is **false sharing**.',
      suggestions: [{ label: 'Use four CPUs', set: { processors: 4 } }],
      ties: [{ sentence: 'Its BusRdX', at: stored(2) }],
      keywords: { BusRdX: 'BusRdX', Flush: 'Flush' },
    }),
    step.withoutButtons('states', 'The protocol as a state machine', {
      run: 'adjacent',
      at: stored(4),
      figure: 'states',
      show,
      text: 'An arrow names an event and, after a slash, anything that the cache then puts on the bus. A read or a write comes from the cache’s own CPU. The other events are transactions that it sees from another cache. Under false sharing, the two caches swap Modified and Invalid at every write.',
      note: 'The states keep one rule: a line has either a single Modified copy, or any number of Shared ones.\n\nOnly a Modified copy needs a Flush, because a Shared one equals what memory holds. Hits change no state and use no bus, so the diagram leaves them out.',
      ties: [{ sentence: 'Under false', at: stored(3) }],
    }),
    step.withoutButtons('ask-padding', 'What if the counters are padded?', {
      aliases: ['call', 'far', 'ask-distance', 'distance'],
      from: START,
      at: loaded(2),
      ...MSI,
      text: 'Unused bytes between a and b put them in different lines. Each CPU first reads its own.',
      note: 'A Shared copy does not know whether other copies exist, so even a lone reader must announce its first write. The MESI protocol adds the state Exclusive, for an unmodified copy that no other cache has, and saves that transaction too. Padding costs memory and cache space, so it is worthwhile only for data that different CPUs write often.',
      ask: 'padding',
    }),
  ],
  predictions: [
    {
      id: 'flag',
      run: 'flag',
      question: 'CPU 2 reads x again. What becomes of cache 1’s copy?',
      metric: 'writerCopyState',
      choices: [
        answer(
          'It stays Modified',
          '=',
          'Modified',
          'CPU 1 could then write again without using the bus, and CPU 2’s new copy would be stale.',
        ),
        answer('It becomes Shared', '=', 'Shared'),
        answer(
          'It becomes Invalid',
          '=',
          'Invalid',
          'A read does not change x, so cache 1’s copy is still correct. Only a write invalidates other copies.',
        ),
      ],
      because:
        'Cache 2’s copy is Invalid, so the read misses. Cache 1 snoops the BusRd and supplies x with a Flush, which also updates memory. Both copies are now Shared.',
      reveal: {
        to: READ_AGAIN,
        ties: [{ sentence: 'Cache 1', at: READ_AGAIN, highlight: ['cache 1*'] }],
        keywords: { BusRd: 'BusRd', Flush: 'Flush' },
      },
    },
    {
      id: 'padding',
      run: 'padded',
      question:
        'Each CPU increments its counter ten times. How many more bus transactions does that take?',
      metric: 'busTransactions',
      choices: [
        answerBetween(
          'None at all',
          0,
          2,
          'Each copy is only Shared after the read, and a cache may not write a Shared copy without announcing it.',
        ),
        answerBetween(
          'Some for every write',
          5,
          10_000,
          'Writes needed the bus only because the other CPU kept taking the line away, and now it has a line of its own.',
        ),
        answerBetween('One for each CPU', 3, 4),
      ],
      because:
        'Each CPU sends one BusUpgr, at its first write. No other cache wants that line, so every later write is a hit.',
      reveal: {
        to: stored(-1),
        ties: [
          { sentence: 'Each CPU', at: stored(1) },
          { sentence: 'No other', at: stored(3), highlight: ['write hit'] },
        ],
        keywords: { hit: 'write hit' },
      },
    },
  ],
  invariants: ['single-writer-or-readers', 'last-store-loaded'],
  suggestions: [
    { label: 'Turn coherence off', set: { coherence: 'off' } },
    { label: 'Crash the machine', action: 'crash', target: 'M1' },
  ],
  outcomes: [
    outcome('The processors fail together', {
      witness: { kind: 'crash', entity: 'M1' },
      figures: ['inside'],
      show,
      text: 'Processors that share memory also share a machine, here M1. A crash stops all of them, and their caches and memory are lost.',
    }),
    outcome('The caches disagree', {
      when: [is('coherence', 'off')],
      witness: { kind: 'violation' },
      figures: ['inside'],
      show,
      text: 'Nothing invalidates the other copies of a line that a CPU writes, so they keep the old value.',
    }),
    outcome('The next read returns the new value', {
      when: [is('coherence', 'on'), is('data', 'flag'), { never: { kind: 'intervention' } }],
      witness: READ_AGAIN,
      figures: ['inside'],
      show,
      text: 'The write has invalidated the other copies. So the next read misses, and fetches the line from the cache that has modified it.',
    }),
    outcome('Coherence costs bus traffic', {
      when: [is('coherence', 'on'), { never: { kind: 'intervention' } }],
      witness: stored(-1),
      figures: ['caches'],
      show,
      text: 'No read is stale. The price is {metric:busTransactions} bus transactions, because a line moves whenever another CPU needs it.',
    }),
  ],
  notes,
  takeaway: {
    title: 'Coherence works line by line',
    text: 'Snooping allows each line one writer or many readers, so no read is stale. Unrelated data in one line is expensive: the same work takes {metric:busTransactions@adjacent} bus transactions, against {metric:busTransactions@padded} with padding.',
    picture: {
      ...MSI,
      run: 'adjacent',
      at: stored(-1),
      compare: { run: 'padded', at: stored(-1), place: 'below' },
    },
    today:
      'Linux also pads heavily used data, so that different cores do not write to the same line.',
    sources:
      'Mullender (1988) foresees computer rooms of multiprocessors with coherent caches. MSI and the names of its bus transactions follow the usual textbook account, from memory. The bus times are illustrative.',
    omits: 'The model omits cache capacity, store buffers and directories.',
  },
}
