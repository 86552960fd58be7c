import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { intentionsList } from './document.ts'
import { practice } from './practice.ts'

export const entry: LibraryEntry = {
  position: 31,
  lecture: { id: 'recovery', position: 3 },
  document: intentionsList,
  practice,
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
  claims: [
    {
      section: 'fault-tolerance',
      position: 9,
      text: 'An intentions list records the changes first, and one flag commits them.',
      step: 'flag',
    },
    {
      section: 'fault-tolerance',
      position: 10,
      text: 'If a crash interrupts a committed list, it is safe to apply the whole list again.',
      step: 'crash-again',
    },
    {
      section: 'fault-tolerance',
      position: 11,
      text: 'Recovery discards a list that was not committed.',
      step: 'before-flag',
    },
    {
      section: 'fault-tolerance',
      position: 2,
      text: 'After a power failure, a file system must recover quickly.',
      step: 'again',
      basis:
        'This recovery needs only the flag and the list. We do not simulate a slower one that checks the whole disk.',
    },
  ],
  mutants: [
    mutant.withoutFaults('replying to an abort', 'transaction-requests-finish', {
      parameters: { end: 'abort', cutAfter: 0 },
      args: { 'transaction-server': { abortReply: 'off' } },
      untilMs: 45_000,
    }),
    mutant('list before its flag', 'list-complete-at-flag', { parameters: { flag: 'before' } }),
    mutant('flag before the reply', 'reply-after-flag', { parameters: { reply: 'before' } }),
    mutant('idempotent entries', 'replay-idempotent', {
      parameters: { intentions: 'relative', cutAfter: 0 },
    }),
  ],
}
