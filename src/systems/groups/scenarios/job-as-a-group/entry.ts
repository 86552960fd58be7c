import type { LibraryEntry } from '../../../../document/library-entry.ts'
import { around, dots, line, machine } from '../../../../document/thumbnail.ts'
import { jobAsAGroup } from './document.ts'

export const entry: LibraryEntry = {
  position: 25,
  lecture: { id: 'ordering', position: 5, afterClass: true },
  document: jobAsAGroup,
  terms: [
    'job control',
    'process group',
    'signal',
    'kill',
    'suspend',
    'resume',
    'distributed job',
    'termination',
    'master-worker',
    'parallel program',
    'group operations',
  ],
  moment: {
    step: 'suspend',
    says: 'One multicast suspends a job on three machines.',
  },
  code: ['groups/model/job-operator.ts', 'groups/model/search-master.ts'],
  thumbnail: [
    machine(135, 22, 44, 26),
    line('line', 'M135 35v16M57 66V51H213V66M109 66V51M161 66V51'),
    ...[57, 109, 161, 213].map((x) => machine(x, 80, 38, 28)),
    ...around(30, 70, 210, 20),
    ...dots([57, 109, 161, 213], 80),
  ],
  mutants: [
    {
      fix: 'reassignment of a failed worker’s task',
      parameters: { suspendAtMs: 0 },
      args: { 'search-master': { reassign: 'no' } },
      faults: ['80ms:crash:W3'],
      untilMs: 7000,
      check: 'job-finishes',
    },
    {
      fix: 'checking acknowledgements against a list',
      parameters: { destroy: '1-reliable', lossPercent: 20 },
      check: 'job-gone',
    },
  ],
}
