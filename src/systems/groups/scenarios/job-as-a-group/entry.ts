import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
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
  claims: [
    {
      section: 'v-abstract',
      position: 5,
      text: 'The processes of one job are another.',
      step: 'destroy',
    },
    {
      section: 'v-abstract',
      position: 6,
      text: 'So are the processes of a parallel computation.',
      step: 'sharing',
    },
  ],
  mutants: [
    mutant('reassignment of a failed worker’s task', 'job-finishes', {
      parameters: { suspendAtMs: 0 },
      args: { 'search-master': { reassign: 'no' } },
      faults: ['80ms:crash:W3'],
      untilMs: 7000,
    }),
    mutant('checking acknowledgements against a list', 'job-gone', {
      parameters: { destroy: '1-reliable', lossPercent: 20 },
    }),
  ],
}
