import { taughtIn } from '../../../scenario/document/library-entry.ts'

export const glossary = [
  ...taughtIn(['ethernet-collision'], {
    'CSMA/CD':
      'Carrier sense multiple access with collision detection. A station waits until the cable is idle, transmits while listening, and on a collision stops and retries after a random delay.',
    'Carrier sense':
      'Listening to the cable before transmitting, and deferring while another station’s signal is present.',
    Collision:
      'Two transmissions overlapping on a shared medium, so that neither frame can be received.',
    'Exponential backoff': {
      aliases: ['binary exponential backoff', 'backoff'],
      definition:
        'Waiting a random time before a retry, and doubling the range of that time after each failure, so that competing senders spread out.',
    },
    'Slot time':
      'The unit of Ethernet backoff and the duration of the shortest frame: 51.2 µs at 10 Mbit/s. It must exceed the round-trip delay, so that a sender is still transmitting when a collision reaches it.',
    'Jam signal': {
      aliases: ['jam'],
      definition:
        'A short burst that a station sends after detecting a collision, so that every other sender detects it too.',
    },
    'Propagation delay':
      'The time a signal takes to travel along the medium: about 4.3 µs per kilometre of Ethernet coaxial cable.',
    Frame: {
      definition: 'The unit of transmission on a link: addresses, a payload and a checksum.',
      local: true,
    },
  }),
  ...taughtIn(['ethernet-under-load'], {
    'Offered load':
      'The traffic that stations try to send, usually as a fraction of the network’s capacity. It can exceed 100%.',
    Throughput:
      'The amount of useful work completed per unit of time, such as bits or requests per second.',
    Goodput:
      'The rate at which payload is carried, excluding headers, collisions and retransmissions.',
    Utilization: {
      aliases: ['utilisation'],
      definition: 'The fraction of time during which a resource is busy.',
    },
    'Capture effect': {
      aliases: ['channel capture'],
      definition:
        'Short-term unfairness on Ethernet: the winner of a collision resets its backoff while the losers’ delays grow, so it tends to keep winning.',
    },
    ALOHA: {
      aliases: ['slotted ALOHA'],
      definition:
        'The predecessor of Ethernet: stations transmit without listening first and retry after a collision. Its throughput peaks at 18% of capacity, or 37% with time slots.',
    },
  }),
]
