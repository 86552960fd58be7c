import {
  answer,
  answerBetween,
  is,
  isNot,
  type Lesson,
  metricIs,
  outcome,
  step,
} from '../../../../document/shorthand.ts'

const ATOMIC = is('atomic', 'on')
const DIRECT = is('atomic', 'off')
const COMMITS = [ATOMIC, is('ending', 'commit')]
const DIRECT_RUN = {
  atomic: 'off',
  writesPerJob: 3,
  failure: 'power',
  filesOnDisk: 100,
  recovery: 'replay',
}

export const lesson: Lesson = {
  story: [
    step('problem', 'The crash atomicity problem', {
      at: { ms: 0 },
      text: 'Client C moves $5 from account X to account Y. For the file server F that is {switch:writesPerJob} separate disk writes, starting with a debit and a credit.\n\n**Atomicity** demands that all of them happen or none, even if F crashes in between.',
      highlight: ['F: Disk'],
      look: ['F'],
    }),

    step('buffered', 'A transaction groups the writes', {
      at: { kind: 'change:value', entity: 'C.client/written', nth: -1 },
      when: [ATOMIC],
      text: 'C sends BEGIN and then its writes. F only collects them in memory.\n\nThe disk is unchanged, so a crash now would leave the state **before** the transfer.',
      highlight: ['BEGIN', 'F: Memory'],
    }),
    step('committed', 'One write commits them all', {
      at: { kind: 'intentionsKept' },
      when: [...COMMITS],
      text: 'On COMMIT, F writes all the new values to a **journal** in one sector, which this disk writes atomically.\n\nThis is the **commit point**. Only afterwards does F update the accounts.',
      highlight: ['COMMIT', 'journal on disk', 'F: Journal'],
      look: ['F/disk'],
    }),
    step('first-write', 'The debit is on disk', {
      at: { kind: 'change:value', entity: 'C.client/written' },
      when: [DIRECT, is('writePolicy', 'through')],
      text: 'F updates X in place. Until the last write is on disk, a crash leaves the transfer **half done**.',
      highlight: ['debit on disk', 'F: Disk'],
    }),
    step('answered', 'Acknowledged, but not durable', {
      at: { kind: 'workEnded', where: { outcome: 'done' } },
      when: [DIRECT, is('writePolicy', 'back')],
      text: 'With **write-back** caching, F replies before it writes. C believes that the transfer is done, but it exists only in the cache.',
      highlight: ['F: Cache', 'C: Outcome'],
    }),
    step('power', 'F crashes and reboots', {
      at: { kind: 'reboot', entity: 'F' },
      when: [isNot('failure', 'disk')],
      text: 'F has lost its memory, including how far it had got. Recovery has only the disk to go by, which may hold some of the writes without the others.',
      highlight: ['crashed', 'F: Disk'],
      look: ['F'],
    }),
    step('disk', 'The disk fails', {
      at: { kind: 'diskLost' },
      when: [is('failure', 'disk')],
      text: 'A **media failure** destroys the accounts and the journal together. Only a second copy would help.',
      highlight: ['F: Disk'],
    }),
    step('recovered', 'Recovery replays the journal', {
      at: { kind: 'intentionsReplayed' },
      when: [...COMMITS, isNot('failure', 'disk')],
      text: 'F finds the committed transfer in its journal, repeats every write and erases the journal.\n\nThe disk now holds the state **after** the transfer.',
      highlight: ['* on disk', 'F: Disk'],
    }),
    step('looked', 'No money is lost', {
      at: { kind: 'audited' },
      when: [ATOMIC, isNot('failure', 'disk')],
      text: 'An audit reads X and Y, and they still add up to $200.\n\nWith a transaction, a crash at any instant leaves one of two states: before or after.',
      highlight: ['C: Audit', 'F: Disk'],
      look: ['C.auditor'],
    }),
    step('looked-direct', 'An audit reads the accounts', {
      at: { kind: 'audited' },
      when: [DIRECT, isNot('failure', 'disk')],
      text: 'X and Y should add up to $200. The sum is off by **{metric:balanceErrorUnits}**.\n\nWithout a transaction, the result depends on the instant of the crash.',
      highlight: ['C: Audit', 'F: Disk'],
      look: ['C.auditor'],
    }),
    step('unprotected', 'What if there is no transaction?', {
      at: { kind: 'runEnd' },
      text: 'X and Y should always add up to $200.',
      highlight: ['F: Disk'],
      ask: 'cut',
    }),
    step('write-back', 'What if F also caches writes?', {
      at: { kind: 'runEnd' },
      text: 'A write-back cache flushes its blocks in any order.',
      highlight: ['F: Disk'],
      ask: 'states',
    }),
  ],
  predictions: [
    {
      id: 'cut',
      question:
        'F writes straight to disk, with no transaction, and crashes between the debit and the credit. What is found after it reboots?',
      overrides: { ...DIRECT_RUN, writePolicy: 'through', failAtMs: 170 },
      premise: [
        { occurs: { kind: 'crash', after: { kind: 'change:value', entity: 'C.client/written' } } },
        { occurs: { kind: 'workEnded', where: { outcome: 'interrupted' } } },
      ],
      reveal: {
        from: { kind: 'workBegun' },
        to: { kind: 'audited' },
        highlight: ['debit on disk', 'crashed', 'F: Disk'],
      },
      metric: 'recoveredState',
      choices: [
        answer('Recovery has undone the debit', '=', 'before'),
        answer('Only the debit: $5 has vanished', '=', 'debit-only'),
        answer('Recovery has finished the transfer', '=', 'after'),
      ],
      because:
        'Every block is valid, and nothing on the disk says that a transfer was in progress. Recovery can neither undo it nor finish it.',
    },
    {
      id: 'states',
      question:
        'Three writes, a write-back cache and no transaction. How many different states can a crash leave on the disk?',
      overrides: { ...DIRECT_RUN, writePolicy: 'back', armAt: 'second', failAtMs: 820 },
      premise: [
        { occurs: { kind: 'blockDirty', nth: 3 } },
        metricIs('recoveredState', '=', 'credit-only'),
      ],
      reveal: {
        from: { kind: 'workBegun' },
        to: { kind: 'audited' },
        highlight: ['* on disk', 'F: Disk'],
      },
      metric: 'statesReachable',
      choices: [
        answer('Two: before or after', '<=', 2),
        answerBetween('Four: the first 0, 1, 2 or 3 writes', 3, 4),
        answer('Eight: any subset of the writes', '>=', 5),
      ],
      because:
        'Each write can reach the disk without the others: 2 × 2 × 2 = 8, counted by trying every crash point. This run shows one of them, a credit without its debit.',
    },
  ],
  invariants: ['atomic-outcome', 'transaction-requests-finish'],
  suggestions: [
    { label: 'Crash and reboot F now', action: 'crash', target: 'F', restartMs: 10 },
    { label: 'Make the disk fail', action: 'wreck', target: 'F/disk' },
    { label: 'Turn the transaction off', set: { atomic: 'off' }, when: [is('atomic', 'on')] },
  ],
  outcomes: [
    outcome('The whole transfer survives', {
      when: [metricIs('recoveredState', '=', 'after')],
      text: 'The audit finds every write, and the balances add up.',
    }),
    outcome('The transfer has no effect', {
      when: [metricIs('recoveredState', '=', 'before')],
      text: 'The audit finds none of the writes, and the balances add up.',
    }),
    outcome('The audit cannot reach F', {
      when: [metricIs('recoveredState', '=', 'unread')],
      text: 'The disk is intact, but nobody can read it. The data is **unavailable**, not lost.',
    }),
    outcome('The accounts cannot be read', {
      when: [metricIs('recoveredState', '=', 'nothing-left')],
      text: 'The only disk is damaged. A transaction protects against crashes, not against a **media failure**.',
      lesson: 'stable-storage',
    }),
    outcome('No audit takes place', {
      when: [metricIs('recoveredState', '=', 'none')],
      text: 'The auditor on C does not finish. F’s card shows what is on the disk.',
    }),
    outcome('A damaged block breaks atomicity', {
      when: [{ occurs: { kind: 'limit', where: { limit: 'media-failure' } } }],
      text: 'The audit finds neither the old state nor the new. The journal is only as reliable as the one disk that holds it.',
      lesson: 'stable-storage',
    }),
    outcome('The transfer is half done', {
      when: [],
      text: 'The audit finds some of the writes without the others.',
      lesson: 'intentions-list',
    }),
  ],
  takeaway: {
    text: 'A crash can stop a series of writes anywhere. A transaction reduces all those states to two, by making one atomic write decide.',
    today: 'Journaling file systems such as ext4 and NTFS, and database transactions.',
    omits: 'Concurrent transactions, and journals longer than one sector.',
    next: 'stable-storage',
  },
}
