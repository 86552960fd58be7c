import {
  anyFaultOf,
  begins,
  crashOf,
  decides,
  erasureOf,
  every,
  isolationOf,
  lossOf,
  neverDecides,
  receives,
  restartOf,
  sends,
  writes,
} from '../../../../scenario/document/authoring/case-parts.ts'
import { lostReply, lostRequest } from '../../../../scenario/document/authoring/shared-cases.ts'
import { above, is } from '../../../../scenario/document/authoring/shorthand.ts'
import type {
  CaseCondition,
  Domain,
  WhatIf,
  WrittenCase,
} from '../../../../scenario/document/schema/case-schema.ts'

const BEGUN = { kind: 'workBegun' }
const TRANSACTION = is('atomic', 'on')
const DIRECT = is('atomic', 'off')
const F_ALSO_CRASHES = above('failAtMs', 0)
const transfer = (result: string): CaseCondition => every('C: transfer', { result })
const NO_EFFECT = transfer('no effect')
const UNCONFIRMED = transfer('done, but not confirmed')
const CONFIRMED = transfer('stores all 3 writes')
const REDOES = decides('F redoes*')
/** With a transaction, F writes the journal first, then the three files, and then clears the journal. */
const COMMIT_POINT = writes('disk')
const FILES_UPDATED = writes('disk', -2)
const JOURNAL_CLEARED = writes('disk', -1)
const LAST_OK_SENT = sends('OK', -1)
const LAST_OK_ARRIVES = receives('OK', -1)

/** Without a transaction: the faults that let the `nth` write reach the disk, but not the next. */
const between = (nth: number, last: string, next: string): Domain[] => [
  anyFaultOf('C', { after: sends(last), before: sends(next) }),
  erasureOf('F', { after: writes('disk', nth), before: writes('disk', nth + 1) }),
  isolationOf('F', { after: receives(last), before: receives(next) }),
]

const durable = (
  id: string,
  situation: string,
  domain: Domain,
  run: CaseCondition,
): WrittenCase => ({
  id,
  situation,
  label: 'all writes',
  effect: 'succeeds',
  title: 'The whole transfer stays on the disk',
  text: 'All three writes are in the files, and a crash erases only memory. The transfer is **durable**, although nobody can read the accounts while F is down.',
  domains: [domain],
  when: [run, CONFIRMED, neverDecides('F redoes*')],
})

const WITH_A_TRANSACTION: WrittenCase[] = [
  {
    id: 'client-before-commit',
    situation: 'C, before it sends COMMIT',
    label: 'no writes',
    effect: 'fails',
    title: 'The transfer has no effect',
    text: 'F changes no file until it receives COMMIT, and COMMIT never comes. The disk keeps the state **before** the transfer, so there is nothing to undo.',
    domains: [erasureOf('C', { before: sends('COMMIT') })],
    when: [TRANSACTION, NO_EFFECT],
  },
  {
    id: 'client-after-commit',
    situation: 'C, while it waits for the OK to COMMIT',
    label: 'all writes',
    effect: 'succeeds',
    title: 'F commits without C',
    text: 'COMMIT has left C, and F needs nothing more from it. The whole transfer reaches the disk, but C never learns that.',
    domains: [erasureOf('C', { after: sends('COMMIT'), before: LAST_OK_ARRIVES })],
    when: [UNCONFIRMED],
    until: { kind: 'intentionsKept' },
  },
  {
    id: 'before-journal',
    situation: 'F, before the journal is on disk',
    label: 'no writes',
    effect: 'fails',
    title: 'The transfer has no effect',
    text: 'The journal write is the **commit point**. Until then F keeps the transaction only in memory, and the crash erases it. The files are untouched, so there is nothing to undo.',
    domains: [erasureOf('F', { before: COMMIT_POINT })],
    when: [TRANSACTION, NO_EFFECT],
  },
  {
    id: 'awaits-redo',
    situation: 'F, with writes that are only in the journal',
    label: 'waits for redo',
    effect: 'harms',
    title: 'The transfer is committed, and waits for recovery',
    text: 'The files lack some of the transfer, but nobody can read them while F is down. The **journal** holds all three new values, so recovery will finish the transfer when F restarts.',
    domains: [crashOf('F', { after: COMMIT_POINT, before: FILES_UPDATED })],
    when: [every('C: transfer', { state: 'waiting' })],
    highlight: ['Journal'],
  },
  {
    id: 'redone-unconfirmed',
    situation: 'F, between the journal write and its OK',
    label: 'all writes',
    effect: 'succeeds',
    title: 'The transfer is redone, although C gets no OK',
    text: 'The journal write decides, not the reply. Recovery finds the transfer in the journal and **redoes** it. C’s call fails, so C cannot tell whether the money has moved.',
    domains: [erasureOf('F', { after: COMMIT_POINT, before: LAST_OK_SENT })],
    when: [UNCONFIRMED, REDOES],
    until: { kind: 'intentionsReplayed' },
  },
  {
    id: 'redone',
    situation: 'F, after its last OK, while it updates the files',
    label: 'all writes',
    effect: 'succeeds',
    title: 'Recovery redoes the transfer',
    text: 'Recovery finds the transfer in the journal. It cannot tell which files are up to date, so it **redoes** all three writes. The disk holds the state **after** the transfer.',
    domains: [erasureOf('F', { after: LAST_OK_SENT, before: begins('restart') })],
    when: [CONFIRMED, REDOES],
    until: { kind: 'intentionsReplayed' },
  },
  {
    id: 'redone-again',
    situation: 'F, during the redo',
    label: 'all writes',
    effect: 'succeeds',
    title: 'Recovery starts again',
    text: 'F clears the journal only after the last write, so the next recovery redoes all three. The journal holds new values, not amounts to add, so redo is **idempotent**.',
    domains: [restartOf('F', { after: begins('restart'), before: JOURNAL_CLEARED })],
    when: [CONFIRMED, REDOES],
    until: { kind: 'intentionsReplayed' },
  },
  durable(
    'files-updated',
    'F, once the files have all three writes',
    crashOf('F', { after: FILES_UPDATED }),
    TRANSACTION,
  ),
  {
    ...durable(
      'journal-cleared',
      'F, once the journal is cleared',
      restartOf('F', { after: JOURNAL_CLEARED }),
      TRANSACTION,
    ),
    title: 'Nothing is left to redo',
    text: 'F clears the journal only when all three writes are in the files, and a crash erases only memory. Recovery finds the journal empty, and the transfer is **durable**.',
  },
  {
    id: 'commit-cut-off',
    situation: 'C or F, before COMMIT gets through',
    label: 'no writes',
    effect: 'fails',
    title: 'The transfer has no effect',
    text: 'C gets no reply, and gives up. F changes no file until it receives COMMIT, so the disk keeps the state **before** the transfer.',
    domains: [
      isolationOf('C', { before: sends('COMMIT') }),
      isolationOf('F', { before: receives('COMMIT') }),
    ],
    when: [TRANSACTION, NO_EFFECT],
  },
  {
    id: 'ok-cut-off',
    situation: 'C or F, between COMMIT and its OK',
    label: 'all writes',
    effect: 'succeeds',
    title: 'F commits, but C is not told',
    text: 'COMMIT has got through, so the whole transfer reaches the disk. The OK is lost, and C gives up. **Atomicity** promises all writes or none, but does not tell C which.',
    domains: [
      isolationOf('C', { after: sends('COMMIT'), before: LAST_OK_ARRIVES }),
      isolationOf('F', { after: receives('COMMIT'), before: LAST_OK_SENT }),
    ],
    when: [UNCONFIRMED],
  },
]

const WITHOUT_A_TRANSACTION: WrittenCase[] = [
  {
    id: 'before-debit',
    situation: 'C or F, before the debit',
    label: 'no writes',
    effect: 'fails',
    title: 'The transfer has no effect',
    text: 'The first write never reaches the disk, and C sends no other. The accounts keep their state from **before** the transfer. Nothing is half done, but only because the fault comes so early.',
    domains: [
      anyFaultOf('C', { before: sends('DEBIT') }),
      erasureOf('F', { before: writes('disk') }),
      isolationOf('F', { before: receives('DEBIT') }),
    ],
    when: [DIRECT, NO_EFFECT],
  },
  {
    id: 'debit-only',
    situation: 'C or F, between the debit and the credit',
    label: '$5 vanishes',
    effect: 'harms',
    title: 'The transfer is half done, and $5 has vanished',
    text: 'The debit reaches the disk, but the credit does not. Without a transaction, nothing on the disk says that the writes belong together, so F can neither finish the transfer nor undo it.',
    domains: between(1, 'DEBIT', 'CREDIT'),
    when: [DIRECT, transfer('stores 1 of 3 writes')],
    highlight: ['Sum'],
  },
  {
    id: 'history-missing',
    situation: 'C or F, between the credit and the history entry',
    label: 'no history entry',
    effect: 'harms',
    title: 'The money moves without a history entry',
    text: 'The debit and the credit reach the disk, so the sum is right. The history entry does not, so the files contradict each other. This state is **half done** too.',
    domains: between(2, 'CREDIT', 'HISTORY'),
    when: [DIRECT, transfer('stores 2 of 3 writes')],
  },
  {
    id: 'history-unconfirmed',
    situation: 'C or F, between the history entry and its OK',
    label: 'all writes',
    effect: 'succeeds',
    title: 'The transfer is done, but C is not told',
    text: 'The last write reaches the disk, so the files hold the state **after** the transfer. Only the OK is missing, and without it C cannot tell whether the transfer is complete.',
    domains: [
      anyFaultOf('C', { after: sends('HISTORY'), before: LAST_OK_ARRIVES }),
      erasureOf('F', { after: writes('disk', 3), before: LAST_OK_SENT }),
      isolationOf('F', { after: receives('HISTORY'), before: LAST_OK_SENT }),
    ],
    when: [DIRECT, UNCONFIRMED],
  },
  durable('all-written', 'F, after its last OK', erasureOf('F', { after: LAST_OK_SENT }), DIRECT),
]

export const whatIf: WhatIf = {
  rounds: [{ from: BEGUN }, { run: 'no-crash', from: BEGUN }, { run: 'in-order', from: BEGUN }],
  cases: [
    ...WITH_A_TRANSACTION,
    ...WITHOUT_A_TRANSACTION,
    {
      id: 'client-done',
      situation: 'C, after the last OK',
      label: 'all writes',
      effect: 'succeeds',
      title: 'The transfer does not depend on C any more',
      text: 'F sends its last OK only when its disk holds all the new values. C’s crash cannot take them back. It only cancels C’s later audit of the accounts.',
      domains: [erasureOf('C', { after: LAST_OK_ARRIVES })],
      when: [CONFIRMED],
    },
    {
      id: 'cut-off-later',
      situation: 'C or F, after the last OK',
      label: 'all writes',
      effect: 'succeeds',
      title: 'The transfer does not need the network any more',
      text: 'C gets its last OK, and F’s disk holds all the new values. The partition only keeps C’s later audit from reading the accounts.',
      domains: [
        isolationOf('C', { after: LAST_OK_ARRIVES }),
        isolationOf('F', { after: LAST_OK_SENT }),
      ],
      when: [CONFIRMED, every('C: audit', { state: 'failed' })],
    },
    lostRequest(lossOf(['BEGIN', 'DEBIT', 'CREDIT', 'HISTORY', 'COMMIT'])),
    lostReply(lossOf('OK')),
    {
      id: 'lost-before-crash',
      situation: 'A message, before the commit point',
      label: 'no writes',
      effect: 'fails',
      title: 'The loss delays the transfer, and F’s crash erases it',
      text: 'While C waits to resend, F crashes, as it does anyway in this run. The crash now comes before the **commit point**, when the transaction is only in F’s memory, so the transfer has no effect.',
      domains: [
        lossOf(['BEGIN', 'DEBIT', 'CREDIT', 'HISTORY', 'COMMIT']),
        lossOf('OK', { before: receives('COMMIT') }),
      ],
      when: [F_ALSO_CRASHES, NO_EFFECT],
    },
    {
      id: 'last-ok-lost',
      situation: 'The OK to COMMIT',
      label: 'all writes',
      effect: 'succeeds',
      title: 'The transfer is done, but C is not told',
      text: 'While C waits to resend COMMIT, F crashes, as it does anyway in this run, and forgets its reply. Recovery **redoes** the transfer from the journal, but C’s call fails.',
      domains: [lossOf('OK', { after: receives('COMMIT') })],
      when: [F_ALSO_CRASHES, UNCONFIRMED, REDOES],
      until: { kind: 'intentionsReplayed' },
    },
  ],
}
