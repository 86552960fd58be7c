import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'A workstation without a disk reads and writes every page of its files over the network, so the time for one page matters to every program. The kernel’s messages are made for short requests and replies. The page has to travel some other way, without giving the server free access to the client’s memory.',
  prerequisites:
    'A client calls Send and is blocked until the server, which has called Receive, calls Reply. The reply also serves as the acknowledgement of the request. A page is a block of a file, and a round trip is one packet in each direction.',
  readFirst: ['message-exchange'],
  assumptions:
    'The page is already in the server’s memory, and neither the server nor the network has other work. A disk access would add the same time to both designs, and make their difference look smaller. The server program may be faulty, but both kernels are correct.',
  history:
    'Most of Stanford’s SUN workstations had no disk, and Cheriton and Zwaenepoel wanted to show that general-purpose messages were fast enough for their files. V took its messages and MoveTo from an earlier system, Thoth. Their paper of 1983 describes the one major change that they made: segments that can travel with a request or a reply.',
  questions: [
    {
      question: 'What if the reply that carries the page is lost?',
      answer:
        'W’s kernel times out and sends the request again, and F’s kernel recognizes it as a duplicate and resends the stored reply with the page. The design makes the common case cheap, and pays for a rare loss with a timeout.',
      step: 'rides',
      suggestion: {
        label: 'Lose the first reply',
        action: 'lose',
        target: 'W.client/send1/REPLY.1',
        at: { ms: 0 },
      },
      facts: [metricIs('retransmissions', '=', 1)],
    },
    {
      question: 'Does piggybacking still help with 4 KB pages?',
      answer:
        'No. It saves a packet, but no time. A packet here has room for 1,024 bytes of data, so most of such a page needs a separate transfer after all. Piggybacking suits data that fits into one packet. Larger amounts need a protocol that sends several packets for one request.',
      step: 'rides',
      suggestion: { label: 'Use 4 KB pages', set: { pageBytes: 4096 } },
      facts: [metricIs('framesPerPage', '>', 4)],
    },
    {
      question: 'Why not use a special protocol for files?',
      answer:
        'A special protocol could not read a page in fewer packets than one request and one answer, and piggybacking already achieves that. The general mechanism also serves every other client and server, for example to pass a name to a name server, and it works in the same way within one machine.',
    },
  ],
  readings: [
    cite('cheriton1983', 'Section 6 measures these reads and writes.'),
    cite('ostepNfs', 'It follows a read through another protocol that transfers blocks.'),
    cite('rfc8166', 'A client still grants the server access to segments of its memory.'),
  ],
}
