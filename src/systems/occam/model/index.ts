import type { ProgramDefinition } from '../../../kernel/api.ts'

import { runNode } from './node.ts'

export const programs: readonly ProgramDefinition[] = [
  {
    name: 'occam-node',
    create: runNode,
    args: {
      order: {
        type: 'word',
        default: 'par',
        words: ['par', 'output-first', 'one-reversed'],
        says: 'order of output and input',
      },
      shape: {
        type: 'word',
        default: 'ring',
        words: ['ring', 'grid'],
        says: 'exchange on a ring, or matrix product on a torus',
      },
      side: { type: 'number', default: 2, says: 'nodes along one side of the grid' },
      rounds: { type: 'number', default: 1, says: 'repetitions' },
      buffers: {
        type: 'word',
        default: 'none',
        words: ['none', 'one', 'all'],
        says: 'buffer processes in each ring, row and column',
      },
      acknowledge: {
        type: 'word',
        default: 'on-input',
        words: ['on-input', 'on-arrival'],
        says: 'when a link acknowledges a value',
      },
    },
  },
]
