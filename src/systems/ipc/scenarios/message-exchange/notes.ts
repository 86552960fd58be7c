import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'Processes on different machines cannot share variables, so they must ask each other for things by sending messages. If a program used one mechanism for a local server and another for a remote one, no server could be moved without changing its clients. The kernel therefore offers one set of calls for both cases, and it must make them cheap, because every service depends on them.',
  prerequisites:
    'A process is a running program with its own memory. It asks the **kernel**, the core of the operating system, for help through system calls. A blocked process uses no processor time until the kernel wakes it. A frame is one packet on the Ethernet.',
  assumptions:
    'Frames may be lost, and a machine may crash. Every message has 32 bytes, so it fits in one frame. The client already knows the server’s process identifier. The server does no work of its own, so all the time shown is the cost of communication.',
  history:
    'Cheriton and Zwaenepoel described Stanford’s V kernel in 1983. V took its messages from Thoth, which Cheriton and his colleagues described in 1979. Most of Stanford’s workstations had no disk, so every file access had to cross the network, and V’s designers wanted to show that general-purpose messages were fast enough for this. They put the network protocol inside the kernel. When they relayed messages through a separate network server process, an exchange took four times as long.',
  questions: [
    {
      question: 'Would a faster Ethernet make the exchange much faster?',
      answer:
        'No. This Ethernet carries about 3 Mb/s. At 10 Mb/s, an exchange takes 2.31 ms instead of {metric:exchangeMs@remote}. Only the frames’ time on the cable shrinks, and most of the time is spent in the two kernels.',
      step: 'blocked',
      suggestion: { label: 'Use a 10 Mb/s Ethernet', set: { network: 'eth10' } },
      facts: [metricIs('exchangeMs', '>', 2.305), metricIs('exchangeMs', '<', 2.315)],
    },
    {
      question: 'What if two clients send to the server at once?',
      answer:
        'The server receives one request at a time. The other request waits in the server’s kernel until the server calls Receive again, and its client stays blocked for longer. With two clients, an exchange takes about 3.9 ms on average.',
      step: 'blocked',
      suggestion: { label: 'Add a second client', set: { clients: 2 } },
      facts: [metricIs('exchangeMs', '>', 3.85), metricIs('exchangeMs', '<', 3.95)],
    },
    {
      question: 'Why is Reply a separate call, and not just another Send?',
      answer:
        'Send blocks until it is answered, so a server that used it would have to wait for its client. Reply need not wait for the client, which is known to be blocked and ready for the answer. A slow client therefore cannot hold the server up.',
    },
  ],
  readings: [
    cite('cheriton1983', 'Sections 2 and 3 describe these calls and their protocol.'),
    cite('coulourisRequestReply', 'It builds the same exchange from datagrams.'),
    cite('sel4', 'It introduces a present-day kernel whose services are called in this way.'),
  ],
}
