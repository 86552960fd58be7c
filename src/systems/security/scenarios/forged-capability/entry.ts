import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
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
  mutants: [
    mutant.withoutFaults('the check field', 'rights-shrink', {
      parameters: { checkField: 'off' },
    }),
    mutant.withoutFaults('the F-box', 'port-matches', {
      parameters: { fBox: 'off', attack: 'impersonate' },
    }),
    mutant('the client’s timer', 'rpc-returns', {
      kernel: { callTimer: 'off' },
      faults: ['8ms:crash:S'],
    }),
  ],
}
