import { taughtIn } from '../../../scenario/document/library-entry.ts'

export const glossary = [
  ...taughtIn(['gateway-firewall'], {
    Firewall: 'A gateway that passes only the traffic that a site’s policy allows.',
    'Broadcast storm': 'A burst of broadcasts that loads every machine and link it reaches.',
    Authenticate: {
      local: true,
      definition: 'To check that a caller is who it claims to be.',
    },
  }),
  ...taughtIn(['gateway-firewall', 'protocol-conversion'], {
    Proxy:
      'A local process that stands in for a remote server and relays its requests and replies.',
  }),
  ...taughtIn(['protocol-conversion'], {
    Bridge: 'A device that copies frames unchanged between networks, so that they behave as one.',
    'Bandwidth-delay product':
      'Bit rate times round-trip time: the data that must be in flight to keep a line busy.',
  }),
]
