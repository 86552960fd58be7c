import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { nameLookup } from './document.ts'

export const entry: LibraryEntry = {
  position: 22,
  lecture: { id: 'ordering', position: 1 },
  document: nameLookup,
  terms: [
    'naming',
    'name resolution',
    'service discovery',
    'name lookup',
    'name service',
    'name server',
    'name cache',
    'prefix cache',
    'binding',
    'stale binding',
    'location transparency',
    'decentralized naming',
    'namespace',
    'name space',
    'locating entities',
    'hint',
    'GetPid',
    'DNS',
    'mDNS',
    'ARP',
  ],
  moment: {
    step: 'predict',
    says: 'A stale cache entry is detected on use and replaced.',
  },
  code: [
    'naming/model/name-client.ts',
    'naming/model/name-manager.ts',
    'naming/model/name-mover.ts',
  ],
  claims: [
    {
      section: 'v-abstract',
      position: 4,
      text: 'The file servers are a natural group of processes.',
      step: 'problem',
    },
  ],
  mutants: [
    mutant('the retransmission limit', 'lookups-finish', {
      kernel: { retriesMax: 100 },
      faults: ['50ms:crash:F1'],
      untilMs: 7000,
    }),
    mutant('removal of a moved name', 'owner-answers', { parameters: { handOver: 'kept' } }),
    mutant('validation of hints on use', 'hint-checked', { parameters: { hintCheck: 'trusted' } }),
    mutant('multicast lookup', 'found-while-up', { parameters: { scheme: 'central' } }),
  ],
}
