import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('notation', 'Notation', {
    description:
      'Three notations synchronize producers and consumers explicitly, and the fourth evaluates a sum in parallel by itself.',
    values: {
      modula: 'monitor (Modula-2+)',
      algol68: 'semaphores (Algol 68)',
      ada: 'rendezvous (Ada)',
      implicit: 'implicit parallelism',
    },
  }),
  choiceParameter('waitingTest', 'Test around the monitor’s Wait', {
    description:
      'With WHILE, a woken thread tests its condition again; with IF, it continues even if the condition no longer holds.',
    values: { while: 'WHILE', if: 'IF' },
    fix: 'while',
  }),
  numberParameter('capacity', 'Buffer capacity', [0, 2, 8], {
    description:
      'The buffer holds this many items, and with none a producer waits until its item is taken.',
  }),
  numberParameter('producers', 'Producers', [1, 1, 4], {
    description: 'This many threads put items into the buffer.',
  }),
  numberParameter('consumers', 'Consumers', [1, 2, 4], {
    description: 'This many threads take items from the buffer.',
  }),
  numberParameter('items', 'Items', [1, 6, 100], {
    description: 'The producers put this many items into the buffer in all.',
  }),
  numberParameter('staggerMs', 'Interval between consumer starts', [0, 5, 20], {
    description: 'Each consumer starts this long after the one before it.',
    unit: 'ms',
  }),
  numberParameter('grain', 'Grain size (implicit)', [1, 32, 1024], {
    description:
      'With implicit parallelism, a sum of at most this many numbers is computed by one thread without forking.',
  }),
  numberParameter('processors', 'Processors', [1, 4, 8], {
    description: 'The threads share this many processors in one machine.',
  }),
]
