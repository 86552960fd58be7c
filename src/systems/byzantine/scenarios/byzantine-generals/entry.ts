import type { LibraryEntry } from '../../../../document/library-entry.ts'
import { arrow, machine } from '../../../../document/thumbnail.ts'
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
  thumbnail: [
    machine(135, 22),
    machine(70, 88),
    machine(200, 88, 34, 24, 'ink'),
    ...arrow('req', 120, 38, 84, 72),
    ...arrow('req', 150, 38, 186, 72),
    ...arrow('rep', 178, 88, 92, 88),
  ],
  mutants: [
    {
      fix: 'more than 3m generals',
      check: 'interactive-consistency',
      parameters: { algorithm: 'om', n: 3 },
      faults: [],
    },
    {
      fix: 'signature verification',
      check: 'interactive-consistency',
      parameters: { algorithm: 'sm' },
      args: { general: { verification: 'off' } },
      faults: [],
    },
    {
      fix: 'round timeout',
      check: 'generals-decide',
      args: { general: { timeout: 'off' } },
      faults: ['1ms:crash:G1'],
    },
  ],
}
