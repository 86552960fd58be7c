import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { circuitOrMessages } from './document.ts'

export const entry: LibraryEntry = {
  position: 11,
  lecture: { id: 'ethernet', position: 4, afterClass: true },
  document: circuitOrMessages,
  terms: [
    'virtual circuit',
    'byte stream',
    'connection-oriented',
    'connectionless',
    'message boundaries',
    'framing',
    'TCP',
    'socket',
    'handshake',
    'segmentation',
    'fragmentation',
    'reassembly',
    'half-open connection',
    'buffer management',
  ],
  code: ['circuits/model/link.ts', 'circuits/model/circuit.ts', 'circuits/model/message-link.ts'],
  moment: { step: 'full', says: 'A slow reader’s buffers are full, so the writer must wait.' },
  claims: [
    {
      section: 'communication',
      position: 2,
      text: 'A virtual circuit is opened, used and closed like a file, although the network carries only packets.',
      step: 'open',
    },
    {
      section: 'communication',
      position: 4,
      text: 'A message is one block of data, which may need several packets.',
      step: 'whole',
    },
    {
      section: 'communication',
      position: 5,
      text: 'Buffers are harder to manage for a circuit than for messages, because its reads and writes cut across packets.',
      step: 'packets',
    },
    {
      section: 'communication',
      position: 3,
      text: 'Circuits suit streams of data, as in file transfer and remote login.',
      step: 'window',
      basis:
        'The step shows how a circuit paces a stream. The lesson does not compare applications.',
    },
  ],
  mutants: [
    mutant('reordering', 'stream-prefix', {
      args: { 'link-reader': { omit: 'reordering' } },
      faults: ['0ns:lose:A.writer/link1/DATA.1'],
    }),
    mutant.withoutFaults('reassembly', 'message-whole', {
      parameters: { transport: 'message' },
      args: { 'link-writer': { omit: 'reassembly' } },
    }),
    mutant('keepalive', 'links-end', {
      parameters: { keepalive: 'off' },
      faults: ['4ms:crash:A'],
    }),
    mutant.withoutFaults('freeing buffers on close', 'links-end', {
      args: { 'link-reader': { omit: 'release' } },
    }),
  ],
}
