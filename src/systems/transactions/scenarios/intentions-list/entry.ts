import type { LibraryEntry } from '../../../../document/library-entry.ts'
import { arrow, box, line, page } from '../../../../document/thumbnail.ts'
import { intentionsList } from './document.ts'

export const entry: LibraryEntry = {
  position: 31,
  lecture: { id: 'recovery', position: 3 },
  document: intentionsList,
  terms: [
    'intentions list',
    'write-ahead log',
    'WAL',
    'redo log',
    'logging',
    'journaling',
    'commit point',
    'commit record',
    'crash recovery',
    'log replay',
    'deferred update',
    'rollback',
    'atomic transaction',
    'durability',
    'ACID',
    'stable storage',
  ],
  moment: {
    step: 'flag',
    says: 'No account has changed, yet the transaction is committed.',
  },
  code: ['transactions/model/intentions/server.ts', 'transactions/model/intentions/recovery.ts'],
  thumbnail: [
    ...page('box', 40, 22, 66, 68),
    line('loss', 'M112 24v30M112 24l24 8-24 8z'),
    line('ink-l', 'M112 22v56'),
    ...arrow('req', 142, 66, 176, 66),
    ...[0, 1, 2].flatMap((i) => [
      box(i === 1 ? 'ink' : 'box', 186, 22 + i * 25, 20, 18, 2),
      box(i === 0 ? 'ink' : 'box', 212, 22 + i * 25, 20, 18, 2),
    ]),
  ],
  mutants: [
    {
      fix: 'replying to an abort',
      check: 'transaction-requests-finish',
      parameters: { end: 'abort', cutAfter: 0 },
      args: { 'transaction-server': { abortReply: 'off' } },
      faults: [],
      untilMs: 45_000,
    },
    { fix: 'list before its flag', parameters: { flag: 'before' }, check: 'list-complete-at-flag' },
    { fix: 'flag before the reply', parameters: { reply: 'before' }, check: 'reply-after-flag' },
    {
      fix: 'idempotent entries',
      parameters: { intentions: 'relative', cutAfter: 0 },
      check: 'replay-idempotent',
    },
  ],
}
