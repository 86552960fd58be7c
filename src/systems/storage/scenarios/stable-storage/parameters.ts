import {
  byHandParameter,
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('copies', 'The two copies are written', {
    description: 'The second copy is written when the first is safe; or both are written at once.',
    values: { 'one-after-the-other': 'one after the other', concurrent: 'both at once' },
    fix: 'one-after-the-other',
  }),
  choiceParameter('cleanupCompares', 'Cleanup compares good copies', {
    description:
      'If both copies are good but differ, Cleanup copies the first over the second. Without this it leaves them as they are.',
    fix: 'on',
  }),
  choiceParameter('readBack', 'Written blocks are read back', {
    description:
      'Only in this way does the store learn that a write went wrong: the disk does not report it.',
    fix: 'on',
  }),
  choiceParameter('checksums', 'Blocks have checksums', {
    description: 'With a checksum the store can tell a whole block from a damaged one.',
    fix: 'on',
  }),
  numberParameter('cutAfter', 'Crash, after the second StablePut begins (0: never)', [0, 1, 6], {
    description: 'Counted in disk accesses; 0 means never. A StablePut normally takes four.',
    unit: 'accesses',
    step: 0.01,
  }),
  numberParameter('decayPerDay', 'Blocks that decay', [0, 0, 10], {
    description:
      'On each disk, at random. If there are any, the run lasts ten days, with a Cleanup every hour.',
    unit: 'a day',
    step: 0.1,
  }),
  numberParameter('diskMs', 'Disk access time', [5, 25, 50], {
    description: 'Seek and rotation; the block is transferred in the last 2 ms.',
    unit: 'ms',
  }),
  byHandParameter(),
]
