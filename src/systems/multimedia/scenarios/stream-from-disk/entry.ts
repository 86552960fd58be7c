import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { streamFromDisk } from './document.ts'

export const entry: LibraryEntry = {
  position: 64,
  lecture: { id: 'internetworks', position: 6, afterClass: true },
  document: streamFromDisk,
  terms: [
    'disk scheduling',
    'admission control',
    'earliest deadline first',
    'EDF',
    'elevator',
    'SCAN',
    'double buffering',
    'video server',
    'resource reservation',
  ],
  moment: { step: 'edf', says: 'EDF meets the deadlines that FIFO misses.' },
  code: ['multimedia/model/film-server.ts', 'multimedia/model/film-viewer.ts'],
  claims: [
    {
      section: 'future',
      position: 13,
      text: 'Multimedia will need file systems that meet deadlines.',
      step: 'buffers',
    },
  ],
  mutants: [
    ...['admitted-never-starves', 'reservation-fits'].map((check) =>
      mutant.withoutFaults('admission control', check, {
        parameters: { admission: 'off', streamKbps: 3000 },
      }),
    ),
    mutant.withoutFaults('waiting for a free buffer', 'two-buffers', {
      args: { 'film-viewer': { pacing: 'off' } },
    }),
    mutant('the request timeout', 'films-end', {
      args: { 'film-viewer': { timeout: 'off' } },
      faults: ['0ns:lose:*/READ.1'],
    }),
  ],
}
