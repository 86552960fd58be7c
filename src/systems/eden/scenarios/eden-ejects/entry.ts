import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { document } from './document.ts'

export const entry: LibraryEntry = {
  position: 57,
  lecture: { id: 'structure', position: 6, afterClass: true },
  document,
  terms: [
    'Eden',
    'distributed objects',
    'Eject',
    'checkpoint',
    'reactivation',
    'persistent object',
    'passive representation',
    'virtual actor',
    'object mobility',
  ],
  code: ['eden/model/node.ts', 'eden/model/checksite.ts'],
  moment: {
    step: 'checkpoint',
    says: 'A checkpoint saves the mailbox’s state on the disk of its checksite.',
  },
  claims: [
    {
      section: 'future',
      position: 6,
      text: 'Systems will be built from objects, as Eden is.',
      step: 'activate',
    },
    {
      section: 'future',
      position: 7,
      text: 'In the service model, a client asks a server to operate on an object for it.',
      step: 'checkpoint',
    },
  ],
  mutants: [
    mutant.withoutFaults('epoch test on a claim', 'one-incarnation', {
      args: { 'eden-checksite': { omit: 'epoch-test' } },
    }),
    mutant('alternating blocks', 'last-checkpoint', {
      args: { 'eden-checksite': { omit: 'second-block' } },
      faults: ['4404.7ms:reboot:K'],
    }),
    mutant.withoutFaults('following redirects', 'capability-works', {
      args: { 'eden-client': { redirects: 'ignored' } },
    }),
  ],
}
