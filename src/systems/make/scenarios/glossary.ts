import { taughtIn } from '../../../scenario/document/library-entry.ts'

export const glossary = [
  ...taughtIn(['parallel-make'], {
    Straggler: 'A job that finishes long after the others and delays the whole computation.',
    'Self-scheduling':
      'Scheduling in which each idle worker requests its next job from a shared list.',
    'Amdahl’s law':
      'If a fraction s of the work is serial, no number of processors gives a speedup above 1/s.',
    'Critical path':
      'The longest chain of dependent jobs, measured in time. No schedule finishes sooner.',
    'Dependency graph':
      'A directed acyclic graph that shows which jobs must finish before each job can start.',
  }),
  ...taughtIn(['parallel-make', 'pipeline'], {
    Speedup: 'The time on one processor divided by the time on several.',
  }),
]
