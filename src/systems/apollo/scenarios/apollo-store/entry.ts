import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { apolloStore } from './document.ts'

export const entry: LibraryEntry = {
  position: 58,
  lecture: { id: 'structure', position: 7, afterClass: true },
  document: apolloStore,
  terms: [
    'single-level store',
    'Apollo Domain',
    'Aegis',
    'demand paging',
    'page fault',
    'memory-mapped file',
    'mmap',
    'distributed shared memory',
    'UID',
  ],
  code: ['apollo/model/mapping.ts', 'apollo/model/home.ts'],
  moment: { step: 'fault', says: 'One load becomes a message, a disk read and a page.' },
  mutants: [
    mutant.withoutFaults('refusing conflicting locks', 'one-writer', {
      args: { 'object-home': { conflicts: 'ignored' } },
    }),
    mutant.withoutFaults('validating resident pages', 'locked-page-current', {
      args: { 'object-mapper': { validate: 'off' } },
    }),
    mutant('giving up on a lock', 'mappings-finish', {
      args: { 'object-mapper': { lockWait: 'unbounded' } },
      faults: ['20ms:crash:A'],
      untilMs: 40_000,
    }),
  ],
}
