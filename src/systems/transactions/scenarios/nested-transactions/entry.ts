import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { nestedTransactions } from './document.ts'
export const entry: LibraryEntry = {
  position: 35,
  lecture: { id: 'transactions', position: 3 },
  document: nestedTransactions,
  terms: [
    'nested transactions',
    'subtransaction',
    'lock inheritance',
    'partial abort',
    'partial rollback',
    'savepoint',
    'provisional commit',
    'flat transaction',
    'top-level transaction',
    'transaction tree',
    'serializability',
    'isolation',
    'Moss',
    'Argus',
    'Camelot',
  ],
  code: ['transactions/model/nested/nested-site.ts', 'transactions/model/nested/trip-client.ts'],
  moment: { step: 'alternative', says: 'One child has aborted, and its siblings keep their work.' },
  claims: [
    {
      section: 'fault-tolerance',
      position: 12,
      text: 'With nested transactions, a part can fail while the whole goes on.',
      step: 'child-aborts',
    },
  ],
  mutants: [
    mutant.withoutFaults('provisional child commits', 'no-child-survives-top-abort', {
      parameters: { childCommit: 'at-once', end: 'abort' },
    }),
    mutant.withoutFaults('undoing committed children', 'transactions-serializable', {
      parameters: { childCommit: 'at-once', end: 'abort' },
    }),
    mutant.withoutFaults('locks between siblings', 'locks-inherited', {
      parameters: { depth: 2, children: 'parallel' },
      args: { 'booking-server': { siblingLocks: 'off' } },
    }),
    mutant('the timeout for orphans', 'transactions-terminate', {
      args: { 'commit-watcher': { inquires: 'off' } },
      faults: ['200ms:crash:W'],
    }),
  ],
}
