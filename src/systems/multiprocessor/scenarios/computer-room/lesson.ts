import { answer, answerBetween, outcome, run, step } from '../../../../document/lesson-parts.ts'
import { is, type Lesson } from '../../../../document/shorthand.ts'

const TWO = { processors: 2 }
const stored = (nth: number) => ({ kind: 'cpuStored', entity: 'M1.*', nth })
const READ_AGAIN = { kind: 'cpuLoaded', after: { kind: 'cpuStored' } }
const show = { cards: false }
const MSI = { figures: ['inside', 'states'], show }
const TRAFFIC = { at: stored(-1), figure: 'caches', show }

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
      at: READ_AGAIN,
      figure: 'inside',
      show,
      text: 'Two CPUs share a memory, and each has its own cache. CPU 1 has written x=1, but only to its cache. CPU 2 still finds x=0 in its own.\n\n**Cache coherence** requires that every read return the latest write.',
      highlight: ['CPU 2'],
      invariants: ['last-store-loaded'],
      suggestions: [{ label: 'Turn coherence on', set: { coherence: 'on' } }],
    }),
    step('shared', 'Readers share a line', {
      ...MSI,
      run: 'adjacent',
      at: { kind: 'cpuLoaded', entity: 'M1.*', nth: 2 },
      text: 'The **MSI** protocol gives each cached copy a state. A read that misses sends BusRd and fetches a whole **cache line**, here with the counters a and b.\n\nAny number of caches may hold a line as **Shared**. A cache changes state when its CPU reads or writes, or when it sees another’s transaction on the bus.',
      highlight: ['Shared'],
    }),
    step('invalidate', 'A writer invalidates the other copies', {
      ...MSI,
      run: 'adjacent',
      at: stored(1),
      text: 'Before it writes a, CPU 1 announces the write on the bus (BusUpgr). Cache 2 **snoops** on the bus and marks its copy **Invalid**.\n\nThe only copy left is **Modified**, and memory is out of date.',
      highlight: ['BusUpgr'],
      invariants: ['single-writer-or-readers'],
    }),
    step.withoutButtons('ask-flag', 'The first program again', {
      ...MSI,
      at: stored(1),
      text: 'CPU 2 polls x, and now the caches snoop. CPU 1 had no copy, so it has taken the line (BusRdX) to write x=1. Memory still holds 0.',
      ask: 'flag',
    }),
    step('false-sharing', 'False sharing', {
      ...MSI,
      run: 'adjacent',
      at: stored(2),
      text: 'Back with the two counters, CPU 2 now writes b. It must take the whole line (BusRdX) from cache 1, which writes it back (Flush).\n\nThe CPUs never use the same counter, yet the line bounces between them on every write. This is **false sharing**.',
      highlight: ['BusRdX'],
      suggestions: [{ label: 'Use four CPUs', set: { processors: 4 } }],
    }),
    step.withoutButtons('ask-padding', 'What if the counters are padded?', {
      aliases: ['call', 'far', 'ask-distance', 'distance'],
      at: { kind: 'cpuLoaded', entity: 'M1.*', nth: 2 },
      figure: 'inside',
      show,
      text: 'Now a (address 0) and b (address 128) lie in different lines, and each CPU has read its own.',
      ask: 'padding',
    }),
  ],
  predictions: [
    {
      id: 'flag',
      run: 'flag',
      question: 'What does CPU 2 read from now on?',
      metric: 'staleReads',
      choices: [
        answer('The new value, at once', '=', 0),
        answerBetween('The old value once more', 1, 3),
        answerBetween('The old value forever', 4, 10_000),
      ],
      because:
        'Its copy is Invalid, so the read misses. Cache 1 snoops the BusRd and supplies the line (Flush), which also updates memory. Both copies are now Shared.',
      reveal: { to: READ_AGAIN, highlight: ['CPU 2', 'Flush'], invariants: ['last-store-loaded'] },
    },
    {
      id: 'padding',
      run: 'padded',
      question:
        'Each CPU increments its counter ten times. How many more bus transactions does that take?',
      metric: 'busTransactions',
      choices: [
        answerBetween('None at all', 0, 2),
        answerBetween('Some for every write', 5, 10_000),
        answerBetween('One for each CPU', 3, 4),
      ],
      because:
        'Each CPU upgrades its line to Modified once. No other cache wants that line, so every later write is a hit.',
      reveal: { to: stored(4), figure: 'caches', highlight: ['hit'] },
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
  takeaway: {
    title: 'Coherence works line by line',
    text: 'Snooping allows each line one writer or many readers, so no read is stale. Unrelated data in one line is expensive: the same work takes {metric:busTransactions@adjacent} bus transactions, against {metric:busTransactions@padded} with padding.',
    picture: {
      ...TRAFFIC,
      run: 'adjacent',
      highlight: ['BusRdX*'],
      compare: { run: 'padded', at: stored(-1), place: 'below', highlight: ['hit'] },
    },
    today:
      'Multicore processors use MESI and its relatives, and programs pad their per-core counters.',
    sources:
      'Mullender (1988) foresees computer rooms of multiprocessors with coherent caches. MSI and the names of its bus transactions follow the usual textbook account, from memory. The bus times are illustrative.',
    omits: 'The model omits cache capacity, store buffers and directories.',
    next: 'late-is-lost',
  },
}
