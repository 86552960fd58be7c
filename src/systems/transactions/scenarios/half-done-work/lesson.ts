import { answer, answerBetween, outcome, run, step } from '../../../../document/lesson-parts.ts'
import { is, type Lesson, metricIs } from '../../../../document/shorthand.ts'

const DIRECT = { atomic: 'off' }
const BEGUN = { kind: 'workBegun' }
const END = { kind: 'runEnd' }
const STORES = { figures: ['sequence', 'stores'], show: { cards: false } }
const STATES = { figures: ['states'], show: { cards: false } }
const WRITES = { cards: false, messages: ['DEBIT', 'CREDIT', 'HISTORY', '* on disk'] }
const COMMIT = { cards: false, messages: ['COMMIT', '* on disk', 'restart', 'redo *', 'recovered'] }
const COMMITTED = { kind: 'intentionsKept' }
const BEFORE = metricIs('recoveredState', '=', 'before')
const AFTER = metricIs('recoveredState', '=', 'after')
const CRASH_F = {
  label: 'Crash and reboot F now',
  action: 'crash',
  target: 'F',
  restartMs: 10,
} as const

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
  ],
  story: [
    step('problem', 'A crash leaves a transfer half done', {
      aliases: ['one-thing', 'unprotected', 'looked-direct'],
      run: 'direct',
      from: BEGUN,
      at: { ms: 200 },
      text: 'The client C moves $5 from account X to account Y. That takes three writes: a debit, a credit and a history entry.\n\nThe file server F crashes after the debit, and $5 has vanished. Nothing on the disk says that a transfer was in progress.',
      ...STORES,
      show: WRITES,
      highlight: ['crashed', '$195'],
      suggestions: [{ label: 'Use a transaction', set: { atomic: 'on' } }],
    }),
    step('first-write', 'A crash can come after any write', {
      run: 'in-order',
      at: { kind: 'workEnded' },
      text: 'When the writes reach the disk in order, a crash can leave any of these four rows.\n\n**Atomicity** allows only the first and the last: all of the writes, or none.',
      figures: ['history'],
      show: { cards: false },
      highlight: ['write debit', 'write credit'],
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
      text: 'With a **write-back** cache, F replies at once and later writes the blocks in any order.',
      ...STORES,
      highlight: ['Cache'],
      ask: 'states',
      suggestions: [
        { ...CRASH_F, label: 'Crash F just after its last OK', at: { kind: 'workEnded' } },
      ],
    }),
    step('buffered', 'A transaction groups the writes', {
      run: 'no-crash',
      from: BEGUN,
      at: { kind: 'change:value', entity: 'C.client/written', nth: -1 },
      text: 'C sends BEGIN and then its writes. F only collects them in memory.\n\nThe disk is unchanged, so a crash now would leave the state **before** the transfer.',
      ...STORES,
      highlight: ['BEGIN', 'Memory'],
    }),
    step('committed', 'One write commits them all', {
      run: 'no-crash',
      from: { kind: 'change:value', entity: 'C.client/written', nth: -1 },
      at: { kind: 'workEnded' },
      text: 'On COMMIT, F writes all the new values to a **journal**. It fits in one sector, which the disk writes atomically.\n\nThis write is the **commit point**. Only afterwards does F update the accounts.',
      ...STORES,
      highlight: ['journal on disk', 'Journal'],
      suggestions: [CRASH_F, { label: 'Make the disk fail', action: 'wreck', target: 'F/disk' }],
    }),
    step('power', 'F crashes after the debit again', {
      aliases: ['processor', 'disk', 'recovered', 'looked', 'looked-in-vain'],
      from: { kind: 'change:value', entity: 'C.client/written', nth: -1 },
      at: { ms: 200 },
      text: 'This time the transfer is a transaction. Once more, the accounts on the disk are $5 short.',
      ...STORES,
      show: COMMIT,
      highlight: ['crashed', '$195'],
      ask: 'cut',
      suggestions: [{ ...CRASH_F, label: 'Crash F again during the redo', at: { ms: 290 } }],
    }),
  ],
  predictions: [
    {
      id: 'states',
      question: 'How many different states can a crash now leave on the disk?',
      run: 'write-back',
      metric: 'statesReachable',
      choices: [
        answer('Two states', '<=', 2),
        answerBetween('Four states', 3, 4),
        answer('Eight states', '>=', 5),
      ],
      because:
        'Each write can reach the disk without the others, which gives 2 × 2 × 2 = 8 states. Six are half done, and this run passes through the two red ones. The credit comes first, and a crash would create $5.',
      reveal: { to: END, ...STATES, highlight: ['credit'] },
    },
    {
      id: 'cut',
      question: 'What do the accounts hold after F has recovered?',
      run: 'transaction',
      metric: 'recoveredState',
      choices: [
        answer('X = 95 and Y = 105', '=', 'after'),
        answer('X = 95 and Y = 100', '=', 'debit-only'),
        answer('X = 100 and Y = 100', '=', 'before'),
      ],
      because:
        'Recovery finds the transfer in the journal and **redoes** every write. The disk holds the state **after** the transfer.',
      reveal: { to: { ms: 335 }, highlight: ['redo *', '$200'] },
    },
  ],
  invariants: ['atomic-outcome', 'transaction-requests-finish'],
  suggestions: [CRASH_F],
  outcomes: [
    outcome('The accounts are lost', {
      when: [metricIs('recoveredState', '=', 'nothing-left')],
      witness: { kind: 'diskLost' },
      ...STORES,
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
      ...STORES,
      text: 'F had replied OK, but the writes were only in its cache, which the crash has erased. Having none of the writes is atomic, but the transfer was not **durable**.',
    }),
    outcome('The transfer is half done', {
      when: [
        is('atomic', 'off'),
        metricIs('recoveredState', '!=', 'before'),
        metricIs('recoveredState', '!=', 'after'),
      ],
      witness: { kind: 'violation', entity: 'atomic-outcome' },
      ...STORES,
      text: 'The disk has some of the writes without the others, and nothing on it says how to finish the transfer.',
      lesson: 'intentions-list',
    }),
    outcome('Recovery redoes the transfer', {
      when: [AFTER, { occurs: { kind: 'intentionsReplayed', after: COMMITTED } }],
      witness: { kind: 'intentionsReplayed', nth: -1 },
      ...STORES,
      show: { ...COMMIT, messages: ['DEBIT', ...COMMIT.messages] },
      highlight: ['$200'],
      text: 'The crash came after the commit point. Recovery has copied the new values from the journal to the files, and then cleared the journal.',
    }),
    outcome('The transfer has no effect', {
      when: [BEFORE, { never: COMMITTED }],
      witness: { kind: 'workEnded' },
      ...STORES,
      highlight: ['$200'],
      text: 'None of the writes has reached the disk, so the files keep their old values. That is atomic too.',
    }),
  ],
  takeaway: {
    title: 'A transaction leaves only two states',
    picture: {
      run: 'in-order',
      at: END,
      ...STATES,
      figures: ['path'],
      compare: { run: 'transaction', at: END, place: 'right', highlight: ['journal write'] },
    },
    sources:
      'The argument that transactions reduce the number of states after a crash follows Tanenbaum and van Renesse, “Distributed Operating Systems” (1985). The number of states is counted by simulating a crash at every point.',
    text: 'A crash can stop a series of writes anywhere. A transaction reduces all those states to two, by making one atomic write decide.',
    today: 'Journaling file systems such as ext4 and NTFS, and database transactions.',
    omits:
      'The model has no concurrent transactions, and its journal is never longer than one sector.',
    next: 'stable-storage',
  },
}
