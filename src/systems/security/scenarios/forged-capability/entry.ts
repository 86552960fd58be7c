import type { LibraryEntry } from '../../../../document/library-entry.ts'
import { box } from '../../../../document/thumbnail.ts'
import { forgedCapability } from './document.ts'

export const entry: LibraryEntry = {
  position: 55,
  lecture: { id: 'structure', position: 3 },
  document: forgedCapability,
  terms: [
    'capability',
    'access control',
    'protection',
    'access rights',
    'sparse capability',
    'check field',
    'one-way function',
    'F-box',
    'put-port',
    'get-port',
    'authorization',
    'bearer token',
    'forgery',
    'security',
  ],
  code: ['security/model/capabilities/capability.ts', 'security/model/capabilities/server.ts'],
  moment: { step: 'refused', says: 'The check no longer matches the changed rights.' },
  thumbnail: [24, 66].flatMap((y) => [
    box('box', 30, y, 72, 22, 3),
    box('box', 106, y, 36, 22, 3),
    box(y === 24 ? 'req' : 'loss', 146, y, 18, 22, 3),
    box('ink', 168, y, 72, 22, 3),
  ]),
  mutants: [
    {
      fix: 'the check field',
      check: 'rights-shrink',
      parameters: { checkField: 'off' },
      faults: [],
    },
    {
      fix: 'the F-box',
      check: 'port-matches',
      parameters: { fBox: 'off', attack: 'impersonate' },
      faults: [],
    },
    {
      fix: 'the client’s timer',
      check: 'rpc-returns',
      kernel: { callTimer: 'off' },
      faults: ['8ms:crash:S'],
    },
  ],
}
