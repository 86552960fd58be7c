import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { document } from './document.ts'
import { practice } from './practice.ts'

export const entry: LibraryEntry = {
  position: 104,
  lecture: { id: 'time', position: 4 },
  document,
  terms: [
    'Chandy-Lamport',
    'distributed snapshot',
    'global state',
    'consistent cut',
    'marker',
    'channel state',
    'FIFO channel',
    'checkpointing',
    'stable property',
  ],
  moment: { step: 'result', says: 'The snapshot includes a transfer that crosses the cut.' },
  practice,
  mutants: [
    mutant('FIFO channels', 'conserved', { parameters: { channels: 'unordered' } }),
    mutant('recording the channels', 'conserved', { parameters: { recording: 'off' } }),
    mutant('markers', 'conserved', { parameters: { markers: 'none' } }),
    mutant('sending the markers at once', 'conserved', { parameters: { markers: 'late' } }),
    mutant('relaying the markers', 'completes', { parameters: { markers: 'not-relayed' } }),
  ],
}
