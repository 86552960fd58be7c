import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'On one Ethernet, a broadcast reaches every machine by itself. In a network of gateways and point-to-point lines, the gateways have to copy it from line to line. Such networks contain loops, so that they can survive a broken line. A broadcast should reach each gateway once, without circling those loops.',
  prerequisites:
    'A gateway, or router, forwards packets between lines. Its routing table gives the next hop for each destination: the neighbour to which it sends packets for that destination. A spanning tree is a set of lines that connects all gateways and contains no loop.',
  readFirst: ['multicast-or-unicast'],
  assumptions:
    'Each gateway is sure to accept the packet exactly once if the routing tables are correct and do not change during the broadcast, and no line loses or duplicates a copy. The lesson waits until the tables have settled before G1 sends. All lines are equally fast, and carry packets in both directions.',
  history:
    'Dalal and Metcalfe published the method in 1978. Several ways to broadcast through a packet-switched network were known, among them separate packets and a spanning tree. They did not claim that theirs was optimal. Its merit was that existing networks could add it easily, because it reused their routing tables.',
  questions: [
    {
      question: 'Why not flood, and let each gateway ignore packets that it has seen?',
      answer:
        'That works, and link-state routing protocols distribute their updates in this way. It also needs no routing table. But each packet must carry a unique number, and every gateway must remember the numbers that it has seen from every source. Reverse path forwarding uses only state that the gateways already have.',
    },
    {
      question: 'Why not send a separate packet to each gateway?',
      answer:
        'The source would need a list of all the gateways, and the same data would cross the lines near it again and again. In this small network, that makes about as many copies as the basic algorithm, but they queue behind one another. The broadcast then takes about 84 ms instead of {metric:broadcastMs@basic}.',
      step: 'discard',
      suggestion: { label: 'Send one packet per gateway', set: { algorithm: 'separate' } },
      facts: [metricIs('broadcastMs', '>', 83), metricIs('broadcastMs', '<', 85)],
    },
    {
      question: 'What if a route is not the same in both directions?',
      answer:
        'The next hops still form a tree, so every gateway still accepts the packet exactly once. But the tree consists of the best routes to the source, which are no longer the best routes from it. A gateway may discard an early copy and wait for a later one.',
      step: 'discard',
      suggestion: { label: 'Make a route asymmetric', set: { costs: 'asymmetric' } },
      facts: [metricIs('deliveryErrors', '=', 0)],
    },
  ],
  readings: [
    cite('dalal1978', 'It compares this method with five others.'),
    cite('petersonMulticast', 'It adds pruning, which turns the broadcast into a multicast.'),
    cite('rfc3704', 'It uses the same check against forged source addresses.'),
  ],
}
