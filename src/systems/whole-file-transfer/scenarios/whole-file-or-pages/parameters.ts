import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('service', 'Service', {
    description:
      'The client fetches either single pages on demand, whole files that it caches, or whole immutable files.',
    values: {
      all: 'all three in turn',
      pages: 'pages on demand',
      'whole-file': 'whole files, cached',
      immutable: 'immutable files (Bullet)',
    },
  }),
  numberParameter('fileKB', 'File size', [1, 12, 1024], {
    description: 'The Bullet model refuses files above 465 KB.',
    unit: 'KB',
  }),
  choiceParameter('sizes', 'Files', {
    description:
      'The client uses either one file of the chosen size or eight files of different sizes.',
    values: { fixed: 'one, of that size', mixed: 'eight, with a mean of 12 KB' },
  }),
  numberParameter('readPercent', 'Share of the file that is read', [1, 100, 100], {
    description:
      'The client reads this share of each file, although a whole-file service transfers all of it.',
    unit: '%',
  }),
  numberParameter('opens', 'Opens', [1, 2, 10], {
    description:
      'The client opens and reads each file this many times, and only a caching client can reuse its copy.',
  }),
  numberParameter('serverMemoryMB', 'Server cache', [0, 8, 8], {
    description: 'For P and A. Bullet always serves from memory.',
    unit: 'MB',
  }),
  choiceParameter('happens', 'Fault', {
    description:
      'If C crashes while it rewrites a file, the service decides whether its unfinished changes remain on the server.',
    values: { nothing: 'none', 'client-crashes': 'C crashes before closing' },
  }),
]
