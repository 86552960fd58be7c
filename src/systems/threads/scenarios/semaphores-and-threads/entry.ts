import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { document } from './document.ts'

export const entry: LibraryEntry = {
  position: 48,
  lecture: { id: 'structure', position: 1 },
  document,
  terms: [
    'threads',
    'semaphore',
    'mutex',
    'mutual exclusion',
    'critical section',
    'race condition',
    'multithreaded server',
    'thread pool',
    'preemption',
    'lightweight process',
    'P and V',
  ],
  moment: { step: 'p', says: 'A semaphore keeps a second thread out of the critical section.' },
  code: ['threads/model/server.ts', '../simulation/kernel/process/semaphores.ts'],
  claims: [
    {
      section: 'structure',
      position: 4,
      text: 'Communication blocks, and a program gets its parallelism from threads in one address space.',
      step: 'overlap',
    },
    {
      section: 'structure',
      position: 5,
      text: 'These threads synchronize with semaphores.',
      step: 'p',
    },
  ],
  mutants: [
    mutant('semaphore', 'mutual-exclusion', { parameters: { semaphores: 'off' }, faults: [] }),
    mutant('V after every P', 'workers-respond', { parameters: { forgetAt: 1 }, faults: [] }),
  ],
}
