import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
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
    step: 'selective',
    says: 'The receiver keeps what follows a lost packet, so only that one is sent again.',
  },
  code: [
    'ipc/model/program-loader.ts',
    'ipc/model/move-image.ts',
    '../simulation/kernel/v/train.ts',
  ],
  mutants: [
    mutant.withoutFaults('cumulative acknowledgement', 'one-acknowledgement', {
      kernel: { bulk: 'stop-and-wait' },
    }),
    withoutTimeout('50ms:crash:F'),
  ],
}
