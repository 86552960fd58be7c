import type { LibraryEntry } from '../../../../document/library-entry.ts'
import { arrow, machine } from '../../../../document/thumbnail.ts'
import { occamChannels } from './document.ts'

export const entry: LibraryEntry = {
  position: 46,
  lecture: { id: 'parallelism', position: 7, afterClass: true },
  document: occamChannels,
  terms: [
    'Occam',
    'Transputer',
    'CSP',
    'synchronous channel',
    'communication deadlock',
    'wait-for graph',
    'PAR',
    'ALT',
    'systolic array',
    'Cannon’s algorithm',
  ],
  moment: { step: 'par', says: 'SEQ closes a cycle of waits, and PAR does not.' },
  code: ['occam/model/transputer.ts', 'occam/model/node.ts'],
  thumbnail: [
    machine(85, 24),
    machine(185, 24),
    machine(185, 88),
    machine(85, 88),
    ...arrow('req', 104, 24, 166, 24),
    ...arrow('req', 185, 38, 185, 74),
    ...arrow('req', 166, 88, 104, 88),
    ...arrow('req', 85, 74, 85, 38),
  ],
  mutants: [
    { fix: 'PAR', check: 'channels-progress', parameters: { order: 'output-first' }, faults: [] },
    {
      fix: 'withholding the ACK',
      check: 'meet-together',
      parameters: { order: 'one-reversed' },
      args: { 'occam-node': { acknowledge: 'on-arrival' } },
      faults: [],
    },
  ],
}
