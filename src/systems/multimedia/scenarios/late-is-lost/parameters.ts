import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('delivery', 'Delivery', {
    description:
      'Real-time delivery gives up on a lost packet, whereas reliable delivery retransmits it and holds back those behind it.',
    values: { 'real-time': 'real-time: never retransmit', reliable: 'reliable and in order' },
    fix: 'real-time',
  }),
  numberParameter('playoutMs', 'Playout delay', [5, 100, 500], {
    description:
      'The player delays each frame by this long, which gives slow packets time to arrive.',
    unit: 'ms',
    step: 5,
  }),
  numberParameter('lossPercent', 'Packet loss', [0, 2, 10], {
    description: 'The network loses this share of all packets at random.',
    unit: '%',
  }),
  numberParameter('compressionRatio', 'Compression ratio', [1, 1, 50], {
    description:
      'Compression makes difference frames this many times smaller than raw ones, but each then depends on the frame before it.',
  }),
  numberParameter('keyframeEvery', 'Key frame interval', [1, 10, 30], {
    description:
      'In compressed video, one frame in this many is a key frame, which can be decoded without earlier frames.',
    unit: 'frames',
  }),
  choiceParameter('compilation', 'Compilation on B', {
    description: 'A compilation competes with the video decoder for processor time on B.',
    values: { off: 'off', on: 'on' },
  }),
  numberParameter('processors', 'Processors in B', [1, 1, 4], {
    description: 'The player and any compilation share this many processors.',
  }),
  choiceParameter('realTimeClass', 'Real-time scheduling class', {
    description:
      'In the real-time class, the decoder has priority over ordinary work such as the compilation.',
  }),
  numberParameter('bulk', 'Bulk transfers', [0, 0, 4], {
    description: 'This many file transfers compete with the video for the network.',
  }),
  choiceParameter('network', 'Network', {
    description: 'The video and any bulk transfers share this network.',
    values: { eth10: 'Ethernet, 10 Mb/s', fddi: 'FDDI, 100 Mb/s' },
  }),
  numberParameter('frameKB', 'Raw frame size', [1, 4, 64], {
    description: 'One video frame has this size before compression.',
    unit: 'KB',
  }),
  numberParameter('frames', 'Length', [30, 50, 500], {
    description: 'The camera sends this many frames, at 25 per second.',
    unit: 'frames',
    step: 10,
  }),
]
