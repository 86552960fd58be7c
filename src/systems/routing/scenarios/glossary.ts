import { taughtIn } from '../../../scenario/document/library-entry.ts'

export const glossary = [
  ...taughtIn(['store-and-forward'], {
    Gateway: {
      aliases: ['router'],
      definition: 'A machine on several networks that passes traffic between them.',
    },
    'Store-and-forward':
      'Receiving a whole packet before sending it on. Each hop adds one transmission time.',
    Datagram:
      'A packet that carries its full destination address and is routed on its own, with no guarantee of delivery.',
    'Distance-vector routing':
      'Each gateway tells its neighbours its distance to every network, and routes through the neighbour that is nearest.',
    'Hop limit':
      'The number of gateways that may forward a packet. It stops a packet from looping forever.',
    'Fate sharing':
      'Keeping a conversation’s state only in its two hosts, so that it is lost only if one of them fails.',
  }),
  ...taughtIn(['reverse-path'], {
    Flooding: 'Forwarding a packet on every line except the one on which it arrived.',
    'Reverse path forwarding': {
      aliases: ['RPF'],
      definition:
        'Accepting a broadcast only from the neighbour that is the next hop back to its source.',
    },
    'Spanning tree': 'A set of links that connects all nodes without a cycle.',
  }),
]
