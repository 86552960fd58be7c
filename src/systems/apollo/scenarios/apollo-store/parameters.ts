import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('locking', 'Locking', {
    description:
      'With locking, a node locks the object before using it and discards any cached pages of an older version.',
    fix: 'on',
  }),
  numberParameter('residentPages', 'Memory per node', [4, 64, 256], {
    description:
      'A node keeps at most this many pages in memory, and evicts one when it needs room for another.',
    unit: 'pages',
  }),
  numberParameter('readersPerObject', 'Readers', [1, 1, 3], {
    description: 'This many nodes scan the object, and read it again after the updates.',
  }),
  choiceParameter('access', 'Access pattern', {
    description: 'A reader touches the object’s pages either in order or at random.',
    values: { sequential: 'sequential', random: 'random' },
  }),
  choiceParameter('home', 'Home node', {
    description:
      'The home node stores the object, and the other nodes fetch its pages over the network.',
    values: { c: 'C', a: 'A' },
  }),
  numberParameter('pages', 'Object size', [2, 3, 128], {
    description: 'The object has this many pages of 1 KB.',
    unit: 'KB',
  }),
  choiceParameter('updates', 'A and B update the object', {
    description:
      'After the first scan, A and B either both write to the object or leave it unchanged.',
    values: { on: 'yes', off: 'no' },
  }),
]
