import {
  answer,
  answerBetween,
  outcome,
  run,
  step,
} from '../../../../scenario/document/authoring/lesson-parts.ts'
import {
  is,
  isNot,
  type Lesson,
  metricIs,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { notes } from './notes.ts'

const committed = (nth: number) => ({ kind: 'bookingEnded', where: { outcome: 'committed' }, nth })
const ABORTED = { kind: 'bookingEnded', where: { outcome: 'conflict' } }
const END = { kind: 'runEnd' }
const TREES = { figures: ['trees'], show: { cards: false } }
const ONE_PAGE = { workload: 'same-page', pagesTouched: 1, rounds: 1 }
const BEGUN = { kind: 'bookingBegun' }
const WORKED = { ms: 179 }
const FIRST_ENDED = { kind: 'bookingEnded' }
const WORK = {
  lanes: ['C*', 'F'],
  messages: ['READ *', 'WRITE *', 'COMMIT *', 'ABORT', 'conflict'],
}
const COMMITS = { lanes: ['F', 'B'], messages: ['COMMIT *', 'TEST-AND-SET *', 'SET *', 'TAKEN *'] }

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
    step('problem', 'Two seats are sold, but only one is counted', {
      aliases: ['same-page'],
      run: 'unvalidated',
      from: { kind: 'bookingBegun' },
      at: committed(2),
      show: WORK,
      text: 'Each page of a file counts the seats sold on one flight. The clerks C1 and C2 each sell a seat on page p0. Both read 0, and write 1 in a private copy. Both commit, yet the file says 1: one booking is a **lost update**.',
      ties: [
        { sentence: 'Both read', at: { ms: 146 } },
        { sentence: 'Both commit', at: committed(2), highlight: ['Newest'] },
      ],
      keywords: { read: 'Read set', write: 'Write set' },
      invariants: ['serializable-versions'],
      suggestions: [{ label: 'Turn validation on', set: { validation: 'reads-and-writes' } }],
    }),
    step('concurrent', 'Each clerk works on a private version', {
      aliases: ['copy'],
      run: 'apart',
      from: BEGUN,
      at: WORKED,
      show: WORK,
      text: '**Optimistic concurrency control** uses no locks, and checks at commit. In a new example, C1 reads and writes two pages in a private version. C2 does the same with two others. The file itself has not changed.',
      ties: [
        { sentence: 'In a new', at: { ms: 109 }, highlight: ['C1: Write set'] },
        { sentence: 'C2 does', at: { ms: 149 }, highlight: ['C2: Write set'] },
      ],
      keywords: { reads: 'Read set', writes: 'Write set' },
      suggestions: [
        { label: 'Crash C1 before it commits', action: 'crash', target: 'C1', at: { ms: 139 } },
      ],
    }),
    step('test-and-set', 'One test-and-set decides the order', {
      run: 'apart',
      from: WORKED,
      at: FIRST_ENDED,
      show: COMMITS,
      text: 'Both clerks ask to commit. For each, F asks the block server B for a **test-and-set**: make this version the successor of v0, unless v0 has one. For C1 the answer is SET, so its version becomes v1. For C2 the answer is TAKEN.',
      note: 'Every committed version has at most one successor, so the versions form a single chain, and that chain is the order of the transactions. The test and the set must be one indivisible request. If they were two, both clerks could find that v0 has no successor, and the second would then overwrite the first. The winner needs no validation, because nothing has committed since it began.',
      ties: [
        { sentence: 'For C1', at: { ms: 379.6 }, highlight: ['v1'] },
        { sentence: 'For C2', at: { ms: 380.1 }, highlight: ['TAKEN *'] },
      ],
      keywords: { SET: 'SET *', TAKEN: 'TAKEN *' },
      suggestions: [{ label: 'Split the test-and-set in two', set: { testAndSet: 'split' } }],
    }),
    step('validate', 'Validation compares reads with writes', {
      run: 'apart',
      historyFrom: WORKED,
      from: FIRST_ENDED,
      at: { ms: 385 },
      show: COMMITS,
      assumes: [is('validation', 'reads-and-writes'), is('workload', 'alternating')],
      text: 'So F must **validate** C2: would it have read the same values if it had run after C1?\n\nIt would, because C1’s write set, the pages that it wrote, has no page in common with C2’s read set.',
      note: 'The goal is **serializability**: the result must be one that running the transactions one at a time could have given. C2 really read v0, but it will stand after v1 in the chain. If v1 changed nothing that C2 read, then C2 would have done exactly the same there. If several transactions have committed since C2 began, F checks it against each of them in turn.',
      keywords: { 'write set': 'Write set', 'read set': 'Read set' },
      highlight: ['C1: Write set', 'C2: Read set'],
    }),
    step('merge', 'A valid version is merged', {
      run: 'apart',
      historyFrom: { ms: 379 },
      from: { ms: 385 },
      at: committed(2),
      show: { ...COMMITS, messages: [...COMMITS.messages, 'merge'] },
      text: 'F merges C1’s changes into C2’s version, and asks B to make it the successor of v1. This time it gets SET. The newest version, v2, has the bookings of both clerks.',
      ties: [
        { sentence: 'This time', at: { ms: 490.3 }, highlight: ['v2'] },
        { sentence: 'The newest', at: committed(2), highlight: ['Newest'] },
      ],
      keywords: { SET: 'SET *' },
    }),
    step.withoutButtons('sharing', 'Versions share their pages', {
      run: 'apart',
      at: committed(2),
      ...TREES,
      text: 'Versions are cheap, because the file is a tree. A version copies only the pages that it touches, and the index above them. It shares the rest with v0.\n\nThe merge copied no page: it set one pointer to C1’s pages.',
      note: 'This is **copy-on-write**, also called shadow paging. A committed page is never overwritten, so a clerk can go on reading its version while others commit, and an abort has nothing to undo. The tree also makes validation cheap. F need not look into a subtree unless both versions have copied it.',
      highlight: ['merged'],
      keywords: { copies: 'index of *', pointer: 'merged' },
    }),
    step('skew', 'The clerks write different pages', {
      from: BEGUN,
      at: WORKED,
      show: WORK,
      text: 'Now each clerk looks at both flights, but books only one: it reads p0 and p1, and writes one of them. C1 commits first.',
      note: 'If the clerks ran one after the other, the second would read the first one’s sale. That matters whenever a transaction decides by what it has read. Our clerks book regardless, but suppose that two doctors each go off duty after checking that the other is on duty. They write different records, and each is right alone, yet nobody is left. This is why reads must be validated.',
      keywords: { reads: 'Read set', writes: 'Write set' },
      suggestions: [{ label: 'Validate only the writes', set: { validation: 'writes' } }],
      ask: 'lost',
    }),
    step('retry', 'The loser retries', {
      aliases: ['conflict'],
      run: 'same-page',
      historyFrom: WORKED,
      from: { ms: 335 },
      at: committed(2),
      show: WORK,
      text: 'Here are the two bookings on p0 again, now with validation. F aborts C2. C2 starts again, reads 1 and writes 2. Both seats are counted.',
      ties: [
        { sentence: 'F aborts', at: { ms: 336.2 }, highlight: ['ABORT'] },
        { sentence: 'C2 starts', at: { ms: 343.5 } },
        { sentence: 'Both seats', at: committed(2), highlight: ['Newest'] },
      ],
      keywords: { aborts: 'ABORT', reads: 'C2: Read set', writes: 'C2: Write set' },
      suggestions: [{ label: 'Turn validation off', set: { validation: 'off' } }],
    }),
    step.withoutButtons('odds', 'When optimism pays', {
      from: BEGUN,
      at: WORKED,
      figures: ['conflicts'],
      text: 'A conflict wastes work, so optimism pays only if conflicts are rare.',
      note: 'If each of two transactions updates k random pages out of n, they conflict with a probability of about k²/n, as long as that is small. Here it is 4/20. While conflicts are rare, doubling the size of the transactions makes them nearly four times as likely. Real workloads often have a few popular pages, which makes them more likely still.',
      ask: 'odds',
    }),
  ],
  predictions: [
    {
      id: 'lost',
      question: 'What happens when F validates C2?',
      run: 'skew',
      reveal: {
        historyFrom: WORKED,
        from: WORKED,
        to: { ms: 379.7 },
        ties: [
          {
            sentence: 'C1 wrote',
            at: { kind: 'treeConflict' },
            highlight: ['C1: p0 = 1', 'C2: p0 = 0'],
          },
        ],
        highlight: ['ABORT'],
      },
      metric: 'aborts',
      choices: [
        answer(
          'C2 is merged and commits',
          '=',
          0,
          'The writes do not overlap, but validation compares C1’s writes with what C2 read.',
        ),
        answer(
          'C1 is undone, and both retry',
          '>',
          1,
          'C1 has already committed, and a commit is final, so only the later transaction can lose.',
        ),
        answer('Only C2 is aborted', '=', 1),
      ],
      because:
        'C1 wrote p0, which C2 read. If F compared only the writes, both would commit, and neither would have seen the other’s sale. No serial order allows this anomaly, called **write skew**.',
    },
    {
      id: 'odds',
      question:
        'Two concurrent clerks each update 2 random pages of 20. How often do they conflict?',
      run: 'random',
      reveal: { to: END },
      metric: 'conflictPercent',
      unit: '%',
      choices: [
        answer(
          'About once in a hundred',
          '<',
          5,
          'That is 1/10 × 1/10, but either of one clerk’s pages can match either of the other’s, so there are four chances of 1 in 20.',
        ),
        answerBetween('About once in five', 5, 45),
        answer(
          'More than half of the time',
          '>',
          45,
          'The first clerk leaves 18 of the 20 pages untouched, so the second usually picks neither of the first one’s pages.',
        ),
      ],
      because:
        'The second avoids the first one’s pages with probability 18/20 × 17/19, so we expect 19.5 % to conflict. Larger transactions conflict far more often.',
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
      show: WORK,
      text: 'A booking was acknowledged, but the final version does not contain it.',
    }),
    outcome('Write skew', {
      when: [isNot('validation', 'reads-and-writes'), is('workload', 'write-skew')],
      witness: { kind: 'violation' },
      show: WORK,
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
      show: WORK,
      text: 'One clerk read a page that the other has since written and committed. F aborts it, and it will start again from the newest version.',
    }),
  ],
  notes,
  takeaway: {
    title: 'Work first, validate at commit',
    picture: {
      run: 'same-page',
      waits: [],
      from: WORKED,
      at: committed(2),
      show: WORK,
    },
    text: 'Work on a private version, validate at commit, and retry after a conflict. Nobody waits for a lock, but frequent conflicts waste work.',
    sources:
      'The page trees, the test-and-set and the merge are written from memory of Mullender and Tanenbaum, “A Distributed File Service Based on Optimistic Concurrency Control” (1985). The booking workload is this model’s own.',
    today:
      'FoundationDB also takes no locks. It validates a transaction’s reads at commit, and the client retries after a conflict.',
    omits:
      'The model has no garbage collection of old versions, and none of Amoeba’s locks for updates that span files.',
  },
}
