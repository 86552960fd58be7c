import {
  byHandParameter,
  choiceParameter,
  numberParameter,
} from '../../../../scenario/document/authoring/shorthand.ts'
import type { Parameter } from '../../../../scenario/document/document.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('validation', 'Validation', {
    description:
      'Validation decides which overlaps with an already committed transaction make a commit abort.',
    values: { 'reads-and-writes': 'reads against writes', writes: 'writes only', off: 'off' },
    fix: 'reads-and-writes',
  }),
  choiceParameter('testAndSet', 'Test-and-set', {
    description:
      'If the test and the set are separate requests, two commits can both succeed on the same base version.',
    values: { atomic: 'atomic', split: 'split into two requests' },
  }),
  choiceParameter('workload', 'Workload', {
    description:
      'The workload decides which pages each clerk reads and writes, and so which transactions conflict.',
    values: {
      alternating: 'different pages, then the same',
      random: 'random pages',
      'same-page': 'the same pages',
      'write-skew': 'read two pages, write one',
      remove: 'C1 removes pages 0–4',
      'every-pair': 'C2 tries every pair of pages',
    },
  }),
  numberParameter('pages', 'Pages', [8, 20, 1024], {
    description:
      'The shared file has this many pages, and random transactions conflict less often in a larger file.',
  }),
  numberParameter('pagesTouched', 'Pages per transaction', [1, 2, 8], {
    description: 'A transaction uses this many pages, unless the workload prescribes its own.',
  }),
  numberParameter('clerks', 'Clerks', [2, 2, 8], {
    description: 'This many clerks run transactions on the same file concurrently.',
  }),
  numberParameter('rounds', 'Transactions per clerk', [1, 2, 200], {
    description: 'Each clerk runs this many transactions, one after another.',
  }),
  numberParameter('slowMs', 'Extra time for the last clerk', [0, 0, 10_000], {
    description:
      'Each transaction of the last clerk takes this much longer, which gives the others time to commit first.',
    unit: 'ms',
    step: 100,
  }),
  byHandParameter(),
]
