import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('order', 'Order of output and input', {
    description:
      'Channels are unbuffered, so the order in which each process sends and receives decides whether they deadlock.',
    values: {
      par: 'concurrent (PAR)',
      'output-first': 'all output first (SEQ)',
      'one-reversed': 'one inputs first',
    },
    fix: 'par',
  }),
  choiceParameter('shape', 'Topology', {
    description:
      'The Transputers either pass values around a ring or multiply matrices on a torus.',
    values: { ring: 'ring: exchange values', grid: 'torus: matrix product' },
  }),
  numberParameter('side', 'Size n, for n × n Transputers', [2, 2, 4], {
    description: 'The ring or torus has n × n Transputers.',
  }),
  choiceParameter('linkMbps', 'Link speed', {
    description: 'Each link between two Transputers carries data at this rate.',
    values: { '5': '5 Mb/s', '10': '10 Mb/s', '20': '20 Mb/s' },
    default: '10',
  }),
  choiceParameter('buffers', 'Buffer processes', {
    description:
      'A buffer process holds one value, so a sender can continue before its neighbour is ready.',
    values: { none: 'none', one: 'one per ring', all: 'one per channel' },
  }),
  numberParameter('computeMicros', 'Work before the exchange', [0, 0, 100], {
    description: 'The last Transputer computes for this long before it outputs or inputs anything.',
    unit: 'µs',
  }),
  numberParameter('rounds', 'Rounds', [1, 1, 20], {
    description: 'The Transputers repeat the exchange or the matrix product this many times.',
  }),
]
