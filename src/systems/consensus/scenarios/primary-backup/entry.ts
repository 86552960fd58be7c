import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { document } from './document.ts'

export const entry: LibraryEntry = {
  position: 107,
  lecture: { id: 'consensus', position: 1 },
  document,
  terms: [
    'primary-backup replication',
    'split brain',
    'fencing',
    'view server',
    'view service',
    'failover',
    'state transfer',
    'passive replication',
    'asynchronous replication',
    'epoch number',
    'stale read',
  ],
  moment: { step: 'split', says: 'Two servers both believe that they are the primary.' },
  mutants: [
    mutant('acknowledged views', 'one_copy', { parameters: { acknowledge: 'off' } }),
    mutant('state transfer', 'one_copy', { parameters: { transfer: 'off' } }),
    mutant('fencing', 'one_copy', { parameters: { fencing: 'off' }, seed: 7157 }),
    mutant('forwarding reads', 'one_copy', { parameters: { reads: 'local' } }),
    mutant('the duplicate filter', 'one_copy', { parameters: { filter: 'off' } }),
    mutant('waiting for the backup', 'one_copy', { parameters: { replication: 'asynchronous' } }),
    mutant('view changes', 'answered', { parameters: { failover: 'off' } }),
  ],
}
