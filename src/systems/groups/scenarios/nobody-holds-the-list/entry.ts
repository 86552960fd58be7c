import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { nobodyHoldsTheList } from './document.ts'

export const entry: LibraryEntry = {
  position: 21,
  lecture: { id: 'groups', position: 5, afterClass: true },
  document: nobodyHoldsTheList,
  terms: [
    'group membership',
    'join',
    'leave',
    'JoinGroup',
    'LeaveGroup',
    'dynamic groups',
    'open group',
    'closed group',
    'decentralized membership',
    'group identifier',
    'group management',
    'membership service',
  ],
  moment: {
    step: 'problem',
    says: 'Each kernel lists only the members on its own host.',
  },
  code: ['../simulation/kernel/groups/membership.ts', 'groups/model/founder.ts'],
  claims: [
    {
      section: 'v-abstract',
      position: 7,
      text: 'The kernel itself can support process groups.',
      step: 'founded',
    },
  ],
  mutants: [
    mutant('the retransmission limit', 'joins-finish', {
      kernel: { retriesMax: 100 },
      faults: ['500ms:crash:A'],
      untilMs: 7000,
    }),
    mutant('the access check on join', 'same-user', { parameters: { users: 'unchecked' } }),
    mutant('removal of terminated members', 'union-is-truth', { parameters: { ended: 'kept' } }),
  ],
}
