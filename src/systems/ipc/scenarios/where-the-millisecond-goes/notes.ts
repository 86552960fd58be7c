import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'A distributed system turns many local operations into remote calls, most of them small. The caller waits for each one, so what matters is the **latency**, the time from the call to its return. To shorten it, a designer must first know where it is spent. Timing a call that does no work separates the cost of communication from the cost of the service.',
  prerequisites:
    'In a remote procedure call (RPC), a client sends a request and is blocked until the server’s reply arrives. A context switch is the work of stopping one process and starting another. A millisecond (ms) is 1,000 microseconds (µs).',
  readFirst: ['message-exchange'],
  assumptions:
    'The three costs are inputs, and the simulation shows how they combine. They simply add up because there is one client, each message is a single small packet, and nothing else uses the processors or the network. The cable is only 200 m long, so the signal’s travel time is negligible.',
  history:
    'Alfred Spector showed in 1980 that a very simple remote operation could take only 150 µs on an Ethernet. This lesson’s figures come from Mullender’s survey of 1988. He used them to argue that a local network needs very simple protocols and buffer management, because the processors of the time could execute so few instructions while a packet was in transit. He reports that the fastest systems then passed more than 1,000 small messages a second between user processes.',
  questions: [
    {
      question: 'Why not use a general-purpose protocol for these calls?',
      answer:
        'Such a protocol also handles routing, fragmentation and byte streams, which a small call on one cable does not need. Suppose that it takes 2 ms per message. The call then takes 4.9 ms, of which 4 ms are spent in the protocol.',
      step: 'scheduling',
      suggestion: { label: 'Use a general-purpose protocol', set: { protocolMicros: 2000 } },
      facts: [
        metricIs('nullRpcMs', '>', 4.89),
        metricIs('nullRpcMs', '<', 4.91),
        metricIs('protocolMs', '>', 3.99),
        metricIs('protocolMs', '<', 4.01),
      ],
    },
    {
      question: 'What if the processors were five times as fast?',
      answer:
        'Protocol and scheduling would each take 50 µs per message, and the call would take 0.6 ms. That is only a little more than twice as fast, because the hardware’s time has not changed.',
      step: 'scheduling',
      suggestion: {
        label: 'Make the software five times as fast',
        set: { protocolMicros: 50, schedulingMicros: 50 },
      },
      facts: [metricIs('nullRpcMs', '>', 0.59), metricIs('nullRpcMs', '<', 0.61)],
    },
    {
      question: 'Do the same proportions hold for a call to another continent?',
      answer:
        'No. A signal in an optical fibre needs about 5 µs for each kilometre, so a round trip to a server 6,000 km away takes at least 60 ms. At that distance the three costs hardly matter, and the way to save time is to make fewer calls one after another.',
    },
  ],
  readings: [
    cite('schroeder1989', 'It accounts for all the time of a real call.'),
    cite('coulourisInvocation', 'It explains what the operating system adds to a call’s delay.'),
    cite('kalia2019', 'It shows how eRPC makes a call in microseconds.'),
  ],
}
