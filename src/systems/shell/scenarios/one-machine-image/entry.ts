import type { LibraryEntry } from '../../../../document/library-entry.ts'
import { around, arrow, box, drum } from '../../../../document/thumbnail.ts'
import { oneMachineImage } from './document.ts'
export const entry: LibraryEntry = {
  position: 1,
  lecture: { id: 'introduction', position: 2 },
  document: oneMachineImage,
  terms: [
    'single-system image',
    'SSI',
    'transparency',
    'network operating system',
    'location independence',
    'resource sharing',
  ],
  code: ['shell/model/files/quorum-store.ts'],
  moment: { step: 'hint', says: 'The file has moved, and the same name still finds it.' },
  thumbnail: [
    ...around(24, 14, 222, 82),
    box('box', 44, 40, 40, 30, 4),
    drum(136, 32, 32, 46),
    drum(196, 32, 32, 46),
    ...arrow('req', 90, 55, 130, 55),
  ],
  mutants: [
    {
      fix: 'location-free names',
      check: 'no-address-in-program',
      parameters: { regime: 'network' },
      faults: [],
    },
    {
      fix: 'print tickets',
      check: 'printed-once',
      args: { 'device-server': { tickets: 'off' } },
      faults: ['1.6s:reboot:L'],
    },
    {
      fix: 'reporting errors',
      check: 'commands-end',
      args: { 'command-shell': { onError: 'retry' } },
      faults: ['1s:crash:L'],
      untilMs: 40_000,
    },
  ],
}
