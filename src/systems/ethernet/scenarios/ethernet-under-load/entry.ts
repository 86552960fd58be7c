import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { ethernetUnderLoad } from './document.ts'

export const entry: LibraryEntry = {
  position: 5,
  lecture: { id: 'ethernet', position: 2 },
  document: ethernetUnderLoad,
  code: [
    '../simulation/hardware/ethernet/interface.ts',
    '../simulation/hardware/ethernet/station.ts',
    '../simulation/hardware/ethernet/cable.ts',
  ],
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
    step: 'all-at-once',
    says: 'Every station wants the cable all the time, and nothing collapses.',
  },
  mutants: [
    mutant.withoutFaults('random backoff', 'channel-progress', {
      parameters: { stations: 2 },
      network: { randomBackoff: false },
    }),
  ],
}
