import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { document } from './document.ts'

export const entry: LibraryEntry = {
  position: 47,
  lecture: { id: 'introduction', position: 5, afterClass: true },
  document,
  terms: [
    'microkernel',
    'monolithic kernel',
    'kernel structure',
    'hosted system',
    'fault isolation',
    'middleware',
    'daemon',
    'user space',
    'layering',
    'kernel panic',
  ],
  moment: { step: 'problem', says: 'One read passes through six daemons.' },
  code: ['kernel-structure/model/layers.ts'],
  claims: [
    {
      section: 'structure',
      position: 1,
      text: 'A distributed system that runs on top of Unix is slow.',
      step: 'problem',
      basis: 'We invented the costs of Unix and the number of daemons.',
    },
    {
      section: 'structure',
      position: 3,
      text: 'A small kernel on bare hardware, with its services in processes, is about ten times as fast.',
      step: 'saved',
      basis:
        'The run’s ratio comes from those invented costs, so it illustrates the claim and is no evidence for it.',
    },
    {
      section: 'structure',
      position: 2,
      text: 'It is hard to tell how much of that slowness is due to Unix.',
      step: 'costs',
      basis:
        'The bars can tell the costs apart only because we invented them. A real system’s total time does not divide itself up.',
    },
  ],
  mutants: [
    mutant('a reply after a failed hop', 'requests-finish', {
      args: { 'relay-daemon': { errors: 'dropped' } },
      faults: ['3ms:crash:S'],
    }),
    mutant('error propagation', 'same-answer', {
      args: { 'relay-daemon': { errors: 'masked' } },
      faults: ['3ms:crash:S'],
    }),
    mutant('separate address spaces', 'fault-isolation', {
      parameters: { build: 'monolithic' },
      faults: ['3ms:destroy:S.files'],
    }),
  ],
}
