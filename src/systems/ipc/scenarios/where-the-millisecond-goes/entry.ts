import type { LibraryEntry } from '../../../../document/library-entry.ts'
import { box, line } from '../../../../document/thumbnail.ts'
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
    step: 'wire',
    says: 'Transmission is a small part of the latency; the rest is interfaces and software.',
  },
  code: ['ipc/model/client.ts', 'ipc/model/server.ts'],
  thumbnail: [
    box('req', 20, 34, 32, 16),
    box('kern', 53, 34, 40, 16),
    box('ink', 94, 34, 40, 16),
    box('rep', 135, 60, 32, 16),
    box('kern', 168, 60, 40, 16),
    box('ink', 209, 60, 40, 16),
    line('line', 'M20 88H250M20 84v8M135 84v8M250 84v8M135 50v10'),
  ],
  mutants: [withoutTimeout('800us:crash:S')],
}
