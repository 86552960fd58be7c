import { answer, outcome, run, step } from '../../../../document/lesson-parts.ts'
import { is, type Lesson, metricIs } from '../../../../document/shorthand.ts'

const PARALLEL = { fanOut: 'parallel' }
const ABORTED = { kind: 'clientEnded', where: { outcome: 'aborted' } }
const BOOKED = { kind: 'commitBegun' }
const FORGOTTEN = { kind: 'forgotten' }
const TREE = { figures: ['tree'] }
const TRIP_BOOKED = { kind: 'tripEnded', where: { outcome: 'committed' } }
const NO_COMMIT = { never: { kind: 'decided', where: { decision: 'commit' } } }
const LAST_ABORT = { kind: 'change:branchState', where: { after: 'aborted' }, nth: -1 }
const REFUSAL = { kind: 'voted', where: { vote: 'no' } }
const SMOOTH = { ...PARALLEL, failure: 'none' }
const RESTART_A = {
  label: 'Crash and reboot the airline now',
  action: 'crash',
  target: 'A',
  restartMs: 100,
} as const

export const lesson: Lesson = {
  runs: [
    run('nested', 'Nested', { overrides: PARALLEL }),
    run('smooth', 'Nothing fails', { overrides: SMOOTH }),
    run('deep', 'Two levels', { overrides: { ...SMOOTH, depth: 2 } }),
    run('flat', 'Flat', { overrides: { ...PARALLEL, nesting: 'off' } }),
    run('cancelled', 'The trip is cancelled', { overrides: { failure: 'none', end: 'abort' } }),
  ],
  story: [
    step('problem', 'One failure undoes all the work', {
      aliases: ['flat-aborts', 'flat'],
      run: 'flat',
      at: FORGOTTEN,
      ...TREE,
      text: 'In the transaction T1, W books a flight, a hotel and a car: all or none. Hotel B does not reply.\n\nA **flat** transaction cannot undo just that step. W must abort the whole trip, give up its seat, and book the flight again in a second transaction, T2, with hotel C.',
      highlight: ['flight'],
      suggestions: [{ label: 'Use nested transactions', set: { nesting: 'on' } }],
      show: { cards: false },
    }),
    step('child', 'A child books the flight', {
      run: 'smooth',
      at: { kind: 'tentativeWrite', entity: 'A.server' },
      ...TREE,
      text: 'A **nested transaction** is a tree of **subtransactions**. In a new booking, the first child locks the seats at A and books one tentatively. A keeps the old value, so that it can undo the booking.',
      highlight: ['T* at A', 'A: Lock', 'A: Booked'],
      suggestions: [{ label: 'Crash hotel B now', action: 'crash', target: 'B' }],
    }),
    step('inherit', 'The parent inherits the lock', {
      run: 'smooth',
      from: { ms: 0 },
      at: { kind: 'clientEnded', where: { outcome: 'committed' } },
      figures: ['sequence', 'tree'],
      show: { machines: ['W', 'A'] },
      text: 'The child commits, but only **provisionally**. A logs nothing and passes the lock from T1.1 to its parent, T1.\n\nIts siblings, such as T1.2, may now see the seat; other transactions may not.',
      highlight: ['SUBCOMMIT', 'A: Lock'],
      invariants: ['locks-inherited'],
      suggestions: [RESTART_A, { label: 'Crash the client now', action: 'crash', target: 'W' }],
    }),
    step('child-aborts', 'Only the failed child aborts', {
      aliases: ['undo'],
      run: 'nested',
      from: { ms: 0 },
      at: ABORTED,
      show: { lanes: ['W', 'A', 'B'] },
      text: 'This time hotel B has crashed, and the request times out. W aborts that one subtransaction. The parent is still active and keeps its seat at A.',
      highlight: ['abort T*', 'A: Lock'],
    }),
    step.withoutButtons('alternative', 'The parent tries another hotel', {
      run: 'nested',
      at: BOOKED,
      ...TREE,
      text: 'A new child has booked hotel C, and the trip is complete. Every successful child is still provisional.',
      highlight: ['T* hotel at C', 'C: Booked'],
    }),
    step.withoutButtons('top-commits', 'Only the top level runs two-phase commit', {
      aliases: ['result'],
      run: 'nested',
      from: BOOKED,
      at: FORGOTTEN,
      show: { lanes: ['W', 'A', 'C', 'D'] },
      text: 'One commit makes all the remaining bookings durable and releases their locks. B, which only an aborted child used, takes no part.',
      highlight: ['W: log COMMIT'],
    }),
    step.withoutButtons('deeper', 'Children can have children', {
      run: 'deep',
      at: BOOKED,
      ...TREE,
      show: { machines: ['A'], network: false },
      text: 'The same rules apply at every level. Here the outbound and the return flight are subtransactions of their own.\n\nBoth book at A, so they need the same lock. The second took it after their parent, T1.1, had inherited it from the first. By now it has passed up to T1.',
      highlight: ['T* at A', 'A: Lock'],
    }),
    step('end', 'How final is a child’s commit?', {
      aliases: ['permanent'],
      at: { kind: 'clientEnded', where: { outcome: 'committed' }, nth: 3 },
      ...TREE,
      text: 'In this run all three children have committed. Now the traveller cancels, so the top level aborts.',
      highlight: ['A: Booked'],
      suggestions: [],
      ask: 'top-abort',
    }),
  ],
  predictions: [
    {
      id: 'top-abort',
      question: 'What is the state of the seat at A?',
      run: 'cancelled',
      reveal: {
        to: { ms: 600 },
        highlight: ['T* flight at A', 'A: Booked'],
        invariants: ['no-child-survives-top-abort'],
      },
      metric: 'recoveredState',
      choices: [
        answer('Booked, since its child committed', '=', 'booked'),
        answer('Locked until W decides again', '=', 'in-doubt'),
        answer('Free, as before the trip', '=', 'free'),
      ],
      because:
        'A child commits only relative to its parent. An abort undoes all descendants, even committed ones. **Durability** belongs to the top level alone.',
    },
  ],
  invariants: ['no-child-survives-top-abort', 'locks-inherited', 'transactions-serializable'],
  suggestions: [{ label: 'Crash hotel C too', action: 'crash', target: 'C' }],
  outcomes: [
    outcome('Only the failed child aborts', {
      when: [
        { occurs: TRIP_BOOKED },
        metricIs('topAborts', '=', 0),
        metricIs('childAborts', '>', 0),
      ],
      witness: FORGOTTEN,
      ...TREE,
      text: 'The parent keeps its other bookings and tries an alternative. The trip commits at the first attempt.',
    }),
    outcome('The whole trip must start again', {
      when: [
        is('nesting', 'on'),
        { occurs: TRIP_BOOKED },
        { occurs: { ...REFUSAL, after: { kind: 'reboot' } } },
      ],
      witness: { kind: 'decided', entity: 'W/T*', after: REFUSAL },
      show: { cards: false, messages: ['PREPARE', 'ABORT', 'abort *', 'restart'] },
      highlight: ['NO'],
      text: 'A child’s commit is not durable. The restarted server has lost its booking, so it votes NO. The top level aborts, and a new transaction later books the trip.',
    }),
    outcome('The servers abort the orphans', {
      when: [
        NO_COMMIT,
        { occurs: { kind: 'crash', entity: 'W' } },
        { never: { kind: 'tripEnded' } },
        { never: BOOKED },
      ],
      witness: LAST_ABORT,
      text: 'The client has crashed, so its subtransactions are **orphans**. A server that has not voted aborts them after a timeout, and that undoes even a committed child.',
    }),
    outcome('The trip is not booked', {
      when: [
        NO_COMMIT,
        is('end', 'commit'),
        metricIs('childAborts', '>', 0),
        { never: BOOKED },
        { occurs: { kind: 'tripEnded' } },
      ],
      witness: LAST_ABORT,
      ...TREE,
      text: 'Nesting contains a failure only if the parent can try something else, and there are just two hotels, one airline and one car hire. The top level aborts, which undoes even committed children.',
    }),
  ],
  takeaway: {
    title: 'A failure stays in its subtree',
    picture: {
      run: 'flat',
      at: FORGOTTEN,
      ...TREE,
      show: { cards: false },
      compare: { run: 'nested', at: FORGOTTEN, place: 'below' },
    },
    text: 'A subtransaction can abort alone, but it commits only into its parent, which inherits its locks. Nothing is durable until the top level commits.',
    today: 'SQL savepoints are the serial case. Berkeley DB and LMDB nest transactions.',
    omits:
      'The model has no shared read locks and no deadlock detection. Orphans are removed by a timeout.',
    sources:
      'The locking rules are those of Moss’s nested transactions, written from memory and not checked against the thesis.',
    next: 'commit-bill',
  },
}
