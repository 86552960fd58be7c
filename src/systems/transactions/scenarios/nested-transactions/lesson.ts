import {
  answer,
  is,
  isNot,
  type Lesson,
  metricIs,
  outcome,
  step,
} from '../../../../document/shorthand.ts'
import { limitOutcomes } from '../shared.ts'

const NESTED = is('nesting', 'on')
const SERIAL = is('children', 'serial')
const PROVISIONAL = is('childCommit', 'with-top')
const COMMITS = is('end', 'commit')
const ONE_TRIP = { childCommit: 'with-top', depth: 1, children: 'serial', clients: 1, trips: 1 }

export const lesson: Lesson = {
  story: [
    step('problem', 'One failure aborts everything', {
      at: { ms: 0 },
      text: 'W books a flight, a hotel and a car: all or none. In a **flat** transaction, one failed step aborts the whole trip.\n\nA **nested transaction** is a tree of subtransactions, each of which can abort alone.',
      highlight: ['A', 'B', 'C', 'D'],
      look: ['W'],
    }),
    step('child', 'A child books the flight', {
      at: { kind: 'tentativeWrite', entity: 'A.server' },
      when: [NESTED],
      text: 'The top-level transaction starts a **subtransaction**. This child locks the seats at A and books one tentatively. A keeps the old value, so that it can undo the booking.',
      highlight: ['T* at A', 'A: Lock', 'A: Booked'],
      figure: 'tree',
    }),
    step('inherit', 'The parent inherits the lock', {
      at: { kind: 'lockInherited', entity: 'A.server' },
      when: [NESTED, PROVISIONAL],
      text: 'The child commits, but only **provisionally**. A logs nothing and passes the lock and the undo information to the parent.\n\nIts siblings may now see the seat; other transactions may not.',
      highlight: ['SUBCOMMIT', 'A: Lock'],
    }),
    step('permanent', 'The child’s commit is made durable', {
      at: { kind: 'logWritten', entity: 'A/log' },
      when: [NESTED, is('childCommit', 'at-once')],
      text: 'A logs the booking as soon as the child commits. If the trip is cancelled later, the seat stays booked.',
      highlight: ['A: Log'],
    }),
    step('child-aborts', 'Only the failed child aborts', {
      at: { kind: 'clientEnded', where: { outcome: 'aborted' } },
      when: [NESTED, SERIAL, is('failure', 'crash')],
      text: 'Hotel B has crashed, and the request times out. W aborts that one subtransaction. The parent is still active and keeps its seat at A.',
      highlight: ['timeout', 'abort T*', 'A: Lock'],
    }),
    step('undo', 'Only the rejected booking is undone', {
      at: { kind: 'clientEnded', where: { outcome: 'aborted' } },
      when: [NESTED, is('failure', 'rejected')],
      text: 'W aborts the subtransaction at hotel B, which restores its old value and releases the lock. The parent is still active.',
      highlight: ['undo', 'B: Booked'],
    }),
    step('flat-aborts', 'The whole transaction aborts', {
      at: { kind: 'clientEnded', where: { outcome: 'aborted' } },
      when: [is('nesting', 'off'), isNot('failure', 'none')],
      text: 'The booking at B has failed, and a flat transaction cannot undo just that. W gives up the seat too and starts again.',
      highlight: ['T* trip'],
      figure: 'tree',
    }),
    step('alternative', 'The parent tries another hotel', {
      at: { kind: 'commitBegun' },
      when: [NESTED, PROVISIONAL, COMMITS, isNot('failure', 'none')],
      text: 'A new child has booked hotel C, and the trip is complete. Every successful child is still provisional: its fate depends on the top level.',
      highlight: ['T* hotel at C', 'C: Booked'],
      figure: 'tree',
    }),
    step('top-commits', 'Only the top level runs two-phase commit', {
      at: { kind: 'forgotten' },
      when: [NESTED, COMMITS],
      text: 'One commit makes all the remaining bookings durable and releases their locks. A server that only an aborted child used takes no part.',
      highlight: ['W: COMMIT'],
    }),
    step('result', 'The finished tree', {
      at: { kind: 'runEnd' },
      text: 'A child’s booking should last only if the child and all its ancestors commit.\n\nSubtransactions aborted: {metric:childAborts}. Bookings that had to be repeated: **{metric:actionsRedone}**.',
      highlight: ['T* trip'],
      figure: 'tree',
    }),
    step('flat', 'What would a flat transaction do?', {
      at: { kind: 'runEnd' },
      text: 'A request that times out may or may not have taken effect.',
      highlight: ['B'],
      ask: 'flat',
      figure: 'tree',
    }),
    step('end', 'How final is a child’s commit?', {
      at: { kind: 'runEnd' },
      text: 'The traveller may still cancel.',
      highlight: ['A: Booked'],
      ask: 'top-abort',
      figure: 'tree',
    }),
  ],
  predictions: [
    {
      id: 'flat',
      question:
        'Without nesting, W books the flight and then gets no reply from B. It wants hotel C instead. What happens to the flight?',
      overrides: { ...ONE_TRIP, nesting: 'off', failure: 'crash', end: 'commit' },
      premise: [
        {
          occurs: {
            kind: 'sendClose',
            where: { result: 'noAnswer' },
            after: { kind: 'bookingMade' },
          },
        },
      ],
      reveal: { to: { kind: 'forgotten' }, figure: 'tree', highlight: ['flight'] },
      metric: 'actionsRedone',
      choices: [answer('It stays booked', '=', 0), answer('It is undone and booked again', '=', 1)],
      because:
        'The only way to undo whatever B did is to abort the whole transaction. A second one repeats the work, and meanwhile someone else could take the seat.',
    },
    {
      id: 'top-abort',
      question:
        'The flight’s subtransaction commits. Then the top level aborts, and A reboots. Is the seat booked?',
      overrides: { ...ONE_TRIP, nesting: 'on', failure: 'none', end: 'abort' },
      interventions: [{ time: 500e6, action: 'reboot', target: 'A' }],
      premise: [
        { occurs: { kind: 'lockInherited', entity: 'A.server' } },
        { occurs: { kind: 'reboot', after: { kind: 'tripEnded', where: { outcome: 'aborted' } } } },
      ],
      reveal: { to: { ms: 600 }, figure: 'tree', highlight: ['T* flight at A', 'A: Booked'] },
      metric: 'recoveredState',
      choices: [
        answer('Yes: a commit is durable', '=', 'booked'),
        answer('No: the seat is free', '=', 'free'),
      ],
      because:
        'A child commits only relative to its parent. An abort undoes all descendants, even committed ones. **Durability** belongs to the top level alone.',
    },
  ],
  invariants: ['no-child-survives-top-abort', 'locks-inherited', 'transactions-serializable'],
  suggestions: [
    { label: 'Crash and reboot the airline now', action: 'crash', target: 'A', restartMs: 100 },
    { label: 'Crash hotel C now', action: 'crash', target: 'C' },
    {
      label: 'Nest three deep, in parallel',
      set: { depth: 3, children: 'parallel', nesting: 'on' },
    },
  ],
  outcomes: [
    ...limitOutcomes('coordinator-in-doubt'),
    outcome('The trip is still booked', {
      when: [
        { occurs: { kind: 'tripEnded', where: { outcome: 'committed' } } },
        metricIs('topAborts', '=', 0),
      ],
      text: 'The top level commits at the first attempt. Subtransactions aborted: {metric:childAborts}.',
    }),
    outcome('A top-level transaction aborts too', {
      when: [{ occurs: { kind: 'tripEnded', where: { outcome: 'committed' } } }],
      text: 'Nesting cannot contain every failure: a server that crashes loses even its committed children. Another top-level transaction books a trip. Bookings repeated: {metric:actionsRedone}.',
    }),
    outcome('The trip is not booked', {
      when: [{ never: { kind: 'decided', where: { decision: 'commit' } } }],
      text: 'No top-level transaction commits. The seat at A: **{metric:recoveredState}**.',
    }),
    outcome('The client misses the outcome', {
      when: [],
      text: 'The top level commits, but its client never hears so.',
    }),
  ],
  takeaway: {
    text: 'A subtransaction can abort alone, but it commits only into its parent, which inherits its locks. Nothing is durable until the top level commits.',
    today: 'SQL savepoints are the serial case. Berkeley DB and LMDB nest transactions.',
    omits: 'Shared read locks and deadlock detection. Orphans are removed by a timeout.',
    next: 'commit-bill',
  },
}
