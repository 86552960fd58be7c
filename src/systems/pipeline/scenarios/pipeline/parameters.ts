import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  numberParameter('processors', 'Processors', [1, 4, 4], {
    description:
      'With two, format has the second to itself. With three, check and print share one.',
  }),
  numberParameter('readMs', 'Stage “read”', [1, 10, 100], {
    description: 'Processor time for one record.',
    unit: 'ms',
  }),
  numberParameter('formatMs', 'Stage “format”', [1, 30, 100], {
    description: 'Processor time for one record.',
    unit: 'ms',
  }),
  numberParameter('checkMs', 'Stage “check”', [1, 10, 100], {
    description: 'Processor time for one record.',
    unit: 'ms',
  }),
  numberParameter('printMs', 'Stage “print”', [1, 10, 100], {
    description: 'Processor time for one record.',
    unit: 'ms',
  }),
  numberParameter('bufferRecords', 'Buffer', [0, 4, 64], {
    description:
      'Records that fit between two stages. With none, each record is handed over directly.',
    unit: 'records',
  }),
  numberParameter('variationPercent', 'Service time variation', [0, 0, 100], {
    description: 'Each record takes up to this much more or less time, at random.',
    unit: '%',
  }),
  numberParameter('recordBytes', 'Size of a record', [16, 512, 16_384], {
    description: 'Each record has this size, so a larger one takes longer to pass between stages.',
    unit: 'bytes',
  }),
  numberParameter('recordsPerMessage', 'Batch size', [1, 1, 64], {
    description: 'Maximum records per message.',
  }),
  numberParameter('records', 'Records', [10, 100, 1000], {
    description: 'The first stage feeds this many records into the pipeline.',
    step: 10,
  }),
  choiceParameter('happens', 'Event', {
    description: 'After one and a half seconds. All but the lost packets need four processors.',
    values: {
      nothing: 'nothing',
      'check-restarts': 'check restarts and loses its buffer',
      'print-goes': 'the print stage crashes',
      'format-unheard': 'six packets of format are lost in a row',
      'cable-cut': 'the cable is cut between B and C',
    },
  }),
]
