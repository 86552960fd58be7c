import {
  byHandParameter,
  choiceParameter,
  isNot,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('channels', 'Channels', {
    description:
      'On a FIFO channel, a delayed message holds up the later ones. On an unordered channel, they overtake it.',
    values: { fifo: 'FIFO', unordered: 'unordered' },
  }),
  choiceParameter('markers', 'Markers', {
    description:
      'A bank must send its markers as soon as it has recorded its balance. Without markers, each bank records at a time of its own choice.',
    values: {
      'at-once': 'sent at once',
      late: 'sent 3 ms late',
      'not-relayed': 'sent only by B1',
      none: 'none',
    },
  }),
  choiceParameter('recording', 'Record the channels', {
    description:
      'A bank records the transfers that arrive after it has recorded its balance and before the channel’s marker.',
    usedWhen: [isNot('markers', 'none')],
  }),
  choiceParameter('initiators', 'Initiators', {
    description:
      'This many banks start the snapshot by themselves, unless a marker reaches them first.',
    values: { 1: '1', 2: '2', 3: '3' },
  }),
  choiceParameter('transfers', 'Transfers per bank', {
    description: 'Each bank makes this many transfers, at random times and to random banks.',
    values: { 1: '1', 2: '2', 3: '3' },
  }),
  choiceParameter('balances', 'Opening balances', {
    description: 'B1, B2 and B3 start with these amounts. A bank that your list leaves out has $0.',
    values: { equal: '$100 each', unequal: '$500, $200, $50' },
    added: [],
  }),
  byHandParameter({ added: [] }),
  choiceParameter('numbered', 'Number the snapshots', {
    description:
      'A marker carries the number of its snapshot, and a bank records again when it sees a higher number. Otherwise there is only one snapshot.',
    values: { off: 'off', on: 'on' },
    added: [],
  }),
  choiceParameter('saved', 'Save the state', {
    description:
      'A bank keeps its balance and its part of the snapshot on disk. Otherwise it restarts with its opening balance.',
    values: { off: 'off', on: 'on' },
    added: [],
  }),
]
