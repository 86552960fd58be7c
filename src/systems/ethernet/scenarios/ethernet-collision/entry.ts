import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { ethernetCollision } from './document.ts'
import { practice } from './practice.ts'

export const entry: LibraryEntry = {
  position: 4,
  lecture: { id: 'ethernet', position: 1 },
  document: ethernetCollision,
  code: [
    '../simulation/hardware/ethernet/interface.ts',
    '../simulation/hardware/ethernet/station.ts',
    '../simulation/hardware/ethernet/cable.ts',
  ],
  practice,
  terms: [
    'CSMA/CD',
    'collision',
    'binary exponential backoff',
    'carrier sense multiple access with collision detection',
    'Ethernet',
    'IEEE 802.3',
    'medium access control',
    'MAC protocol',
    'random access',
    'contention',
    'minimum frame size',
    'late collision',
    'collision domain',
    'shared medium',
    'broadcast channel',
    'bus network',
    'local area network',
    'LAN',
    'data link layer',
    'link layer',
    'coaxial cable',
    'Metcalfe and Boggs',
  ],
  moment: {
    step: 'news',
    says: 'The first sender notices the collision only because it is still sending.',
  },
  mutants: [
    mutant('random backoff', 'quiesces', { parameters: { backoff: 'off' } }),
    mutant('minimum frame size', 'every-collision-seen', {
      parameters: { padding: 'off', frameBytes: 8 },
    }),
    mutant.withoutFaults('collision detection', 'long-frames-detect', {
      network: { collisionDetection: false },
    }),
  ],
}
