import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { document } from './document.ts'
import { exercise } from './exercise.ts'
import { practice } from './practice.ts'

export const entry: LibraryEntry = {
  position: 103,
  lecture: { id: 'time', position: 3 },
  document,
  exercises: [exercise],
  terms: [
    'causal multicast',
    'vector clock',
    'causal order',
    'causal broadcast',
    'hold-back queue',
    'CBCAST',
    'vector timestamp',
    'causal consistency',
    'ISIS',
  ],
  moment: { step: 'hold', says: 'A reply waits in the hold-back queue for its question.' },
  practice,
  mutants: [
    mutant('waiting for causes', 'causal_order', { parameters: { causes: 'off' } }),
    mutant('the sender’s order', 'causal_order', { parameters: { fifo: 'off' } }),
    mutant('rechecking the queue', 'all_delivered', { parameters: { recheck: 'off' } }),
  ],
}
