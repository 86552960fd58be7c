import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import {
  atLeast,
  is,
  type Lesson,
  metricIs,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { whatIf } from './cases.ts'
import { notes } from './notes.ts'

const PARALLEL = { fanOut: 'parallel' }
const ABORTED = { kind: 'clientEnded', where: { outcome: 'aborted' } }
const BOOKED = { kind: 'commitBegun' }
/** The last vote has arrived, and W begins to write its COMMIT record. */
const VOTED = { kind: 'logForced', entity: 'W*' }
const FORGOTTEN = { kind: 'forgotten' }
const TREE = { figures: ['trip'] }
const SEAT = { kind: 'tentativeWrite', entity: 'A.server' }
const INHERITED = { kind: 'lockInherited' }
const CHILD_COMMITS = { kind: 'clientEnded', where: { outcome: 'committed' } }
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
    run('restart', 'The airline restarts', {
      overrides: SMOOTH,
      interventions: [
        { time: 100e6, action: 'crash', target: 'A' },
        { time: 120e6, action: 'reboot', target: 'A' },
      ],
    }),
    run('cancelled', 'The trip is cancelled', { overrides: { failure: 'none', end: 'abort' } }),
  ],
  story: [
    step('problem', 'One failure undoes all the work', {
      aliases: ['flat-aborts', 'flat'],
      run: 'flat',
      from: { ms: 50 },
      at: { ms: 722 },
      ...TREE,
      text: 'In transaction T1, W books a flight, a hotel and a car: all or none. It gets a seat at A. But hotel B crashes. A **flat** transaction cannot undo just one step, so W must abort the whole trip and give up its seat.',
      ties: [
        { sentence: 'It gets', at: SEAT, highlight: ['A: Booked'] },
        { sentence: 'But hotel', at: { kind: 'crash' } },
        { sentence: 'A flat', at: { ms: 713 }, highlight: ['A: Booked'] },
      ],
      keywords: { crashes: 'crashed', abort: 'abort T1' },
      suggestions: [{ label: 'Use nested transactions', set: { nesting: 'on' } }],
    }),
    step('child', 'A child books the flight', {
      run: 'smooth',
      from: { ms: 50 },
      at: SEAT,
      ...TREE,
      assumes: [is('nesting', 'on')],
      text: 'A **nested transaction** is a tree of **subtransactions**. The trip T1 is now the parent of one child for each booking. The first, T1.1, takes the lock at A and books a seat. The booking is tentative: A can still undo it.',
      ties: [{ sentence: 'The first', at: SEAT, highlight: ['T* at A', 'A: Lock', 'A: Booked'] }],
      keywords: { books: 'BOOK' },
      suggestions: [{ label: 'Crash hotel B now', action: 'crash', target: 'B' }],
    }),
    step('inherit', 'The parent inherits the lock', {
      run: 'smooth',
      from: SEAT,
      at: CHILD_COMMITS,
      ...TREE,
      text: 'A child such as T1.1 commits only **provisionally**: A’s log stays empty. The lock passes from T1.1 to its parent, T1. Other children, such as T1.2, may now see the seat; other transactions may not.',
      note: 'If T1.1 released the lock, another transaction could read the number of seats and act on it, although T1 may yet abort. If T1.1 kept the lock for itself, its siblings could never use the seat. Passing the lock to the parent solves both problems. The rule is that a transaction may take a lock only if every holder of that lock is one of its ancestors.',
      ties: [
        { sentence: 'The lock', at: INHERITED, highlight: ['A: Lock', 'T1 trip'] },
        { sentence: 'Other children', at: CHILD_COMMITS, highlight: ['A: Lock', 'T1 trip'] },
      ],
      keywords: { commits: 'SUBCOMMIT' },
      suggestions: [RESTART_A, { label: 'Crash the client now', action: 'crash', target: 'W' }],
    }),
    step('child-aborts', 'Only the failed child aborts', {
      aliases: ['undo'],
      run: 'nested',
      from: CHILD_COMMITS,
      at: ABORTED,
      ...TREE,
      text: 'Hotel B crashes, as in the flat trip, so T1.2 gets no reply. W aborts only that child, and starts another. The parent is still active, and keeps its seat at A.',
      note: 'W cannot tell whether B made the booking before it fell silent. In a flat transaction, that unknown work would be part of T1, and could be removed only by aborting T1. Here it bears the child’s own id, so it can be discarded separately. The parent then chooses what to do: try again, try something else, or give up.',
      ties: [{ sentence: 'W aborts', at: ABORTED, highlight: ['T* hotel at B', 'A: Booked'] }],
      keywords: { crashes: 'crashed', aborts: 'abort T*' },
    }),
    step.withoutButtons('alternative', 'The parent tries another hotel', {
      run: 'nested',
      from: ABORTED,
      at: BOOKED,
      ...TREE,
      text: 'T1.3 asks hotel C instead. It gets a room. T1.4 books the car. T1 now holds three locks, but nothing is in any log yet.',
      ties: [
        { sentence: 'It gets', at: { ...SEAT, entity: 'C.server' }, highlight: ['C: Booked'] },
        {
          sentence: 'T1.4',
          at: { ...INHERITED, nth: 3 },
          highlight: ['A: Lock', 'C: Lock', 'D: Lock'],
        },
      ],
    }),
    step.withoutButtons('votes', 'Only the top level runs two-phase commit', {
      run: 'nested',
      from: BOOKED,
      at: VOTED,
      show: { lanes: ['W', 'A', 'C', 'D'], messages: ['PREPARE', 'log PREPARED'] },
      assumes: [is('nesting', 'on')],
      text: 'W starts to commit the trip. Hotel B, which only an aborted child used, takes no part. A, C and D each log PREPARED, and vote YES.',
      note: 'A child’s commit needs no vote, because it promises nothing to the outside world. It only changes who owns the locks and the tentative updates. The expensive protocol runs once for the whole tree, so each server prepares once, however many children have used it.',
      ties: [
        {
          sentence: 'A, C',
          at: { kind: 'voted', nth: 3 },
          highlight: ['A: Log', 'C: Log', 'D: Log'],
        },
      ],
      keywords: { YES: 'YES' },
    }),
    step.withoutButtons('top-commits', 'One record commits the whole tree', {
      aliases: ['result'],
      run: 'nested',
      from: VOTED,
      at: { ms: 925 },
      ...TREE,
      assumes: [is('nesting', 'on')],
      text: 'All three votes are YES. W logs COMMIT, and only now are the provisional children committed for good. Then the servers log COMMIT too, and release their locks.',
      ties: [
        { sentence: 'W logs', at: { kind: 'decided', entity: 'W/T*' }, highlight: ['W: Log'] },
        {
          sentence: 'Then the',
          at: { kind: 'decided', nth: -1 },
          highlight: ['A: Log', 'C: Log', 'D: Log'],
        },
      ],
      keywords: { committed: 'committed' },
    }),
    step.withoutButtons('deeper', 'Children can have children', {
      run: 'deep',
      from: { ms: 50 },
      at: BOOKED,
      ...TREE,
      assumes: [atLeast('depth', 2)],
      text: 'In this trip each of two flights is a child of T1.1, and both need A’s lock. The first passes it up to T1.1. The second may take it from there, because T1.1 is its ancestor. When T1.1 commits, the lock passes up to T1.',
      ties: [
        { sentence: 'The first', at: INHERITED, highlight: ['A: Lock'] },
        { sentence: 'The second', at: { ...SEAT, nth: 2 }, highlight: ['A: Lock'] },
        { sentence: 'When T1.1', at: { ...INHERITED, nth: 3 }, highlight: ['A: Lock'] },
      ],
    }),
    step.withoutButtons('end', 'The parent can undo a committed child', {
      aliases: ['permanent'],
      run: 'cancelled',
      from: { ms: 150 },
      at: { ms: 600 },
      ...TREE,
      text: 'In another trip, all three children commit. Then the traveller cancels, so T1 aborts. An abort undoes all descendants, even committed ones, and the seat at A is free again.',
      ties: [{ sentence: 'An abort', at: { ms: 185 } }],
      keywords: { aborts: 'abort T1' },
      highlight: ['T* flight at A', 'A: Booked'],
    }),
    step.withoutButtons('restart', 'A server crashes after its child commits', {
      from: { ms: 50 },
      at: { ms: 99 },
      ...TREE,
      text: 'In a new trip, T1.1 has committed. Suppose that A now crashes and restarts. W does not notice, so it books the hotel and the car, and then tries to commit T1.',
      note: 'A subtransaction is atomic, and isolated from its siblings, but it is not **durable**. Only the top level is. A system could force each child’s updates to the log when the child commits. They would then survive a restart, but every child would pay for a disk write, even in the many runs in which nothing fails.',
      ask: 'top-abort',
    }),
  ],
  predictions: [
    {
      id: 'top-abort',
      question: 'How many of the three bookings must W make again?',
      run: 'restart',
      reveal: {
        to: { ms: 260 },
        figures: ['topology', 'sequence'],
        show: { lanes: ['W', 'A', 'B', 'D'], messages: ['BOOK', 'PREPARE', 'ABORT'] },
        highlight: ['NO'],
        ties: [
          { sentence: 'The crash', at: { kind: 'crash' }, highlight: ['A: Booked'] },
          { sentence: 'So A', at: REFUSAL },
        ],
      },
      metric: 'actionsRedone',
      choices: [
        answer(
          'None of them',
          '=',
          0,
          'A child’s commit writes nothing to the log, so the seat was only in A’s memory.',
        ),
        answer(
          'Only the flight',
          '=',
          1,
          'A child can fail alone only until it commits, and after that its work is part of its parent’s.',
        ),
        answer('All three of them', '=', 3),
      ],
      because:
        'The crash erases the seat, which now belongs to T1. So A votes NO, all of T1 aborts, and W must start again.',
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
      show: { messages: ['PREPARE', 'ABORT', 'abort *', 'restart'] },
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
      text: 'W can survive a failed child only by trying something else, and there are just two hotels, one airline and one car hire. The top level aborts, which undoes even committed children.',
    }),
  ],
  whatIf,
  notes,
  takeaway: {
    title: 'A child can fail alone',
    picture: { run: 'nested', from: BOOKED, at: FORGOTTEN, ...TREE, highlight: ['T* hotel at B'] },
    text: 'A subtransaction can abort alone, but it commits only into its parent, which inherits its locks. Nothing is durable until the top level commits.',
    today: 'In PostgreSQL, a savepoint also lets one part of a transaction abort alone.',
    omits:
      'The model has no shared read locks and no deadlock detection. Orphans are removed by a timeout.',
    sources:
      'The locking rules are those of Moss’s nested transactions, written from memory and not checked against the thesis.',
  },
}
