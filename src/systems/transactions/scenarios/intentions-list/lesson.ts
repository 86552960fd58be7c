import { answer, is, type Lesson, metricIs, outcome, step } from '../../../../document/shorthand.ts'

const COMMITS = is('end', 'commit')
const LIST_FIRST = is('flag', 'after')
/** One crash while the list is applied, and one during the redo. */
const TWICE = {
  cutAfter: 8,
  cutAgainAfter: 18,
  end: 'commit',
  entries: 2,
  flag: 'after',
  reply: 'after',
}
const REDONE_TWICE = [
  { occurs: { kind: 'crash', nth: 2, after: { kind: 'flagSet' } } },
  metricIs('replays', '=', 2),
]
const REVEAL = {
  from: { kind: 'flagSet' },
  to: { kind: 'transactionClose' },
  figure: 'history',
  highlight: ['update A*', 'redo A*', 'F: Accounts'],
}

export const lesson: Lesson = {
  story: [
    step('begin', 'Updating several pages atomically', {
      at: { ms: 0 },
      text: 'The client wants to move $5 from one account to another. Stable storage makes one page write atomic, but each account is a page of its own.\n\nAn **intentions list**, or redo log, extends atomicity to the whole transaction.',
      highlight: ['F: Accounts'],
      look: ['F.server'],
    }),
    step('intended', 'Write the intentions first', {
      at: { kind: 'intended', nth: -1 },
      when: [LIST_FIRST],
      text: 'For each update, F adds an entry to the list on stable storage. The accounts are not touched.\n\nTo abort, F would only have to ignore the list.',
      highlight: ['log entry *', 'F: List'],
      look: ['F.server/T1'],
    }),
    step('told-early', 'F replies too early', {
      at: { kind: 'reported', where: { outcome: 'committed' } },
      when: [COMMITS, is('reply', 'before')],
      text: 'F reports the commit before the flag is set. A crash now would discard a transaction that the client believes committed.',
      highlight: ['F: Flag'],
    }),
    step('flag', 'The commit point', {
      at: { kind: 'flagSet' },
      when: [COMMITS, LIST_FIRST],
      text: 'On COMMIT, F sets the **commit flag** with one atomic write.\n\nNo account has changed, yet the transaction is committed: after a crash, recovery applies the list if the flag is set, and discards it otherwise.',
      highlight: ['set flag', 'F: Flag'],
      look: ['F.server/T1'],
    }),
    step('too-early', 'The flag is set too early', {
      at: { kind: 'flagSet' },
      when: [COMMITS, is('flag', 'before')],
      text: 'The flag says committed, but the list is still empty. After a crash, recovery could not know what to apply.',
      highlight: ['F: Flag', 'F: List'],
    }),
    step('cut', 'F crashes half-way through the list', {
      at: { kind: 'crash', entity: 'F' },
      when: [COMMITS, LIST_FIRST, is('cutAfter', 8), is('entries', 2)],
      text: 'F has updated account A but not account B, so $5 is missing.\n\nThe list and the flag survive on stable storage.',
      figure: 'history',
      highlight: ['*crash', 'Total'],
      look: ['F'],
    }),
    step('again', 'Recovery redoes the list', {
      at: { kind: 'transactionClose', entity: 'F.server#*/T1' },
      when: [COMMITS],
      text: 'F finds the flag set. It cannot tell how far it had got, so it **redoes** the list from the first entry. Only then does it clear the flag.',
      figure: 'history',
      highlight: ['redo *', 'F: Accounts'],
    }),
    step('discarded', 'An abort changes nothing', {
      at: { kind: 'transactionClose' },
      when: [is('end', 'abort')],
      text: 'The flag was never set and no account was written, so there is nothing to undo.',
      highlight: ['discard list', 'F: Accounts'],
    }),
    step('crash-again', 'What if recovery crashes too?', {
      at: { kind: 'runEnd' },
      text: 'The flag stays set until the whole list is applied.',
      figure: 'history',
      highlight: ['Flag'],
      ask: 'twice',
    }),
    step('end', 'Why store the new value?', {
      at: { kind: 'runEnd' },
      text: 'An entry could hold the change instead.',
      figure: 'history',
      highlight: ['F: List'],
      ask: 'relative',
    }),
  ],
  predictions: [
    {
      id: 'twice',
      question:
        'The list changes A from 10 to 5 and B from 15 to 20. F crashes while applying it, and again during the redo. What are the final balances?',
      overrides: { ...TWICE, intentions: 'absolute' },
      premise: REDONE_TWICE,
      reveal: REVEAL,
      metric: 'recoveredState',
      choices: [
        answer('A = 10, B = 15', '=', 'before'),
        answer('A = 5, B = 15', '=', 'half'),
        answer('A = 5, B = 20', '=', 'after'),
        answer('Something else', '=', 'wrong'),
      ],
      because:
        'Writing A := 5 three times has the same effect as writing it once. Redo is **idempotent**, so recovery can simply start again.',
    },
    {
      id: 'relative',
      question:
        'The entries say “A: add −5” and “B: add 5”. Twice, F crashes just after updating A. How much money is missing in the end?',
      overrides: { ...TWICE, intentions: 'relative', cutAfter: 9.5 },
      premise: REDONE_TWICE,
      reveal: REVEAL,
      metric: 'balanceErrorUnits',
      unit: 'dollars',
      choices: [answer('None', '=', 0), answer('$5', '=', 5), answer('$10', '=', 10)],
      because:
        'Adding is not idempotent. Each redo starts at the first entry, so A is debited three times and B is credited once.',
    },
  ],
  invariants: ['atomic-outcome', 'replay-idempotent'],
  suggestions: [
    { label: 'Make disk 1 fail', action: 'wreck', target: 'F/disk1' },
    {
      label: 'Crash F just before the commit point',
      action: 'crash',
      target: 'F',
      at: { kind: 'commitAsked' },
      restartMs: 50,
      when: [is('end', 'commit')],
    },
    { label: 'Set the flag before the list', set: { flag: 'before' }, when: [is('flag', 'after')] },
  ],
  outcomes: [
    outcome('Stable storage fails', {
      when: [{ occurs: { kind: 'stableGetClose', where: { outcome: 'lost' } } }],
      text: 'Both copies of a page are bad. An intentions list cannot recover from that.',
      lesson: 'stable-storage',
    }),
    outcome('The transfer completes', {
      when: [metricIs('recoveredState', '=', 'after')],
      text: 'The commit flag reached stable storage, and every entry of the list has been applied.',
    }),
    outcome('The transfer has no effect', {
      when: [metricIs('recoveredState', '=', 'before')],
      text: 'No entry has been applied, so the accounts keep their old balances.',
    }),
    outcome('F does not recover', {
      when: [metricIs('recoveredState', '=', 'unread')],
      text: 'Nobody reads the accounts again. The flag on stable storage still determines what a later recovery would do.',
    }),
    outcome('The transfer is incomplete or wrong', {
      when: [],
      text: 'The accounts are in neither the old state nor the new. Atomicity needs a complete list of idempotent entries, and a server that finishes applying it.',
    }),
  ],
  takeaway: {
    text: 'Write the intentions, set one flag, then apply them. Because redo is idempotent, any number of crashes leaves all of the transaction or none.',
    today: 'The write-ahead logs of PostgreSQL and SQLite, and file system journals.',
    omits: 'Concurrent transactions, undo logging and checkpoints.',
    next: 'two-phase-commit',
  },
}
