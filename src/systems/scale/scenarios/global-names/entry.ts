import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { document } from './document.ts'
import { exercise } from './exercise.ts'

export const entry: LibraryEntry = {
  position: 113,
  lecture: { id: 'scale', position: 3 },
  document,
  exercises: [exercise],
  terms: [
    'DNS',
    'Domain Name System',
    'global name space',
    'hierarchical naming',
    'delegation',
    'iterative resolution',
    'recursive resolution',
    'resolver',
    'zone',
    'TTL',
  ],
  moment: { step: 'iterative', says: 'A resolver follows referrals down the name tree.' },
  mutants: [
    mutant('expiry of cache entries', 'staleness_bounded', { parameters: { expiry: 'off' } }),
    mutant('repeating a query', 'all_resolved', { parameters: { retry: 'off' } }),
  ],
}
