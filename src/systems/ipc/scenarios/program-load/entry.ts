import type { LibraryEntry } from '../../../../document/library-entry.ts'
import { frames, line } from '../../../../document/thumbnail.ts'
import { withoutTimeout } from '../shared.ts'
import { programLoad } from './document.ts'

export const entry: LibraryEntry = {
  position: 9,
  lecture: { id: 'remote-files', position: 2 },
  document: programLoad,
  terms: [
    'bulk transfer',
    'stop-and-wait',
    'blast protocol',
    'flow control',
    'selective repeat',
    'selective retransmission',
    'go-back-N',
    'sliding window',
    'ARQ',
    'automatic repeat request',
    'fragmentation',
    'maximum transmission unit',
    'packet train',
    'file transfer',
    'program loading',
    'transport protocol',
    'acknowledgement',
  ],
  moment: {
    step: 'placed-window',
    says: 'A blast overruns a slow receiver, and a window of two packets does not.',
  },
  code: ['ipc/model/program-loader.ts', 'ipc/model/move-image.ts'],
  thumbnail: [
    ...frames('req', 28, [30, 46, 62, 78, 94, 110, 126, 142], 14),
    ...frames('rep', 28, [164], 6),
    ...frames('req', 66, [30, 62, 94, 126, 158, 190], 14),
    ...frames('rep', 66, [50, 82, 114, 146, 178, 210], 6),
    line('line', 'M30 46H240M30 84H240'),
  ],
  mutants: [
    {
      fix: 'cumulative acknowledgement',
      check: 'one-acknowledgement',
      kernel: { bulk: 'stop-and-wait' },
      faults: [],
    },
    withoutTimeout('50ms:crash:F'),
  ],
}
