import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { swapTheName } from './document.ts'

export const entry: LibraryEntry = {
  position: 39,
  lecture: { id: 'replication', position: 3 },
  document: swapTheName,
  terms: [
    'atomic rename',
    'atomic update',
    'directory server',
    'directory service',
    'compare-and-swap',
    'CAS',
    'lost update',
    'race condition',
    'write conflict',
    'optimistic concurrency control',
    'copy-on-write',
    'shadow copy',
    'pointer swap',
    'garbage collection',
    'Amoeba',
  ],
  moment: {
    step: 'refused',
    says: 'Two editors expect the same version, and only the first swap succeeds.',
  },
  code: ['bullet/model/editors.ts', 'bullet/model/directory/server.ts'],
  claims: [
    {
      section: 'fault-tolerance',
      position: 18,
      text: 'An update then points a name at a new object, so only the name service must make changes atomically.',
      step: 'problem',
    },
  ],
  mutants: [
    mutant.withoutFaults('giving up on a silent partner', 'version-operations-finish', {
      parameters: { partner: 'dies' },
      args: { directory: { partnerTimeoutSeconds: 10_000 } },
      untilMs: 320_000,
    }),
    mutant.withoutFaults('committing the file before naming it', 'names-committed', {
      args: { editor: { order: 'name-first' } },
    }),
    mutant('comparison', 'no-lost-update', { parameters: { comparison: 'off' } }),
    // D1 accepts a swap while it asks D2 for news, and is then paused for so long that D2 commits another alone.
    mutant('comparing a pending swap again after catching up', 'no-lost-update', {
      parameters: { partnerTimeoutSeconds: 5 },
      args: { directory: { keepsPending: 'on' } },
      faults: [
        '3300ms:reboot:D1',
        '3300ms:hold:D1.courier*/SEND.*=520000',
        '3300ms:lose:D1.courier*/send4/SEND.1',
        '3300ms:lose:D1.courier*/send4/SEND.2',
        '4116ms:pause:D1=8000000',
      ],
    }),
    // E1's swap commits without an acknowledgement, and E2 saves before E1 sends it again.
    mutant('recognizing a repeated swap', 'edit-applied-once', {
      parameters: { editors: 2, servers: 1 },
      args: { directory: { remembers: 'off' } },
      faults: [
        '3900ms:pause:E2=1000000',
        '4118ms:crash:D1',
        '4118ms:pause:E1=4000000',
        '4500ms:reboot:D1',
      ],
    }),
  ],
}
