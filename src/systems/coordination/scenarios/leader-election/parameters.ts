import {
  byHandParameter,
  choiceParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('algorithm', 'Algorithm', {
    description:
      'Both elect the highest process. The bully algorithm tolerates crashes, whereas this ring algorithm assumes that nothing fails.',
    values: { bully: 'bully', ring: 'ring (Chang–Roberts)' },
  }),
  choiceParameter('bug', 'Broken rule', {
    description:
      'Each choice removes one rule from the algorithm that it names, and leaves the other algorithm as it is.',
    values: {
      none: 'none',
      'short-timeout': 'bully: timeout too short',
      'no-ok': 'bully: never answer OK',
      'no-retry': 'bully: wait forever after OK',
      'forward-all': 'ring: forward lower numbers too',
      'no-announcement': 'ring: do not announce the winner',
    },
  }),
  choiceParameter('processes', 'Processes', {
    description: 'They are numbered from 1, and the highest running one should lead.',
    values: { 3: '3', 4: '4', 5: '5', 6: '6', 7: '7', 8: '8' },
  }),
  byHandParameter({ added: [] }),
]
