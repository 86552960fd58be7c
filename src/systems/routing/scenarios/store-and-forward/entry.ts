import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { storeAndForward } from './document.ts'

export const entry: LibraryEntry = {
  position: 59,
  lecture: { id: 'internetworks', position: 1 },
  document: storeAndForward,
  terms: [
    'store-and-forward',
    'routing',
    'packet switching',
    'Pup',
    'distance vector',
    'Bellman-Ford',
    'RIP',
    'datagram',
    'virtual circuit',
    'router',
    'internetwork',
    'hop count',
  ],
  code: [
    'routing/model/gateway.ts',
    'routing/model/routing-table.ts',
    'routing/model/circuit-table.ts',
  ],
  moment: { step: 'forward', says: 'Every line adds a full transmission time.' },
  claims: [
    {
      section: 'communication',
      position: 1,
      text: 'A packet crosses a wide-area network in hops, and tells each station where it must go.',
      step: 'forward',
    },
    {
      section: 'future',
      position: 2,
      text: 'Connecting two sites across the world will resemble placing a telephone call.',
      step: 'setup',
    },
    {
      section: 'future',
      position: 1,
      text: 'Wide-area networks will share one scheme of addresses.',
      step: 'datagram',
    },
  ],
  mutants: [
    mutant.withoutFaults('hop limit', 'hop-limit', {
      parameters: { routes: 'loop' },
      args: { 'pup-gateway': { hopLimit: 99 } },
    }),
    mutant.withoutFaults('socket check', 'never-misdelivered', {
      args: { 'pup-receiver': { ignores: 'socket' } },
    }),
    mutant('sequence check', 'in-order-or-broken', {
      parameters: { service: 'circuit' },
      args: { 'pup-receiver': { ignores: 'gaps' } },
      faults: ['0ns:lose:A.sender/data2/DATA.2'],
    }),
    mutant('routing updates', 'packets-arrive', {
      args: { 'pup-gateway': { freezeMs: 2000 } },
      faults: ['2s:crash:G1'],
    }),
  ],
}
