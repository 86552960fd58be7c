import type { StoryStep } from '../../../../document/document.ts'
import {
  answer,
  answerBetween,
  assuming,
  atLeast,
  is,
  type Lesson,
  metricIs,
  outcome,
  step,
} from '../../../../document/shorthand.ts'

const CORRECT = [is('validation', 'reads-and-writes'), is('testAndSet', 'atomic')]
const TOUR = [
  ...CORRECT,
  is('workload', 'alternating'),
  is('clerks', 2),
  is('slowMs', 0),
  atLeast('pages', 16),
]
const TWO = { clerks: 2, pages: 20, slowMs: 0, testAndSet: 'atomic' }
const committed = (nth: number): StoryStep['at'] => ({
  kind: 'bookingEnded',
  where: { outcome: 'committed' },
  nth,
})
const END = { kind: 'runEnd' }

export const lesson: Lesson = {
  story: [
    step('problem', 'Transactions without locks', {
      at: { ms: 0 },
      text: 'Clerks book seats in one file, with a page for each flight. Under **optimistic concurrency control** F takes no locks: it checks for conflicts at commit. B stores the chain of committed versions.',
      figure: 'trees',
      highlight: ['C*', 'B: Chain'],
    }),
    step('copy', 'A private version', {
      at: { ms: 139 },
      text: 'The file is a tree of pages. C1’s version copies only the pages that it touches and the path to them, and shares the rest with its base, v0. Flags record each access.',
      figure: 'trees',
      highlight: ['C1’s version'],
    }),
    step('concurrent', 'A concurrent version', {
      at: { ms: 179 },
      text: 'C2 starts from the same base. Neither clerk waits for the other or sees the other’s changes.',
      figure: 'trees',
      highlight: ['C2’s version'],
    }),
    step('test-and-set', 'One test-and-set decides the order', {
      at: { kind: 'treeOvertaken' },
      when: CORRECT,
      text: 'To commit, F asks B to make the version the successor of its base, unless there already is one. The first request gets SET. The second gets TAKEN, so F must validate that version against the first.',
      highlight: ['TEST-AND-SET', 'SET', 'TAKEN', 'B: Chain'],
    }),
    step('merge', 'Validate, then merge', {
      at: committed(2),
      when: TOUR,
      text: 'C1 wrote no page that C2 read, so C2 could have run after it. F merges C1’s changes into C2’s tree, and commits that as v2.',
      figure: 'trees',
      highlight: ['merged', 'C2’s version', 'B: Chain'],
    }),
    step('same-page', 'What validation prevents', {
      at: committed(2),
      text: 'Two clerks may book the same flight.',
      figure: 'trees',
      ask: 'lost',
    }),
    step('conflict', 'A conflict aborts', {
      at: { kind: 'replied', after: { kind: 'treeConflict' } },
      when: [...TOUR, atLeast('rounds', 2)],
      text: 'Now both clerks book the same flights. C1 commits first, and has written a page that C2 read. C2’s version fails validation and is discarded.',
      figure: 'trees',
      highlight: ['page 0', 'C2’s version'],
    }),
    step('retry', 'The loser retries', {
      at: committed(4),
      when: [...TOUR, atLeast('rounds', 2)],
      text: 'C2 starts again from the newest version, reads C1’s bookings and adds its own. The result equals that of a serial execution.',
      figure: 'trees',
      highlight: ['page 0', 'B: Chain'],
    }),
    step('skew', 'Write skew', {
      at: END,
      when: [
        is('workload', 'write-skew'),
        is('validation', 'writes'),
        is('clerks', 2),
        is('slowMs', 0),
      ],
      text: 'Each clerk read the page that the other wrote. Their writes do not overlap, so both commit, but no serial order explains their reads.',
      figure: 'trees',
      highlight: ['page *'],
    }),
    step('odds', 'When optimism pays', {
      at: END,
      text: 'Each conflict wastes a transaction’s work, so the method pays only if conflicts are rare.',
      figure: 'validations',
      ask: 'odds',
    }),
  ],
  predictions: [
    {
      id: 'lost',
      question:
        'Validation is off. Two concurrent clerks each read 0 seats sold from page 0, add one and commit. What does the page hold?',
      overrides: { ...TWO, validation: 'off', workload: 'same-page', pagesTouched: 1, rounds: 1 },
      premise: [
        { occurs: { kind: 'bookingRead', entity: 'C*', where: { page: 0, value: 0 }, nth: 2 } },
        metricIs('commits', '=', 2),
      ],
      reveal: { to: END, figure: 'trees', highlight: ['page 0'] },
      metric: 'lostUpdates',
      choices: [answer('2 seats sold', '=', 0), answer('1 seat sold', '=', 1)],
      because:
        'Both versions say 1, and the second replaces the first. Two customers have a ticket, but one booking is a **lost update**.',
    },
    {
      id: 'odds',
      question:
        'Two concurrent clerks each update 2 random pages of 20. How often do they conflict?',
      ...assuming({
        ...TWO,
        validation: 'reads-and-writes',
        workload: 'random',
        pagesTouched: 2,
        rounds: 50,
      }),
      reveal: { to: END, figure: 'validations', highlight: ['Conflict'] },
      metric: 'conflictPercent',
      unit: '%',
      choices: [
        answer('About once in a hundred', '<', 5),
        answerBetween('About once in five', 5, 45),
        answer('Most of the time', '>', 45),
      ],
      because:
        'The second clerk avoids the first one’s pages with probability 18/20 × 17/19, so 19.5% conflict on average; the chart shows one sample of 50. Larger transactions conflict far more often.',
    },
  ],
  invariants: ['serializable-versions', 'one-chain'],
  suggestions: [
    { label: 'Crash C1 before it commits', action: 'crash', target: 'C1', at: { ms: 139 } },
    { label: 'Validate only the writes', set: { validation: 'writes', workload: 'write-skew' } },
    { label: 'Split the test-and-set', set: { testAndSet: 'split' } },
  ],
  outcomes: [
    outcome('Updates are lost', {
      when: [metricIs('lostUpdates', '>', 0)],
      text: 'Acknowledged bookings missing from the final version: {metric:lostUpdates}.',
    }),
    outcome('A clerk does not learn the outcome', {
      when: [{ occurs: { kind: 'bookingEnded', where: { outcome: 'unknown' } } }],
      text: 'A commit request failed. The version is either in the chain or not, but the clerk cannot tell which, so it reports an error.',
      lesson: 'lost-reply',
    }),
    outcome('A transaction fails', {
      when: [{ occurs: { kind: 'bookingEnded', entity: 'C*', where: { outcome: 'failed' } } }],
      text: 'A request failed before the commit. The private version is abandoned, and there is nothing to undo.',
    }),
    outcome('A crashed clerk blocks nobody', {
      when: [{ occurs: { kind: 'crash', entity: 'C*' } }],
      text: 'It held no locks, and an uncommitted version is not reachable from the chain. Commits in this run: {metric:commits}.',
    }),
    outcome('No booking fails', {
      when: [],
      text: 'Commits: {metric:commits}. Aborts after a conflict: {metric:aborts}.',
    }),
  ],
  takeaway: {
    text: 'Work on a private version, validate at commit, and retry after a conflict. Nobody waits or deadlocks, but frequent conflicts waste work.',
    today:
      'FoundationDB validates reads at commit. Apache Iceberg commits a copied tree with one atomic swap.',
    omits: 'Garbage collection of old versions, and Amoeba’s locks for updates that span files.',
    next: 'swap-the-name',
  },
}
