import {
  byHandParameter,
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('service', 'Network service', {
    description:
      'Each datagram is routed by itself, whereas the packets of a virtual circuit follow a path that is set up first.',
    values: { datagram: 'datagrams', circuit: 'virtual circuit' },
  }),
  numberParameter('messagesPerCall', 'Messages of 532 bytes', [1, 10, 200], {
    description: 'The sender sends this many messages, one per second.',
  }),
  numberParameter('packetBytes', 'Data per packet', [64, 532, 532], {
    description:
      'Each message is split into packets of at most this size, which can cross different lines at the same time.',
    unit: 'bytes',
  }),
  numberParameter('lineKbps', 'Line speed', [4.8, 56, 56], {
    description: 'Every line between two gateways carries data at this rate.',
    unit: 'kb/s',
    step: 0.1,
  }),
  numberParameter('hops', 'Lines on the shortest path', [1, 4, 8], {
    description: 'On the shortest path between the two networks, a packet crosses this many lines.',
  }),
  choiceParameter('routes', 'Routes (with two lines or more)', {
    description:
      'A wrong static route in G1 makes packets circle between two gateways until they reach the hop limit.',
    values: { correct: 'correct', loop: 'G1 points back at GA' },
  }),
  byHandParameter(),
]
