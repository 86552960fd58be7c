import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('transport', 'Transport', {
    description: 'One multicast to the group, or one unicast to each member in turn.',
    values: { unicast: 'unicast', group: 'multicast' },
    fix: 'group',
  }),
  numberParameter('members', 'Members', [1, 8, 32], {
    description: 'Machines with a member of the group.',
  }),
  numberParameter('bystanders', 'Bystanders', [0, 8, 32], {
    description: 'Machines that belong to other groups only.',
  }),
  choiceParameter('filter', 'Multicast address filter', {
    description: 'How a network interface selects the multicast frames that it accepts.',
    values: {
      exact: 'exact match',
      hash: '64-bucket hash (LANCE)',
      none: 'all multicasts (3C400)',
    },
  }),
  numberParameter('idsSharing16Bits', 'Groups sharing the address', [0, 0, 4], {
    description:
      'Other groups whose identifiers have the same low 16 bits, and so the same multicast address.',
  }),
  choiceParameter('network', 'Network', {
    description: 'The 3 Mb/s Ethernet has no multicast addresses here, so it uses broadcast.',
    values: { eth10: 'Ethernet, 10 Mb/s', eth3: 'experimental, 3 Mb/s' },
  }),
  choiceParameter('match', 'Kernel matches on', {
    description:
      'Matching only the address is faulty: groups that share it receive each other’s messages.',
    values: { identifier: 'group identifier', address: 'multicast address only' },
    fix: 'identifier',
  }),
  choiceParameter('nack', 'Kernel without members', {
    description:
      'Its response to a multicast. Sending a NACK is faulty, because members may exist elsewhere.',
    values: { never: 'stays silent', always: 'sends a NACK' },
    fix: 'never',
  }),
]
