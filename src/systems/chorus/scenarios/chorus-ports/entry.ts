import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { document } from './document.ts'

export const entry: LibraryEntry = {
  position: 56,
  lecture: { id: 'structure', position: 5, afterClass: true },
  document,
  terms: [
    'Chorus',
    'port migration',
    'port group',
    'actor',
    'functional addressing',
    'anycast',
    'hot swap',
    'dynamic reconfiguration',
    'message queue',
  ],
  code: ['chorus/model/nucleus.ts', 'chorus/model/client.ts'],
  moment: { step: 'migrate', says: 'A port moves to another server with its queued messages.' },
  claims: [
    {
      section: 'future',
      position: 8,
      text: 'Programs will name services and objects, and never use network addresses.',
      step: 'locate',
    },
  ],
  mutants: [
    mutant.withoutFaults('migration with the queue', 'queue-migrates', {
      parameters: { migration: 'left' },
    }),
    mutant.withoutFaults('detaching the port', 'port-in-one-actor', {
      args: { 'chorus-nucleus': { omit: 'detach' } },
    }),
    mutant.withoutFaults('copying the queue', 'port-messages-handled', {
      args: { 'chorus-nucleus': { omit: 'queue' } },
    }),
    mutant.withoutFaults('site test', 'addressing-mode', {
      parameters: { addressing: 'exclusive', members: 1 },
      args: { 'chorus-nucleus': { omit: 'site-test' } },
    }),
  ],
}
