import type { LibraryEntry } from '../../../../document/library-entry.ts'
import { withoutTimeout } from '../shared.ts'
import { whereTheMillisecondGoes } from './document.ts'

export const entry: LibraryEntry = {
  position: 3,
  lecture: { id: 'introduction', position: 4 },
  document: whereTheMillisecondGoes,
  terms: [
    'RPC performance',
    'RPC',
    'remote procedure call',
    'latency',
    'round-trip time',
    'RTT',
    'protocol overhead',
    'software overhead',
    'copying',
    'interrupt handling',
    'transmission time',
    'network interface',
    'fast path',
    'cost breakdown',
  ],
  moment: {
    step: 'scheduling',
    says: 'Transmission is a small part of the latency; the rest is interfaces and software.',
  },
  code: ['ipc/model/client.ts', 'ipc/model/server.ts'],
  mutants: [withoutTimeout('800us:crash:S')],
}
