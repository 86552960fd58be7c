import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import { is, type Lesson, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { whatIf } from './cases.ts'
import { notes } from './notes.ts'
import { rules } from './rules.ts'

const FINISHED = { kind: 'transactionClose' }
const LISTED = { kind: 'commitAsked' }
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
const WRITES = { figures: ['writes'] }
const CRASH = { kind: 'crash' }
const DISCARDED = { kind: 'recoveryClose', where: { outcome: 'discarded' } }
const APPLIED = { kind: 'carriedOut' }

export const lesson: Lesson = {
  runs: [
    run('no-crash', 'No crash', { overrides: { cutAfter: 0 } }),
    run('early', 'A crash before the flag is set', { overrides: { cutAfter: 0.5 } }),
    run('once', 'One crash'),
    run('twice', 'Two crashes', { overrides: { cutAgainAfter: 18 } }),
    run('relative', 'Entries that add', {
      overrides: { cutAfter: 9.5, cutAgainAfter: 18, intentions: 'relative' },
    }),
    run('rules', 'One transfer, rule by rule', { overrides: { cutAfter: 0 } }),
    run('rules-after-failure', 'One recovery, rule by rule'),
  ],
  story: [
    step.withoutButtons('begin', 'Updating several pages atomically', {
      run: 'no-crash',
      at: { ms: 1100 },
      ...WRITES,
      text: 'A client wants to move $5 from account A to account B. Stable storage makes one page write atomic, but each account has its own page.\n\nAn **intentions list**, or redo log, and a flag make the whole transaction atomic.',
      highlight: ['Accounts'],
    }),
    step('intended', 'Write the intentions first', {
      aliases: ['discarded'],
      run: 'no-crash',
      from: { ms: 1201.5 },
      at: { ms: 1406.3 },
      ...WRITES,
      assumes: [is('intentions', 'absolute')],
      text: 'The client sends its two updates to the file server F; the second is drawn. F writes A’s new balance in the list. Then it writes B’s. The list is on stable storage, but the accounts themselves have not changed.',
      ties: [
        { sentence: 'F writes', at: { kind: 'intended' }, highlight: ['A := 5'] },
        { sentence: 'Then it', at: { kind: 'intended', nth: 2 }, highlight: ['List'] },
      ],
      keywords: { updates: 'B +5' },
      highlight: ['B +5'],
      suggestions: [CRASH_EARLY, { label: 'Let the client abort', set: { end: 'abort' } }],
    }),
    step('flag', 'The commit point', {
      aliases: ['asked', 'told-early', 'too-early'],
      run: 'no-crash',
      from: { ms: 1406.3 },
      at: { kind: 'change:text', entity: 'A.client/outcome' },
      ...WRITES,
      text: 'The client sends COMMIT. F sets the **commit flag** with one atomic write. No account has changed, yet from this write on the transaction is committed, and F tells the client so.',
      note: 'The list may need many writes, and a crash can come between any two. The flag needs just one, which stable storage makes atomic. So the flag turns many writes into a single decision.\n\nF replies after this write, and not before, because a reply cannot be taken back. It need not wait for the accounts, since the list holds all that it takes to update them.',
      ties: [
        { sentence: 'F sets', at: { kind: 'flagSet' }, highlight: ['F: Flag'] },
        {
          sentence: 'No account',
          at: { kind: 'change:text', entity: 'A.client/outcome' },
          highlight: ['COMMITTED'],
        },
      ],
      keywords: { COMMIT: 'COMMIT', committed: 'F: COMMITTED' },
      highlight: ['COMMIT'],
      suggestions: [CRASH_F, CRASH_EARLY],
    }),
    step.withoutButtons('before-flag', 'What if F crashes a moment earlier?', {
      from: { ms: 1406.3 },
      at: CRASH,
      ...WRITES,
      text: 'Suppose that F has stored both entries and received COMMIT. It crashes before its write of the flag reaches a disk.',
      note: 'The list happens to be complete here, but recovery cannot know that. A list with two entries looks the same if the client was about to send a third, or to abort. Only the flag says that the list is complete and that the client wants it. Ignoring the list breaks no promise, because F had not replied COMMITTED.',
      keywords: { crashes: 'crashed' },
      highlight: ['*crash'],
      ask: 'before-flag',
    }),
    step.withoutButtons('cut', 'F crashes half-way through the list', {
      run: 'once',
      from: { ms: 1509 },
      at: { kind: 'crash', entity: 'F' },
      ...WRITES,
      text: 'Go back to the run in which F sets the flag. F now applies the list. It writes 5 to account A. Before its write to B takes effect, it crashes, so $5 is missing. The list and the flag survive.',
      ties: [
        { sentence: 'It writes', at: { ms: 1560 }, highlight: ['A = 5'] },
        { sentence: 'Before its', at: CRASH, highlight: ['*crash'] },
      ],
      keywords: { crashes: 'crashed' },
    }),
    step('again', 'F restarts', {
      from: CRASH,
      at: { kind: 'reboot' },
      ...WRITES,
      text: 'F restarts with an empty memory. It decides what to do from the flag and the list alone.',
      note: 'F could record its progress after each entry, but that would be a separate write. A crash between an update and its progress record would still make F repeat that update.\n\nThe flag is cleared last because it is the only sign that work remains. It must be clear before the next transaction reuses the list, or recovery could apply entries that were never committed.',
      ask: 'twice',
    }),
    step.withoutButtons('crash-again', 'What if recovery crashes too?', {
      run: 'twice',
      from: { ms: 1950 },
      at: FINISHED,
      ...WRITES,
      text: 'Suppose that F crashes again, just after it has redone A. The next recovery simply starts again. Writing A := 5 three times has the same effect as writing it once: redo is **idempotent**.',
      ties: [
        { sentence: 'The next', at: { kind: 'reboot', nth: 2 } },
        { sentence: 'Writing', at: { ...APPLIED, nth: 3 } },
      ],
      keywords: { crashes: 'crashed' },
      highlight: REVEAL.highlight,
    }),
    step('end', 'Why store the new value?', {
      from: { ms: 1509 },
      at: { kind: 'crash' },
      ...WRITES,
      text: 'Suppose that each entry holds the amount to add. F changes A from 10 to 5, and crashes.',
      note: 'An operation is idempotent if doing it several times has the same effect as doing it once. Here A goes from 10 to 5, 0 and −5, while B goes from 15 to 20, so the total is 15 instead of 25.\n\nA log can hold operations such as “add 5” if each page also stores the number of the last entry applied to it, in the same atomic write. Recovery then skips entries that the page already has.',
      keywords: { crashes: 'crashed' },
      highlight: ['List'],
      suggestions: [{ label: 'Store the new values instead', set: { intentions: 'absolute' } }],
      ask: 'relative',
    }),
    step.withoutButtons('rules', 'The rules of the normal case', {
      run: 'rules',
      from: { ms: 1200 },
      at: FINISHED,
      figures: ['protocol-rules'],
      show: { rules: 'normal' },
      text: 'F finishes one request before it takes the next. It writes the list of new values, then the flag, and then the accounts, all on stable storage. At first, the flag is clear. A transaction sees its own updates.',
      try: '\n\nA machine’s name marks the last rule that it followed.',
    }),
    step.withoutButtons('rules-after-failure', 'The rules after a failure', {
      run: 'rules-after-failure',
      from: CRASH,
      at: { ...APPLIED, nth: 3 },
      figures: ['protocol-rules'],
      show: { rules: 'failure' },
      text: 'If stable storage survives, recovery leaves all of a transaction or none, however often F crashes. After COMMITTED, it leaves all. The rules do not promise progress: a transaction that is left open keeps others out. A client that restarts counts as a new client.',
      try: '\n\nHere F crashes with the list half applied.',
    }),
  ],
  predictions: [
    {
      id: 'before-flag',
      question: 'What are the balances after recovery?',
      run: 'early',
      reveal: {
        from: CRASH,
        to: DISCARDED,
        highlight: ['ignore list'],
        ties: [{ sentence: 'Recovery', at: DISCARDED }],
      },
      metric: 'recoveredState',
      choices: [
        answer(
          'A = 5, B = 20',
          '=',
          'after',
          'The COMMIT message was lost with F’s memory, and entries alone do not show that the client wanted to commit.',
        ),
        answer('A = 10, B = 15', '=', 'before'),
        answer(
          'A = 5, B = 15',
          '=',
          'half',
          'F changes no account until the flag is set, so this crash cannot leave half of the transfer.',
        ),
      ],
      because:
        'Recovery finds that the flag was never set, so it ignores the list. No account was touched, so there is nothing to undo.',
    },
    {
      id: 'twice',
      question: 'Which accounts does recovery write?',
      run: 'once',
      reveal: {
        from: { kind: 'reboot' },
        to: FINISHED,
        ties: [
          { sentence: 'The flag', at: { ...APPLIED, nth: 2 }, highlight: ['redo A'] },
          { sentence: 'The second', at: { ...APPLIED, nth: 3 }, highlight: ['redo B'] },
          { sentence: 'Only then', at: FINISHED, highlight: ['clear flag'] },
        ],
      },
      metric: 'entriesApplied',
      choices: [
        answer('Both A and B', '=', 3),
        answer(
          'Only A, to undo the debit',
          '<',
          2,
          'The flag is still set, and a committed transaction is never undone, however often F crashes.',
        ),
        answer(
          'Only B, to finish the transfer',
          '=',
          2,
          'Nothing in the list says that A has been written, and writing 5 to it again does no harm.',
        ),
      ],
      because:
        'The flag is set, but nothing records how far F had got, so it **redoes** the list from the first entry. The second entry restores the total. Only then does F clear the flag.',
    },
    {
      id: 'relative',
      question:
        'F crashes again after it has redone A. The next recovery finishes. How much money is missing?',
      run: 'relative',
      reveal: {
        ...REVEAL,
        from: CRASH,
        ties: [{ sentence: 'Each redo', at: { ...APPLIED, nth: 3 } }],
      },
      metric: 'balanceErrorUnits',
      unit: 'dollars',
      choices: [
        answer(
          'None',
          '=',
          0,
          'Recovery cannot tell that A has been debited already, so it does not skip that entry.',
        ),
        answer(
          '$5',
          '=',
          5,
          'That counts one extra debit, but there are two redos, and each of them debits A.',
        ),
        answer('$10', '=', 10),
      ],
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
      ...WRITES,
      highlight: ['redo *'],
      text: 'F finds the flag set, so it redoes the whole list from the first entry. Writing a balance that is already there does no harm. Recovery takes {metric:recoveryMs}.',
    }),
    outcome('Recovery ignores the list', {
      when: [BEFORE, { occurs: DISCARDED }],
      witness: DISCARDED,
      ...WRITES,
      highlight: ['ignore list'],
      text: 'F crashed before the commit point. The flag is not set, so the entries do not count, and the accounts keep their old balances.',
    }),
    outcome('An abort has nothing to undo', {
      when: [BEFORE, is('end', 'abort')],
      witness: { kind: 'transactionClose', where: { outcome: 'aborted' } },
      ...WRITES,
      text: 'The accounts were never touched. F leaves the flag as it is, and ignores the list.',
    }),
  ],
  rules,
  whatIf,
  notes,
  takeaway: {
    title: 'One flag commits many writes',
    picture: { run: 'once', at: { ...APPLIED, nth: 3 }, ...WRITES, highlight: ['set flag'] },
    text: 'Write the intentions, set one flag, then apply them. Because redo is idempotent, any number of crashes leaves all of the transaction or none.',
    sources:
      'The intentions list and the opening balances follow Lampson and Sturgis, “Crash Recovery in a Distributed Data Storage System” (1979). The protocol is written from memory of that paper.',
    today:
      'PostgreSQL also logs its changes before it writes them to the tables on disk, and redoes them after a crash.',
    omits: 'The model has no concurrent transactions, undo logging or checkpoints.',
  },
}
