import { answer, answerBetween, outcome, run, step } from '../../../../document/lesson-parts.ts'
import { is, isNot, type Lesson, metricIs } from '../../../../document/shorthand.ts'

const committed = (nth: number) => ({ kind: 'bookingEnded', where: { outcome: 'committed' }, nth })
const ABORTED = { kind: 'bookingEnded', where: { outcome: 'conflict' } }
const END = { kind: 'runEnd' }
const TREES = { figures: ['trees'], show: { cards: false } }
const SETS = { figures: ['accesses'], show: { cards: false } }
const ONE_PAGE = { workload: 'same-page', pagesTouched: 1, rounds: 1 }
const CLERKS = {
  figures: ['sequence', 'accesses'],
  show: {
    cards: false,
    machines: ['C*', 'F'],
    messages: ['READ *', 'WRITE *', 'COMMIT *', 'ABORT'],
  },
}

export const lesson: Lesson = {
  runs: [
    run('unvalidated', 'Without validation', { overrides: { ...ONE_PAGE, validation: 'off' } }),
    run('apart', 'Different pages', { overrides: { rounds: 1 } }),
    run('skew', 'Two reads and one write each', {
      overrides: { workload: 'write-skew', rounds: 1 },
    }),
    run('same-page', 'The same page', { overrides: ONE_PAGE }),
    run('random', 'Random pages', { overrides: { workload: 'random', rounds: 200 } }),
  ],
  story: [
    step('problem', 'Two bookings, but one seat sold', {
      aliases: ['same-page'],
      run: 'unvalidated',
      from: { kind: 'bookingBegun' },
      at: committed(2),
      text: 'Each page of a file counts the seats sold on one flight. Two clerks read 0, write 1 and commit: one booking is a **lost update**. No serial order of the two gives this result.\n\n**Optimistic concurrency control** prevents this without locks, by checking at commit.',
      ...CLERKS,
      highlight: ['Result'],
      suggestions: [{ label: 'Turn validation on', set: { validation: 'reads-and-writes' } }],
      invariants: ['serializable-versions'],
    }),
    step('concurrent', 'Each clerk works on a private version', {
      aliases: ['copy'],
      run: 'apart',
      at: { ms: 179 },
      text: 'The file is a tree of pages. A version copies only the pages that it touches and the index above them. It shares the rest with its base, v0.\n\nNeither clerk waits for the other or sees the other’s changes.',
      ...TREES,
      highlight: ['C*’s version'],
      suggestions: [
        { label: 'Crash C1 before it commits', action: 'crash', target: 'C1', at: { ms: 139 } },
      ],
    }),
    step('test-and-set', 'One test-and-set decides the order', {
      run: 'apart',
      from: { ms: 179 },
      at: { kind: 'bookingEnded' },
      text: 'To commit, F asks the block server B to make the version the successor of v0, unless there already is one.\n\nC1’s version gets SET and becomes v1. C2’s gets TAKEN, so F must **validate** it against v1.',
      show: { messages: ['COMMIT *', 'TEST-AND-SET *', 'SET', 'TAKEN'] },
      highlight: ['SET', 'TAKEN', 'B: Chain'],
      invariants: ['one-chain'],
      suggestions: [{ label: 'Split the test-and-set in two', set: { testAndSet: 'split' } }],
    }),
    step('validate', 'Validation compares reads with writes', {
      run: 'apart',
      at: { kind: 'treeOvertaken' },
      text: 'C2 is valid if it could have run after C1 with the same result.\n\nThat holds here: no page in C1’s **write set** is in C2’s **read set**.',
      ...SETS,
      highlight: ['C1 wrote', 'C2 read'],
    }),
    step('merge', 'A valid version is merged', {
      run: 'apart',
      at: committed(2),
      text: 'F links C1’s changed pages into C2’s tree and commits it. The newest version contains the bookings of both clerks.',
      ...TREES,
      highlight: ['merged'],
    }),
    step('skew', 'The clerks write different pages', {
      at: { kind: 'treeCommitted' },
      text: 'This time both clerks read pages 0 and 1, and each writes one of them. C1 has committed.',
      ...SETS,
      ask: 'lost',
      suggestions: [{ label: 'Validate only the writes', set: { validation: 'writes' } }],
    }),
    step('retry', 'The loser retries', {
      aliases: ['conflict'],
      run: 'same-page',
      from: { ms: 179 },
      at: committed(2),
      text: 'Here both clerks booked the same flight, and C2 was aborted. It starts again from the newest version, reads C1’s booking and writes 2.\n\nThe result equals that of a serial execution.',
      ...CLERKS,
      show: { ...CLERKS.show, machines: ['C2', 'F'] },
      highlight: ['ABORT', '2 sold'],
      invariants: ['serializable-versions'],
      suggestions: [{ label: 'Turn validation off', set: { validation: 'off' } }],
    }),
    step.withoutButtons('odds', 'When optimism pays', {
      at: { ms: 179 },
      text: 'Each conflict wastes a transaction’s work, so the method pays only if conflicts are rare.',
      ...SETS,
      figures: ['pages'],
      ask: 'odds',
    }),
  ],
  predictions: [
    {
      id: 'lost',
      question: 'What happens when F validates C2?',
      run: 'skew',
      reveal: { to: ABORTED, highlight: ['page 0'], invariants: ['serializable-versions'] },
      metric: 'aborts',
      choices: [
        answer('C2 is merged and commits', '=', 0),
        answer('C1 is undone, and both retry', '>', 1),
        answer('Only C2 is aborted', '=', 1),
      ],
      because:
        'C1 wrote page 0, which C2 read, so C2 acted on an outdated value. Comparing only the writes would let both commit, an anomaly called **write skew**.',
    },
    {
      id: 'odds',
      question:
        'Two concurrent clerks each update 2 random pages of 20. How often do they conflict?',
      run: 'random',
      reveal: { to: END, figures: ['validations'] },
      metric: 'conflictPercent',
      unit: '%',
      choices: [
        answer('About once in a hundred', '<', 5),
        answerBetween('About once in five', 5, 45),
        answer('More than half of the time', '>', 45),
      ],
      because:
        'The second clerk avoids the first one’s pages with probability 18/20 × 17/19, so 19.5 % conflict on average. This run is a random sample, so its share differs a little. Larger transactions conflict far more often.',
    },
  ],
  invariants: ['serializable-versions', 'one-chain'],
  suggestions: [{ label: 'Let both clerks book the same flights', set: { workload: 'same-page' } }],
  outcomes: [
    outcome('One version gets two successors', {
      when: [is('testAndSet', 'split')],
      witness: { kind: 'violation', entity: '*one-chain' },
      show: { machines: ['F', 'B'], messages: ['TEST', 'SET SUCCESSOR'] },
      text: 'F tests for both clerks before it sets for either, so neither is validated. The second replaces the first in the chain, whose bookings are lost.',
    }),
    outcome('An update is lost', {
      when: [metricIs('lostUpdates', '>', 0)],
      witness: { kind: 'violation' },
      figures: ['accesses'],
      show: { machines: ['C*', 'F'] },
      text: 'A booking was acknowledged, but the final version does not contain it.',
    }),
    outcome('Write skew', {
      when: [isNot('validation', 'reads-and-writes'), is('workload', 'write-skew')],
      witness: { kind: 'violation' },
      figures: ['accesses'],
      text: 'Each clerk read the page that the other wrote. F does not validate reads, and their writes do not overlap, so both commit.',
    }),
    ...[
      ['C1', 'C2'],
      ['C2', 'C1'],
    ].map(([crashed, other]) =>
      outcome('A crashed clerk blocks nobody', {
        witness: {
          ...committed(1),
          entity: `${other}.*`,
          after: { kind: 'crash', entity: `${crashed}` },
        },
        show: { machines: ['C*', 'F'], messages: ['WRITE *', 'COMMIT *'] },
        text: `${crashed} held no locks, so ${other} commits without waiting for it.`,
      }),
    ),
    outcome('Validation finds a conflict', {
      when: [is('validation', 'reads-and-writes')],
      witness: ABORTED,
      figures: ['accesses'],
      show: { machines: ['C*', 'F'] },
      text: 'One clerk read a page that the other has since written and committed. F aborts it, and it will start again from the newest version.',
    }),
  ],
  takeaway: {
    title: 'Work first, validate at commit',
    picture: {
      run: 'apart',
      at: committed(2),
      ...SETS,
      compare: { run: 'skew', at: ABORTED, place: 'right' },
    },
    sources:
      'The page trees, the test-and-set and the merge follow Mullender and Tanenbaum, “A Distributed File Service Based on Optimistic Concurrency Control” (1985). The booking workload is this model’s own.',
    text: 'Work on a private version, validate at commit, and retry after a conflict. Nobody waits or deadlocks, but frequent conflicts waste work.',
    today:
      'FoundationDB validates reads at commit. Apache Iceberg commits a copied tree with one atomic swap.',
    omits:
      'The model has no garbage collection of old versions, and none of Amoeba’s locks for updates that span files.',
    next: 'swap-the-name',
  },
}
