import type { LibraryEntry } from '../../../../document/library-entry.ts'
import { lane, line } from '../../../../document/thumbnail.ts'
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
    step: 'pace',
    says: 'The slowest stage hardly ever waits, and all the others wait for it.',
  },
  code: ['pipeline/model/pipeline.ts', 'pipeline/model/pipe.ts'],
  thumbnail: [
    ...lane('kern', 22, [
      [30, 26],
      [58, 26],
      [86, 26],
      [114, 26],
    ]),
    ...lane('ink', 42, [
      [58, 40],
      [100, 40],
      [142, 40],
      [184, 40],
    ]),
    ...lane('req', 62, [
      [100, 18],
      [142, 18],
      [184, 18],
      [226, 18],
    ]),
    line('line', 'M24 90H250'),
  ],
  mutants: [
    { fix: 'FIFO order', check: 'stream-whole', args: { pipe: { next: 'newest' } }, faults: [] },
    {
      fix: 'backpressure',
      check: 'buffer-bounds',
      args: { pipe: { bound: 'ignored' } },
      faults: [],
    },
    {
      fix: 'processing every record',
      check: 'slowest-sets-pace',
      parameters: { recordsPerMessage: 4 },
      args: { 'stream-stage': { works: 'each-message' } },
      faults: [],
    },
    {
      fix: 'failure detector',
      check: 'stages-finish',
      args: { 'stream-watcher': { everyMs: 1_000_000 } },
      faults: ['1s:crash:A'],
      untilMs: 200_000,
    },
  ],
}
