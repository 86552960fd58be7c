import { answer, outcome, run, step } from '../../../../document/lesson-parts.ts'
import { is, type Lesson, metricIs } from '../../../../document/shorthand.ts'

const SECOND_CRASH = { kind: 'crash', nth: 2 }
const FINISHED = { kind: 'transactionClose' }
const LISTED = { kind: 'commitAsked' }
const PAGES = { figures: ['sequence', 'pages'], show: { cards: false } }
const HISTORY = { figures: ['history'], show: { cards: false } }
const AT_F = { ...HISTORY, show: { machines: ['F'], network: false } }
const BEFORE = metricIs('recoveredState', '=', 'before')
const AFTER = metricIs('recoveredState', '=', 'after')
const CRASH_F = {
  label: 'Crash and reboot F now',
  action: 'crash',
  target: 'F',
  restartMs: 50,
} as const
const CRASH_EARLY = { ...CRASH_F, label: 'Crash F just before the commit point', at: LISTED }
const REVEAL = { to: FINISHED, highlight: ['update A*', 'redo A*'] }

export const lesson: Lesson = {
  runs: [
    run('no-crash', 'No crash', { overrides: { cutAfter: 0 } }),
    run('once', 'One crash'),
    run('twice', 'Two crashes', { overrides: { cutAgainAfter: 18 } }),
    run('relative', 'Entries that add', {
      overrides: { cutAfter: 9.5, cutAgainAfter: 18, intentions: 'relative' },
    }),
  ],
  story: [
    step.withoutButtons('begin', 'Updating several pages atomically', {
      run: 'no-crash',
      at: { ms: 1100 },
      text: 'A client wants to move $5 from account A to account B. Stable storage makes one page write atomic, but each account has its own page.\n\nAn **intentions list**, or redo log, and a flag make the whole transaction atomic.',
      figures: ['pages'],
      show: { cards: false },
      highlight: ['Accounts'],
    }),
    step('intended', 'Write the intentions first', {
      aliases: ['discarded'],
      run: 'no-crash',
      from: { ms: 1100 },
      at: LISTED,
      text: 'For each update, the file server F adds the new balance to the list on stable storage. The accounts are not touched.\n\nTo abort, F would only have to ignore the list.',
      ...PAGES,
      show: { cards: false, messages: ['A −5', 'B +5', 'log entry *'] },
      highlight: ['log entry *', 'List'],
      suggestions: [CRASH_EARLY, { label: 'Let the client abort', set: { end: 'abort' } }],
    }),
    step('flag', 'The commit point', {
      aliases: ['asked', 'told-early', 'too-early'],
      run: 'no-crash',
      from: { ms: 1350 },
      at: { kind: 'change:text', entity: 'A.client/outcome' },
      text: 'On COMMIT, F sets the **commit flag** with one atomic write.\n\nNo account has changed, yet the transaction is committed: after a crash, recovery applies the list if the flag is set, and ignores it otherwise.',
      ...PAGES,
      show: { cards: false, messages: ['COMMIT', 'set flag'] },
      highlight: ['set flag', 'Flag'],
      suggestions: [CRASH_F, CRASH_EARLY],
    }),
    step.withoutButtons('cut', 'F crashes half-way through the list', {
      run: 'once',
      at: { kind: 'crash', entity: 'F' },
      text: 'This time F crashes after it has updated account A but not account B, so $5 is missing.\n\nThe list and the flag survive on stable storage.',
      ...HISTORY,
      highlight: ['*crash', 'Total'],
    }),
    step('again', 'Recovery redoes the list', {
      run: 'once',
      at: FINISHED,
      text: 'F finds the flag set. It cannot tell how far it had got, so it **redoes** the list from the first entry. Only then does it clear the flag.',
      ...HISTORY,
      highlight: ['redo *'],
      invariants: ['atomic-outcome'],
    }),
    step.withoutButtons('crash-again', 'What if recovery crashes too?', {
      at: SECOND_CRASH,
      text: 'F crashes while it applies the list, and again during the redo.',
      ...HISTORY,
      highlight: ['*crash'],
      ask: 'twice',
    }),
    step('end', 'Why store the new value?', {
      at: { kind: 'crash' },
      text: 'Here each entry holds the amount to add. F has changed A from 10 to 5, and then crashed.',
      figures: ['pages'],
      show: { cards: false },
      highlight: ['List'],
      ask: 'relative',
      suggestions: [{ label: 'Store the new values instead', set: { intentions: 'absolute' } }],
    }),
  ],
  predictions: [
    {
      id: 'twice',
      question: 'What are the balances after the next recovery?',
      run: 'twice',
      reveal: { ...REVEAL, invariants: ['replay-idempotent'] },
      metric: 'recoveredState',
      choices: [
        answer('A = 5, B = 20', '=', 'after'),
        answer('A = 10, B = 15', '=', 'before'),
        answer('A is less than 5', '=', 'wrong'),
      ],
      because:
        'Writing A := 5 three times has the same effect as writing it once. Redo is **idempotent**, so recovery can simply start again.',
    },
    {
      id: 'relative',
      question:
        'The first redo also crashes after updating A, and the second finishes. How much money is missing in the end?',
      run: 'relative',
      reveal: { ...REVEAL, ...HISTORY },
      metric: 'balanceErrorUnits',
      unit: 'dollars',
      choices: [answer('None', '=', 0), answer('$5', '=', 5), answer('$10', '=', 10)],
      because:
        'Adding is not idempotent. Each redo starts at the first entry, so A is debited three times and B is credited once.',
    },
  ],
  invariants: ['atomic-outcome', 'replay-idempotent'],
  suggestions: [{ label: 'Crash F after it has updated B', set: { cutAfter: 12 } }],
  outcomes: [
    outcome('Recovery finishes the transfer', {
      when: [AFTER, { occurs: { kind: 'recoveryClose', where: { outcome: 'replayed' } } }],
      witness: { kind: 'recoveryClose', where: { outcome: 'replayed' }, nth: -1 },
      ...AT_F,
      highlight: ['redo *'],
      text: 'F finds the flag set, so it redoes the whole list from the first entry. Writing a balance that is already there does no harm. Recovery takes {metric:recoveryMs}.',
    }),
    outcome('Recovery ignores the list', {
      when: [BEFORE, { occurs: { kind: 'recoveryClose', where: { outcome: 'discarded' } } }],
      witness: { kind: 'recoveryClose', where: { outcome: 'discarded' } },
      ...AT_F,
      highlight: ['ignore list'],
      text: 'F crashed before the commit point. The flag is not set, so the entries do not count, and the accounts keep their old balances.',
    }),
    outcome('An abort has nothing to undo', {
      when: [BEFORE, is('end', 'abort')],
      witness: { kind: 'transactionClose', where: { outcome: 'aborted' } },
      ...PAGES,
      text: 'The accounts were never touched. F leaves the flag as it is, and ignores the list.',
    }),
  ],
  takeaway: {
    title: 'One flag commits many writes',
    picture: { run: 'once', at: FINISHED, ...AT_F, highlight: ['set flag'] },
    sources:
      'The intentions list and the opening balances follow Lampson and Sturgis, “Crash Recovery in a Distributed Data Storage System” (1979). The protocol is written from memory of that paper.',
    text: 'Write the intentions, set one flag, then apply them. Because redo is idempotent, any number of crashes leaves all of the transaction or none.',
    today: 'The write-ahead logs of PostgreSQL and SQLite, and file system journals.',
    omits: 'The model has no concurrent transactions, undo logging or checkpoints.',
    next: 'two-phase-commit',
  },
}
