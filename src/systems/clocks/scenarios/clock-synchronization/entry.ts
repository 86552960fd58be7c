import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { document } from './document.ts'

export const entry: LibraryEntry = {
  position: 101,
  lecture: { id: 'time', position: 1 },
  document,
  terms: [
    'clock synchronization',
    'NTP',
    'Cristian’s algorithm',
    'clock drift',
    'clock skew',
    'physical clocks',
    'Network Time Protocol',
    'time server',
    'asymmetric delay',
  ],
  moment: { step: 'sawtooth', says: 'Each poll removes the error that drift has built up.' },
  mutants: [
    mutant('allowing for the delay', 'error_bound', { parameters: { method: 'copy' } }),
    mutant('matching replies to requests', 'error_bound', { parameters: { origin: 'off' } }),
    mutant('discarding slow replies', 'accurate_setting', { parameters: { discard: 'off' } }),
    mutant('periodic polling', 'synchronized', { parameters: { polling: 'once' } }),
  ],
}
