import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { hundredWorkstations } from './document.ts'

export const entry: LibraryEntry = {
  position: 51,
  lecture: { id: 'remote-files', position: 4 },
  document: hundredWorkstations,
  terms: [
    'scalability',
    'capacity planning',
    'mean-value analysis',
    'MVA',
    'closed queueing network',
    'Little’s law',
    'saturation',
    'bottleneck analysis',
    'multithreaded server',
    'file server',
  ],
  code: ['file-server-capacity/model/index.ts', 'files/model/file-server/server.ts'],
  moment: { step: 'utilization', says: 'The server’s processor is far busier than the network.' },
  claims: [
    {
      section: 'introduction',
      position: 2,
      text: 'In a typical system, workstations share file servers on a fast local network.',
      step: 'problem',
    },
  ],
  mutants: [
    mutant.withoutFaults('think time', 'response-time-law', {
      parameters: { seconds: 5 },
      args: { 'thinking-client': { omit: 'thinking' } },
    }),
    mutant.withoutFaults('processor time for a request', 'bottleneck-law', {
      parameters: { seconds: 5, workstations: 60 },
      args: { 'file-server': { omit: 'service' } },
    }),
    mutant('replying with an error', 'load-is-served', {
      args: { 'file-server': { omit: 'error-reply' } },
      faults: ['1s:wreck:F1/disk'],
    }),
  ],
}
