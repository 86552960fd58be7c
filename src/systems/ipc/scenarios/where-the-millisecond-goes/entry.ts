import type { LibraryEntry } from '../../../../scenario/document/library-entry.ts'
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
  claims: [
    {
      section: 'communication',
      position: 6,
      text: 'Software takes most of a small message’s time, so a local network needs very simple protocols.',
      step: 'leg',
      basis:
        'The times for hardware, scheduling and protocol are the survey’s own. The run adds them up, and does not confirm them.',
    },
    {
      section: 'communication',
      position: 9,
      text: 'The best protocols carry over a thousand small messages a second on an Ethernet.',
      step: 'request',
      basis:
        'Two messages in 1.4 ms are about 1,400 a second. This follows from the survey’s times, which the run takes as inputs.',
    },
  ],
  mutants: [withoutTimeout('800us:crash:S')],
}
