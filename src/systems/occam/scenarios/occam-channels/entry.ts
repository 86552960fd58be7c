import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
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
  moment: { step: 'par', says: 'With PAR, all four Transputers exchange their values at once.' },
  code: ['occam/model/transputer.ts', 'occam/model/node.ts'],
  claims: [
    {
      section: 'parallelism',
      position: 6,
      text: 'Occam was made for parallel programs, which run on networks of Transputers.',
      step: 'problem',
    },
  ],
  mutants: [
    mutant('PAR', 'channels-progress', { parameters: { order: 'output-first' }, faults: [] }),
    mutant.withoutFaults('withholding the ACK', 'meet-together', {
      parameters: { order: 'one-reversed' },
      args: { 'occam-node': { acknowledge: 'on-arrival' } },
    }),
  ],
}
