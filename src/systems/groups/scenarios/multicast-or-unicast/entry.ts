import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { multicastOrUnicast } from './document.ts'

export const entry: LibraryEntry = {
  position: 17,
  lecture: { id: 'groups', position: 1 },
  document: multicastOrUnicast,
  terms: [
    'multicast',
    'unicast',
    'broadcast',
    'group communication',
    'one-to-many',
    'point-to-point',
    'hardware multicast',
    'multicast address',
    'address filtering',
    'group addressing',
    'IP multicast',
    'fan-out',
    'publish/subscribe',
  ],
  moment: {
    step: 'one-frame',
    says: 'One multicast query reaches every member of the group.',
  },
  code: [
    'groups/model/questioner.ts',
    '../simulation/kernel/groups/group-send.ts',
    '../simulation/kernel/groups/group-deliver.ts',
  ],
  claims: [
    {
      section: 'v-abstract',
      position: 8,
      text: 'Sending to a group gives an application the use of the network’s multicast.',
      step: 'one-frame',
    },
    {
      section: 'v-abstract',
      position: 9,
      text: 'The paper also reports how well groups perform.',
      step: 'compare',
      basis:
        'We have only its abstract, so these times come from our model of the V kernel, and not from the paper.',
    },
  ],
  mutants: [
    mutant('the retransmission limit', 'queries-finish', {
      kernel: { retriesMax: 100 },
      faults: ['30ms:cut:cable=15'],
      untilMs: 7000,
    }),
    mutant('matching the whole group identifier', 'members-only', {
      parameters: { match: 'address', idsSharing16Bits: 1 },
    }),
    mutant('silence from kernels without members', 'no-nack-to-group', {
      parameters: { nack: 'always', filter: 'none' },
    }),
  ],
}
