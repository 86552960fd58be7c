import type { LibraryEntry } from '../../../../document/library-entry.ts'
import { box, coax, tapped } from '../../../../document/thumbnail.ts'
import { ethernetUnderLoad } from './document.ts'

export const entry: LibraryEntry = {
  position: 5,
  lecture: { id: 'ethernet', position: 2 },
  document: ethernetUnderLoad,
  code: ['../hardware/ethernet/station.ts', '../hardware/ethernet/cable.ts'],
  terms: [
    'Ethernet performance',
    'channel efficiency',
    'channel utilization',
    'saturation',
    'congestion collapse',
    'fairness',
    'starvation',
    'contention',
    'CSMA/CD',
    'exponential backoff',
    'network load',
    'bandwidth',
    'goodput',
    'access delay',
  ],
  moment: {
    step: 'plateau',
    says: 'Every station wants the cable all the time, and nothing collapses.',
  },
  thumbnail: [
    ...coax(56),
    box('req', 96, 52, 60, 8),
    ...[40, 78, 116, 154, 192, 230].flatMap((x) => tapped(x, 56, -1, x === 116)),
    ...[40, 78, 116, 154, 192, 230].flatMap((x) => tapped(x, 56, 1)),
  ],
  mutants: [
    {
      fix: 'random backoff',
      check: 'channel-progress',
      parameters: { stations: 2 },
      network: { randomBackoff: false },
      faults: [],
    },
  ],
}
