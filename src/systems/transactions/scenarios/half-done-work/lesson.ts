import {
  answer,
  answerBetween,
  outcome,
  run,
  step,
} from '../../../../scenario/document/authoring/lesson-parts.ts'
import { is, type Lesson, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { whatIf } from './cases.ts'
import { notes } from './notes.ts'

const DIRECT = { atomic: 'off' }
const BEGUN = { kind: 'workBegun' }
const END = { kind: 'runEnd' }
const STATES = { figures: ['states'], show: { cards: false } }
const WRITES = { messages: ['DEBIT', 'CREDIT', 'HISTORY', '* on disk'] }
const COMMIT = { messages: ['COMMIT', '* on disk', 'restart', 'redo *', 'recovered'] }
/** F has redone the writes, but has not yet cleared its journal. */
const REDONE = { ms: 316 }
const COMMITTED = { kind: 'intentionsKept' }
const BEFORE = metricIs('recoveredState', '=', 'before')
const AFTER = metricIs('recoveredState', '=', 'after')
const CRASH_F = {
  label: 'Crash and reboot F now',
  action: 'crash',
  target: 'F',
  restartMs: 10,
} as const
const WRITTEN = { kind: 'change:value', entity: 'C.client/written' }

export const lesson: Lesson = {
  runs: [
    run('direct', 'A crash without a transaction', {
      overrides: { ...DIRECT, recovery: 'replay' },
    }),
    run('in-order', 'Without a transaction', { overrides: { ...DIRECT, failAtMs: 0 } }),
    run('write-back', 'With a write-back cache', {
      overrides: { ...DIRECT, writePolicy: 'back', armAt: 'second', failAtMs: 0 },
    }),
    run('no-crash', 'With a transaction', { overrides: { recovery: 'replay', failAtMs: 0 } }),
    run('transaction', 'With a transaction', { overrides: { recovery: 'replay' } }),
    run('recovered', 'The same run, after recovery', { overrides: { recovery: 'replay' } }),
    run('no-reply', 'F crashes before it replies', {
      overrides: { recovery: 'replay', failAtMs: 0 },
      interventions: [
        { time: 155.5e6, action: 'crash', target: 'F' },
        { time: 205.5e6, action: 'reboot', target: 'F' },
      ],
    }),
  ],
  story: [
    step('problem', 'A crash leaves a transfer half done', {
      aliases: ['one-thing', 'unprotected', 'looked-direct'],
      run: 'direct',
      from: BEGUN,
      at: { ms: 200 },
      show: WRITES,
      text: 'C moves $5 from account X to account Y, which have $100 each. That takes three writes: a debit, a credit and a history entry. The debit reaches the disk. Then F crashes, and $5 has vanished.',
      ties: [
        { sentence: 'The debit', at: WRITTEN, highlight: ['X = 95'] },
        { sentence: 'Then F', at: { kind: 'crash' }, highlight: ['Sum'] },
      ],
      keywords: { crashes: 'crashed' },
      suggestions: [{ label: 'Use a transaction', set: { atomic: 'on' } }],
    }),
    step('first-write', 'A crash can come after any write', {
      run: 'in-order',
      from: BEGUN,
      at: { kind: 'workEnded' },
      figures: ['ordered-states'],
      text: 'Without a crash, each write takes the disk to a new state. Two states are half done: the debit alone, and both amounts without the history entry. **Atomicity** allows only the first and the last of the four: none of the writes, or all.',
      note: 'No order of the writes is safe. With the credit first, a crash would create $5 instead of destroying it.\n\nNor can F repair the damage afterwards. To a file server, 95 and 100 are just two numbers, and nothing says that they were meant to change together. Only the application knows that, so it would need recovery code for every state that a crash can leave.',
      ties: [
        { sentence: 'Two states', at: { ...WRITTEN, nth: 2 } },
        { sentence: 'Atomicity', at: { kind: 'workEnded' }, highlight: ['before', 'after'] },
      ],
      keywords: { 'half done': 'debit + credit' },
      suggestions: [
        {
          ...CRASH_F,
          label: 'Crash F after the credit',
          at: { kind: 'change:value', entity: 'C.client/written', nth: 2 },
        },
      ],
    }),
    step('write-back', 'A cache changes the order', {
      aliases: ['answered'],
      from: BEGUN,
      at: { kind: 'workEnded' },
      figures: ['ordered-states'],
      text: 'Writes in order give four states. A **write-back** cache keeps the writes in memory, and later puts them on the disk in any order.',
      note: 'Three writes in order leave 4 states, and in any order 8. In general, n writes to different blocks leave n + 1 states in order, and up to 2ⁿ otherwise: 11 or 1,024 for ten writes.\n\nA cache reorders writes to save movements of the disk’s arm. F replies OK before they reach the disk, so here even a transfer that C saw succeed can be left half done.',
      highlight: ['In memory'],
      suggestions: [
        { ...CRASH_F, label: 'Crash F just after its last OK', at: { kind: 'workEnded' } },
      ],
      ask: 'states',
    }),
    step('buffered', 'A transaction groups the writes', {
      run: 'no-crash',
      from: BEGUN,
      at: { kind: 'change:value', entity: 'C.client/written', nth: -1 },
      text: 'Now F uses a transaction instead of a cache. C sends BEGIN before its writes. F only collects them in memory. The files are unchanged, so a crash would leave the state **before** the transfer.',
      ties: [{ sentence: 'F only', at: WRITTEN, highlight: ['In memory'] }],
      keywords: { BEGIN: 'BEGIN' },
    }),
    step('committed', 'The writes go to a journal first', {
      run: 'no-crash',
      historyFrom: BEGUN,
      from: { kind: 'change:value', entity: 'C.client/written', nth: -1 },
      at: { kind: 'workEnded' },
      text: 'C sends COMMIT. F writes all the new values to a **journal**. It fits in one sector, which the disk writes atomically. Then F replies OK, and only afterwards will it update the files.',
      note: 'The disk can change only one sector atomically, and the three values belong in three different places. So F first puts them all in one place. This is **write-ahead logging**: the record of a change must be on the disk before the change itself. If F touched a file first, a crash could leave that change on the disk with no record of the other two.',
      ties: [
        { sentence: 'F writes', at: COMMITTED, highlight: ['Journal'] },
        { sentence: 'Then F', at: { kind: 'workEnded' }, highlight: ['journal on disk'] },
      ],
      keywords: { COMMIT: 'COMMIT' },
      suggestions: [CRASH_F, { label: 'Make the disk fail', action: 'wreck', target: 'F/disk' }],
    }),
    step.withoutButtons('no-reply', 'What if C gets no OK?', {
      historyFrom: BEGUN,
      from: { ...WRITTEN, nth: -1 },
      at: { kind: 'crash' },
      show: COMMIT,
      text: 'Suppose that F completes the journal write, but crashes before it replies or changes any file. C’s call will fail.',
      note: 'To C, this crash looks like one just before the journal write, after which the transfer has no effect. Atomicity promises all or nothing, but does not tell the client which. If C simply made the transfer again, it could pay twice. It must first find out what happened, for example from the history entry.\n\nF’s kernel refuses the retry with a NACK, because C addresses it to the server that ran before the restart.',
      ask: 'cut',
    }),
    step('power', 'F crashes after the debit again', {
      aliases: ['processor', 'disk', 'recovered', 'looked', 'looked-in-vain'],
      run: 'transaction',
      from: { kind: 'workEnded' },
      at: { ms: 200 },
      figures: ['topology'],
      compare: { run: 'recovered', at: { ms: 340 }, highlight: ['Sum'], place: 'below' },
      text: 'Now C gets its OK, and F crashes where it did at first: after the debit, when the total is $5 short. This time the journal holds all three values.\n\nIn the second picture, recovery has redone the writes, and the total is $200 again. Writing X\u00a0=\u00a095 twice does no harm.',
      note: 'The files can still be half updated at the moment of a crash. Nobody sees that, because F finishes its recovery before it serves a request. Recovery need not know how far F had got: the journal holds the new values, and writing a value a second time changes nothing. F clears the journal only when all three are in the files.',
      ties: [{ sentence: 'This time', at: { kind: 'crash' }, highlight: ['Sum', 'Journal'] }],
      keywords: { crashes: 'crashed' },
      suggestions: [{ ...CRASH_F, label: 'Crash F again during the redo', at: { ms: 290 } }],
    }),
  ],
  predictions: [
    {
      id: 'states',
      question: 'How many different states can a crash now leave on the disk?',
      run: 'write-back',
      reveal: {
        from: { ms: 795 },
        to: { ms: 820 },
        figures: ['unordered-states'],
        ties: [{ sentence: 'In this run', at: { ms: 813 }, highlight: ['credit', 'Sum'] }],
      },
      metric: 'statesReachable',
      choices: [
        answer(
          'Four states',
          '<=',
          4,
          'Four counts one order only, but a later write can now reach the disk without an earlier one.',
        ),
        answerBetween(
          'Six states',
          5,
          7,
          'Three writes have six orders, but a state says only which writes have arrived, not in what order.',
        ),
        answer('Eight states', '>=', 8),
      ],
      because:
        'Each write may or may not be on the disk: 2 × 2 × 2 = 8 states. In this run the credit comes first, so a crash would create $5.',
    },
    {
      id: 'cut',
      question: 'What do the accounts hold after F has recovered?',
      run: 'no-reply',
      reveal: {
        to: REDONE,
        show: { messages: [...COMMIT.messages, 'timeout', 'call fails'] },
        highlight: [],
        ties: [
          { sentence: 'Recovery', at: { kind: 'reboot' }, highlight: ['Journal'] },
          { sentence: 'Meanwhile', at: { kind: 'workEnded' }, highlight: ['call fails'] },
          { sentence: 'The journal write', at: REDONE, highlight: ['Sum'] },
        ],
      },
      metric: 'recoveredState',
      choices: [
        answer('X = 95 and Y = 105', '=', 'after'),

        answer(
          'X = 100 and Y = 100',
          '=',
          'before',
          'A failed call does not mean that the transaction aborted, and recovery knows nothing about the reply.',
        ),
      ],
      because:
        'Recovery finds the transfer in the journal, and **redoes** its writes. Meanwhile, F refuses C’s retry, which was meant for its previous boot. The journal write decides the outcome, and is called the **commit point**.',
    },
  ],
  invariants: ['atomic-outcome', 'transaction-requests-finish'],
  suggestions: [CRASH_F],
  outcomes: [
    outcome('The accounts are lost', {
      when: [metricIs('recoveredState', '=', 'nothing-left')],
      witness: { kind: 'diskLost' },
      text: 'The only disk has failed, and the journal with it. A transaction protects against crashes, not against a **media failure**.',
      lesson: 'stable-storage',
    }),
    outcome('An acknowledged transfer is lost', {
      when: [
        BEFORE,
        is('writePolicy', 'back'),
        { occurs: { kind: 'workEnded', where: { outcome: 'done' } } },
      ],
      witness: { kind: 'crash', entity: 'F' },
      text: 'F had replied OK, but the writes were only in its cache, which the crash has erased. Having none of the writes is atomic, but the transfer was not **durable**.',
    }),
    outcome('The transfer is half done', {
      when: [
        is('atomic', 'off'),
        metricIs('recoveredState', '!=', 'before'),
        metricIs('recoveredState', '!=', 'after'),
      ],
      witness: { kind: 'violation', entity: 'atomic-outcome' },
      text: 'The disk has some of the writes without the others, and nothing on it says how to finish the transfer.',
      lesson: 'intentions-list',
    }),
    outcome('Recovery redoes the transfer', {
      when: [AFTER, { occurs: { kind: 'intentionsReplayed', after: COMMITTED } }],
      witness: { kind: 'intentionsReplayed', nth: -1 },
      show: { ...COMMIT, messages: ['DEBIT', ...COMMIT.messages] },
      highlight: ['Sum'],
      text: 'The crash came after the commit point. Recovery has copied the new values from the journal to the files, and then cleared the journal.',
    }),
    outcome('The transfer has no effect', {
      when: [BEFORE, { never: COMMITTED }],
      witness: { kind: 'workEnded' },
      highlight: ['Sum'],
      text: 'None of the writes has reached the disk, so the files keep their old values. That is atomic too.',
    }),
  ],
  whatIf,
  notes,
  takeaway: {
    sandbox: 'intentions-list',
    title: 'A transaction leaves only two states',
    picture: {
      run: 'in-order',
      at: END,
      ...STATES,
      figures: ['path'],
      compare: { run: 'transaction', at: END, place: 'right', highlight: ['journal write'] },
    },
    sources:
      'The argument that transactions reduce the number of states after a crash follows Mullender’s survey of distributed operating systems (1988). The number of states is counted by simulating a crash at every point.',
    text: 'A crash can stop a series of writes anywhere. After recovery, a transaction reduces all those states to two, by making one atomic write decide.',
    today:
      'SQLite also uses a journal to make a transfer atomic. A file system’s own journal usually protects only its metadata, so the $5 could still vanish.',
    omits:
      'The model has no concurrent transactions, and its journal is never longer than one sector.',
  },
}
