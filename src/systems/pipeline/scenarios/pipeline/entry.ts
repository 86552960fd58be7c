import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { pipeline } from './document.ts'

export const entry: LibraryEntry = {
  position: 40,
  lecture: { id: 'parallelism', position: 1 },
  document: pipeline,
  terms: [
    'pipeline',
    'pipelining',
    'pipe',
    'pipes and filters',
    'producer-consumer',
    'bounded buffer',
    'backpressure',
    'bottleneck',
    'throughput',
    'stream processing',
    'dataflow',
    'pipeline parallelism',
    'Unix pipes',
    'flow control',
  ],
  moment: {
    step: 'full',
    says: 'The slowest stage hardly ever waits, and all the others wait for it.',
  },
  code: ['pipeline/model/pipeline.ts', 'pipeline/model/pipe.ts'],
  claims: [
    {
      section: 'parallelism',
      position: 1,
      text: 'The stages of a pipeline can work at the same time on different processors.',
      step: 'staircase',
      basis: 'We invented the stages’ times, and the slowest stage limits the gain.',
    },
  ],
  mutants: [
    mutant('FIFO order', 'stream-whole', { args: { pipe: { next: 'newest' } }, faults: [] }),
    mutant.withoutFaults('backpressure', 'buffer-bounds', {
      args: { pipe: { bound: 'ignored' } },
    }),
    mutant.withoutFaults('processing every record', 'slowest-sets-pace', {
      parameters: { recordsPerMessage: 4 },
      args: { 'stream-stage': { works: 'each-message' } },
    }),
    mutant('failure detector', 'stages-finish', {
      args: { 'stream-watcher': { everyMs: 1_000_000 } },
      faults: ['1s:crash:A'],
      untilMs: 200_000,
    }),
  ],
}
