import type { LibraryEntry } from '../../../../document/library-entry.ts'
import { box, line, sign } from '../../../../document/thumbnail.ts'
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
  thumbnail: [
    line('ink-l', 'M22 56H108M108 56c28 0 28-27 54-27h18M108 56c28 0 28 27 54 27h18'),
    box('dash', 38, 49, 14, 14, 2),
    box('dash', 66, 49, 14, 14, 2),
    sign('diff', 108, 56),
    sign('crash', 182, 29),
    sign('crash', 182, 83),
    box('box', 208, 21, 16, 16, 3),
    box('box', 230, 21, 16, 16, 3),
    box('ink', 208, 75, 16, 16, 3),
    box('box', 230, 75, 16, 16, 3),
  ],
  mutants: [
    {
      fix: 'replying to an abort',
      check: 'transaction-requests-finish',
      parameters: { ending: 'abort', failAtMs: 0 },
      args: { 'number-server': { abortReply: 'off' } },
      faults: [],
      untilMs: 45_000,
    },
    { fix: 'transaction', parameters: { atomic: 'off', failAtMs: 0 }, check: 'atomic-outcome' },
  ],
}
