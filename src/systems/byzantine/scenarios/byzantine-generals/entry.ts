import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { document } from './document.ts'

export const entry: LibraryEntry = {
  position: 27,
  lecture: { id: 'ordering', position: 4 },
  document,
  terms: [
    'Byzantine generals',
    'Byzantine fault tolerance',
    'BFT',
    'interactive consistency',
    'arbitrary failure',
    'oral messages',
    'signed messages',
    '3f+1',
    'PBFT',
    'traitor',
  ],
  code: ['byzantine/model/algorithms.ts', 'byzantine/model/general.ts'],
  moment: { step: 'lie', says: 'A traitor relays the opposite of its order.' },
  mutants: [
    mutant.withoutFaults('more than 3m generals', 'interactive-consistency', {
      parameters: { algorithm: 'om', n: 3 },
    }),
    mutant.withoutFaults('signature verification', 'interactive-consistency', {
      parameters: { algorithm: 'sm' },
      args: { general: { verification: 'off' } },
    }),
    mutant('round timeout', 'generals-decide', {
      args: { general: { timeout: 'off' } },
      faults: ['1ms:crash:G1'],
    }),
  ],
}
