import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { withoutTimeout } from '../shared.ts'
import { pageRead } from './document.ts'

export const entry: LibraryEntry = {
  position: 8,
  lecture: { id: 'remote-files', position: 1 },
  document: pageRead,
  terms: [
    'remote file access',
    'remote access model',
    'block access',
    'page read',
    'page write',
    'piggybacking',
    'file server',
    'network file system',
    'distributed file system',
    'ReplyWithSegment',
    'ReceiveWithSegment',
    'MoveTo',
    'MoveFrom',
    'round trips',
  ],
  moment: {
    step: 'denied',
    says: 'The server may write only into the segment that the request grants.',
  },
  code: [
    'ipc/model/page-client.ts',
    'ipc/model/page-server.ts',
    'ipc/model/send-page.ts',
    '../simulation/kernel/v/retransmit.ts',
    '../simulation/kernel/v/grants.ts',
  ],
  mutants: [
    mutant('access check', 'segment-bounds', { parameters: { grantCheck: 'off' } }),
    mutant.withoutFaults('piggybacking', 'frames-per-page', {
      args: { 'page-server': { segments: 'off' } },
    }),
    withoutTimeout('2ms:crash:F'),
  ],
}
