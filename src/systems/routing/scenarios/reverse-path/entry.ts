import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { reversePath } from './document.ts'

export const entry: LibraryEntry = {
  position: 28,
  lecture: { id: 'ordering', position: 7, afterClass: true },
  document: reversePath,
  terms: [
    'reverse path forwarding',
    'RPF',
    'flooding',
    'broadcast routing',
    'multicast routing',
    'spanning tree',
    'DVMRP',
  ],
  code: ['routing/model/broadcast.ts', 'routing/model/routing-table.ts'],
  moment: { step: 'discard', says: 'A copy that arrives off the reverse path is discarded.' },
  mutants: [
    mutant.withoutFaults('reverse path check', 'once-each', {
      parameters: { algorithm: 'flood' },
    }),
    mutant.withoutFaults('routing updates', 'broadcasts-arrive', {
      args: { 'broadcast-gateway': { freezeMs: 1 } },
    }),
  ],
}
