import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { commitBill } from './document.ts'
export const entry: LibraryEntry = {
  position: 34,
  lecture: { id: 'transactions', position: 4, afterClass: true },
  document: commitBill,
  terms: [
    'presumed commit',
    'three-phase commit',
    '3PC',
    'group commit',
    'Camelot',
    'presumed abort',
    'presumed nothing',
    'non-blocking commit',
    'read-only optimization',
    'delayed commit',
    'undo logging',
    'undo/redo log',
    'steal',
    'no-force',
    'buffer pool',
    'write-ahead logging',
    'commit latency',
  ],
  code: [
    'transactions/model/variants/variant.ts',
    'transactions/model/variants/variant-coordinator.ts',
    'transactions/model/variants/variant-participant.ts',
  ],
  moment: {
    step: 'presumed-abort',
    says: 'Each participant forces COMMIT and acknowledges it, only so that the coordinator may forget.',
  },
  claims: [
    {
      section: 'fault-tolerance',
      position: 14,
      text: 'Such a service can be efficient, and Camelot is an example.',
      step: 'delay',
    },
  ],
  mutants: [
    mutant.withoutFaults('the write-ahead rule', 'log-before-page', {
      parameters: { logBeforePage: 'off' },
    }),
    mutant('an undo record for a stolen page', 'transactions-serializable', {
      parameters: { logBeforePage: 'off', transactions: 2 },
      faults: ['750ms:reboot:P1'],
    }),
    mutant('the COLLECTING record', 'one-decision', {
      parameters: { variant: 'presumed-commit' },
      args: { 'variant-coordinator': { collecting: 'off' } },
      faults: ['810ms:reboot:C'],
    }),
    mutant('the termination protocol', 'transactions-terminate', {
      parameters: { variant: 'three-phase' },
      args: { 'variant-participant': { termination: 'off' } },
      faults: ['925ms:crash:C'],
    }),
  ],
}
