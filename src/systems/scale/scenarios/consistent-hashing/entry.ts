import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { document } from './document.ts'

export const entry: LibraryEntry = {
  position: 112,
  lecture: { id: 'scale', position: 2 },
  document,
  terms: [
    'consistent hashing',
    'Chord',
    'distributed hash table',
    'DHT',
    'finger table',
    'virtual nodes',
    'hash ring',
    'sharding',
    'partitioning',
    'peer-to-peer',
  ],
  moment: { step: 'fingers', says: 'A finger table reaches across the ring.' },
  mutants: [
    mutant('the ring', 'monotone', { parameters: { scheme: 'modulo' } }),
    mutant('finger tables', 'few_hops', { parameters: { fingers: 'off' } }),
    mutant('handing keys over', 'keys_placed', { parameters: { handover: 'off' } }),
    mutant('repeating the lookup', 'lookup_succeeds', { parameters: { retry: 'off' } }),
  ],
}
