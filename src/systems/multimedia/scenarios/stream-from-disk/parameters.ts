import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('admission', 'Admission control', {
    description:
      'With admission control, the server refuses a new stream unless the disk can serve all streams in the worst case.',
    fix: 'on',
  }),
  choiceParameter('scheduler', 'Disk scheduler', {
    description: 'The scheduler decides which waiting read the disk serves next.',
    values: { edf: 'earliest deadline first', fifo: 'FIFO', elevator: 'elevator' },
  }),
  numberParameter('streams', 'Viewers', [1, 4, 20], {
    description: 'This many viewers each ask the server for a film.',
  }),
  numberParameter('streamKbps', 'Stream rate', [256, 1500, 4096], {
    description:
      'Each viewer plays its film at this rate, which sets how often it needs a new block.',
    unit: 'kb/s',
    step: 4,
  }),
  numberParameter('blockKB', 'Block size', [16, 64, 512], {
    description: 'The server reads this much per disk access, so larger blocks need fewer seeks.',
    unit: 'KB',
    step: 16,
  }),
  choiceParameter('placement', 'Block placement', {
    description: 'A film’s blocks lie either at random places on the disk or one after another.',
    values: { scattered: 'scattered', contiguous: 'contiguous' },
  }),
  choiceParameter('bulk', 'Bulk reader', {
    description: 'A bulk reader without deadlines competes with the streams for the disk.',
    values: { off: 'off', on: 'on' },
  }),
  choiceParameter('disk', 'Disk', {
    description: 'The disk either performs as admission control assumes or is a tenth slower.',
    values: { media: 'as rated', 'media-slow': 'a tenth slower' },
  }),
  numberParameter('blocks', 'Film length', [4, 4, 40], {
    description: 'Each film has this many blocks.',
    unit: 'blocks',
  }),
]
