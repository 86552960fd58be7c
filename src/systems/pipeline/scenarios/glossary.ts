import { taughtIn } from '../../../scenario/document/library-entry.ts'

export const glossary = taughtIn(['pipeline'], {
  Pipeline: 'A chain of stages that run concurrently, each consuming the output of the one before.',
  Bottleneck:
    'The stage or resource with the lowest capacity, which limits the throughput of the whole system.',
  Backpressure: {
    aliases: ['back-pressure'],
    definition:
      'A slow consumer slowing its producer, which blocks when the buffer between them is full.',
  },
  'Bounded buffer':
    'A queue of fixed capacity. The producer blocks when it is full, the consumer when it is empty.',
  'End-to-end check':
    'A check by the first and the last stage that the whole job was done, whatever each hop has acknowledged.',
})
