import type { LibraryEntry } from '../../../../document/library-entry.ts'
import { arrow, box, LINES, line } from '../../../../document/thumbnail.ts'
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
    step: 'rides',
    says: 'One packet is the data, the reply and the acknowledgement.',
  },
  code: ['ipc/model/page-client.ts', 'ipc/model/page-server.ts', 'ipc/model/send-page.ts'],
  thumbnail: [
    LINES,
    ...arrow('req', 46, 28, 62, 82),
    ...arrow('rep', 76, 84, 92, 30),
    box('ink', 78, 50, 14, 18, 2),
    line('dashl', 'M122 18v76'),
    ...arrow('req', 146, 28, 162, 82),
    ...arrow('rep', 170, 84, 186, 30),
    box('ink', 171, 50, 14, 18, 2),
    ...arrow('req', 190, 28, 206, 82),
    ...arrow('rep', 214, 84, 230, 30),
  ],
  mutants: [
    { fix: 'access check', parameters: { grantCheck: 'off' }, check: 'segment-bounds' },
    {
      fix: 'piggybacking',
      check: 'frames-per-page',
      args: { 'page-server': { segments: 'off' } },
      faults: [],
    },
    withoutTimeout('2ms:crash:F'),
  ],
}
