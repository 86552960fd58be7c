import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'A network is sold by its bit rate, but a user cares how long a file takes to arrive. Before a packet reaches the wire, software must prepare it and the network interface must copy it. To speed up a transfer, a designer has to find which of these stages is the **bottleneck**.',
  prerequisites:
    'A file is sent as a series of packets, and the receiver confirms them with acknowledgements (ACKs). Rates are given in megabits per second (Mb/s), and sizes in kilobytes (KB). One byte has eight bits.',
  readFirst: ['where-the-millisecond-goes'],
  assumptions:
    'The network is short, so a signal’s travel time is negligible, and the lesson’s runs lose no packets. The file is in memory, so no disk limits the rate. The receiver always keeps up. The lean protocol takes the same time for a packet of any size, whereas the interface and the wire take longer for a larger one.',
  history:
    'Mullender’s survey of 1988 works through this example for a network of 100 Mb/s, such as FDDI, to show why protocols had to be simple. He reports that the fastest protocols of the time moved about 5 Mb/s between user processes on a standard Ethernet, and that the fastest implementations of TCP/IP reached no more than 3 Mb/s. In 1989, Clark, Jacobson, Romkey and Salwen showed that TCP itself was not the limit, and could be very fast if it was well implemented.',
  questions: [
    {
      question: 'Is the rest of the bandwidth wasted?',
      answer:
        'Not if other hosts have something to send. They have their own processors and interfaces, and can use the wire while this sender leaves it idle. Two such transfers get 32 Mb/s each, which is almost as much as one gets alone.',
      step: 'idle',
      suggestion: { label: 'Add a second transfer', set: { pairs: 2 } },
      facts: [metricIs('throughputMbps', '>', 31.5), metricIs('throughputMbps', '<', 32.5)],
    },
    {
      question: 'Would a perfect protocol get the whole bandwidth?',
      answer:
        'Not by itself. Even if the protocol code takes no time, each packet spends 0.8 ms in the interface and then 0.8 ms on the wire. As long as these take turns, the file gets 50 Mb/s.',
      step: 'idle',
      suggestion: { label: 'Remove the protocol time', set: { protocolMicros: 0 } },
      facts: [metricIs('throughputMbps', '>', 49.5), metricIs('throughputMbps', '<', 50.5)],
    },
    {
      question: 'Why not send the whole file as one huge packet?',
      answer:
        'Other hosts would have to wait until it had passed, the receiver would need a buffer for all of it, and one damaged bit would mean sending everything again. The stages could not work on different packets at once, either.',
    },
  ],
  readings: [
    cite('clark1989', 'It separates the cost of the protocol from that of moving the data.'),
    cite('petersonPerformance', 'It relates bandwidth, latency and throughput.'),
    cite('linuxOffloads', 'It lists the ways in which Linux avoids work for each packet.'),
  ],
}
