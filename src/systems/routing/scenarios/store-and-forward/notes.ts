import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'One cable cannot connect all the world’s machines, so a packet must cross many networks, and the gateways between them. No gateway knows the whole structure, and lines and gateways fail. The designer must decide how a gateway learns where to send a packet, and whether it should remember anything about the conversations that pass through it.',
  prerequisites:
    'A packet has a header, with addresses and a checksum, followed by data. Its transmission time is its size divided by the line’s speed. A gateway is what we now call a router.',
  readFirst: ['circuit-or-messages'],
  assumptions:
    'The lines between gateways are equally fast and carry almost no other traffic, so the delays contain hardly any time in queues. Distance is counted in hops. Gateways trust their neighbours’ offers, send their own every second, and take 2.5 s of silence for a failure. Nothing resends a lost packet.',
  history:
    'Cerf and Kahn proposed in 1974 to join different packet networks by gateways. Xerox’s Pup, described in 1980, was an early internetwork of datagrams. Distance-vector routing goes back to the early ARPANET, and RFC 1058 wrote down a common form in 1988, as the Routing Information Protocol (RIP).',
  questions: [
    {
      question: 'Why does a datagram need a hop count?',
      answer:
        'Wrong routes, or routes that are still changing, can form a loop. A gateway remembers no packets, so it cannot notice that one has come back. The count in the packet ends the loop: a gateway discards a packet that has made too many hops.',
      step: 'datagram',
      suggestion: { label: 'Create a routing loop', set: { routes: 'loop' } },
      facts: [{ occurs: { kind: 'pupDiscarded', where: { reason: 'hop limit' } } }],
    },
    {
      question: 'Why would anyone choose virtual circuits?',
      answer:
        'All packets take the same path, so they arrive in order, and a label is shorter and quicker to look up than an address. The set-up is also a chance to reserve bandwidth, or to refuse the call. For a short exchange, however, the set-up’s round trip costs more than it saves.',
    },
    {
      question: 'Would a longer path take proportionally longer?',
      answer:
        'Very nearly, for a single packet. Over four slow lines the message takes {metric:deliveryMs@whole}, and over eight it takes about twice as long, because every line adds one transmission time.',
      step: 'forward',
      suggestion: { label: 'Use eight slow lines', set: { hops: 8 } },
      facts: [metricIs('deliveryMs', '>', 640), metricIs('deliveryMs', '<', 680)],
    },
  ],
  readings: [
    cite('boggs1980', 'It describes an early internetwork of datagram gateways.'),
    cite('petersonSwitching', 'It compares datagrams with virtual circuits.'),
    cite('rfc1058', 'It explains distance-vector routing, and how it recovers from a failure.'),
  ],
}
