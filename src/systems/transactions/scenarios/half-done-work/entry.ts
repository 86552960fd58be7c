import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { halfDoneWork } from './document.ts'

export const entry: LibraryEntry = {
  position: 29,
  lecture: { id: 'recovery', position: 1 },
  document: halfDoneWork,
  terms: [
    'atomicity',
    'crash consistency',
    'all-or-nothing',
    'failure atomicity',
    'transaction',
    'atomic action',
    'ACID',
    'partial update',
    'update in place',
    'crash recovery',
    'file system consistency',
    'fsck',
    'crash points',
    'fault tolerance',
  ],
  moment: {
    step: 'problem',
    says: 'The debit is on the disk, the credit is not, and recovery cannot tell.',
  },
  code: ['transactions/model/number-server/number-files.ts', 'transactions/model/transfer.ts'],
  claims: [
    {
      section: 'fault-tolerance',
      position: 3,
      text: 'A crash interrupts work, and recovery must find out how far it had got.',
      step: 'problem',
    },
    {
      section: 'fault-tolerance',
      position: 5,
      text: 'An atomic transaction leaves either all of its actions done or none.',
      step: 'buffered',
    },
    {
      section: 'introduction',
      position: 6,
      text: 'After a crash, interrupted work can be redone without leaving anything inconsistent.',
      step: 'power',
    },
    {
      section: 'fault-tolerance',
      position: 4,
      text: 'The system can help by reducing the number of states that a crash can leave.',
      step: 'first-write',
    },
  ],
  mutants: [
    mutant.withoutFaults('replying to an abort', 'transaction-requests-finish', {
      parameters: { ending: 'abort', failAtMs: 0 },
      args: { 'number-server': { abortReply: 'off' } },
      untilMs: 45_000,
    }),
    mutant('transaction', 'atomic-outcome', { parameters: { atomic: 'off', failAtMs: 0 } }),
  ],
}
