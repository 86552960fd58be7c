import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('protocol', 'Protocol', {
    description:
      'How many packets F may send before it must wait for an acknowledgement: one, a window of a few, or all of them.',
    values: {
      'stop-and-wait': 'stop-and-wait',
      window: 'sliding window',
      blast: 'blast',
    },
    default: 'blast',
  }),
  choiceParameter('network', 'Network', {
    description: 'The bit rate, and the packet costs of a workstation of that year.',
    values: { eth3: '3 Mb/s, SUN of 1983', eth10: '10 Mb/s, copy costs of 1985' },
  }),
  numberParameter('transferKB', 'Program size', [1, 64, 256], {
    description: 'How large the program is.',
    unit: 'KB',
  }),
  numberParameter('unitKB', 'Transfer size', [1, 64, 64], {
    description: 'How much of the program the server moves with one MoveTo.',
    unit: 'KB',
  }),
  numberParameter('windowPackets', 'Window', [2, 4, 16], {
    description: 'With the window protocol: how many packets may be on their way at once.',
    unit: 'packets',
  }),
  numberParameter('lossPercent', 'Frame loss', [0, 0, 10], {
    description: 'Share of all frames that the receiver misses.',
    unit: '%',
    step: 0.5,
  }),
  choiceParameter('onError', 'Loss recovery', {
    description: 'What F retransmits when some packets are missing.',
    values: {
      whole: 'retransmit everything',
      'go-back-n': 'go-back-N',
      selective: 'selective retransmission',
    },
    default: 'go-back-n',
  }),
  numberParameter('nicBuffers', 'Receive buffers', [1, 8, 32], {
    description:
      'Frames that W’s interface can hold until W’s processor has copied them. They matter only if W is slower than F: try W at half speed.',
  }),
]
