import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { howMuchOfTheWire } from './document.ts'

export const entry: LibraryEntry = {
  position: 12,
  lecture: { id: 'ethernet', position: 3 },
  document: howMuchOfTheWire,
  terms: [
    'protocol overhead',
    'FDDI',
    'timed token',
    'TTRT',
    'token ring',
    'bandwidth',
    'goodput',
    'jumbo frames',
  ],
  code: ['throughput/model/transfer.ts'],
  moment: { step: 'idle', says: 'The wire is idle while the host prepares each packet.' },
  claims: [
    {
      section: 'communication',
      position: 8,
      text: 'With a slow protocol, a file transfer gets only a small part of a fast network’s bandwidth.',
      step: 'idle',
      parameter: 'protocolMicros',
    },
    {
      section: 'communication',
      position: 10,
      text: 'On an Ethernet, the best protocols move about 5 Mb/s, and TCP/IP at most 3 Mb/s.',
      step: 'ask-layered',
      basis:
        'We fitted the costs to these two figures, and the layered protocol is not TCP/IP itself.',
    },
    {
      section: 'communication',
      position: 7,
      text: 'The faster the network is, the more the protocol’s overhead matters.',
      step: 'ask-upgrade',
    },
  ],
  mutants: [
    mutant('sequence numbers', 'bulk-in-order', {
      args: { 'bulk-receiver': { sequenceCheck: 'off' } },
      faults: ['0ns:lose:*/DATA.1'],
    }),
    mutant('the retransmission timer', 'bulk-finishes', {
      args: { 'bulk-sender': { timeout: 'off' } },
      faults: ['0ns:lose:*/ACK.1'],
    }),
    mutant.withoutFaults('the token holding timer', 'token-gap', {
      parameters: { pairs: 2, fileKB: 300, overlap: 'on', protocolMicros: 50, hardwareMicros: 50 },
      network: { tokenHolding: 'unlimited' },
    }),
  ],
}
