import type { ProgramDefinition } from '../../../kernel/api.ts'
import { checksite } from './checksite.ts'
import { client } from './client.ts'
import { node } from './node.ts'

const nodes = { type: 'processes', says: 'the nodes on which the object can run' } as const
const capability = {
  type: 'word',
  default: 'mailbox',
  says: 'the object’s location-independent name',
} as const

export const programs: readonly ProgramDefinition[] = [
  {
    name: 'eden-checksite',
    create: checksite,
    args: {
      nodes,
      omit: {
        type: 'word',
        words: ['nothing', 'epoch-test', 'second-block'],
        default: 'nothing',
        says: 'a safeguard to leave out',
      },
    },
  },
  {
    name: 'eden-node',
    create: node,
    args: {
      nodes,
      capability,
      checksite: { type: 'process', says: 'the checkpoint store' },
      checkpoint: {
        type: 'word',
        words: ['every', 'each', 'never'],
        default: 'every',
        says: 'after every k deliveries, after each, or never',
      },
      k: { type: 'number', default: 2, says: 'deliveries between checkpoints' },
    },
  },
  {
    name: 'eden-client',
    create: client,
    args: {
      nodes,
      capability,
      deliveries: { type: 'number', default: 0, says: 'messages to deliver, at most 250' },
      moveAfter: {
        type: 'number',
        default: 0,
        says: 'the delivery after which it moves the object; 0 for none',
      },
      readAtMs: { type: 'number', default: 0, says: 'when it reads the mailbox' },
      fallback: {
        type: 'number',
        default: 1,
        says: 'index of the first node to try after a failure',
      },
      redirects: {
        type: 'word',
        words: ['followed', 'ignored'],
        default: 'followed',
        says: 'whether it updates its location hint',
      },
    },
  },
]
