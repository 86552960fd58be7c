import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'A client often has the same question for several servers: which of them has a file, or how busy each one is. Asking them one by one repeats the same request, and the client must know them all. A process group gives the servers one name, and multicast delivers one message to all of them.',
  prerequisites:
    'In the V kernel, a client calls Send and is blocked until the server replies. A round trip is the time from the request to its reply. A frame is one transmission on the Ethernet, and a network interface decides by the frame’s address whether to pass it to the CPU.',
  readFirst: ['message-exchange'],
  assumptions:
    'All machines share one Ethernet, on which one frame can reach them all. That is what makes the multicast as cheap as a unicast; across routers, the network would have to copy it. In the lesson’s runs no frame is lost, no machine crashes, and the members answer at once.',
  history:
    'Cheriton and Zwaenepoel’s paper of 1985 added process groups to V, which gave ordinary programs a way to use an Ethernet’s multicast. Later that year, Deering and Cheriton proposed such groups for the whole Internet, in RFC 966. They argued from V, where the alternative to multicast was to build servers’ addresses into programs. Their proposal became IP multicast.',
  questions: [
    {
      question: 'Why does A not send four unicasts without waiting?',
      answer:
        'A Send in V blocks its caller, so A would need one process for each member. It would also have to know every member’s address, and to build and transmit the same request four times. With multicast, A needs only the name of the group, which stays the same when members join or leave.',
    },
    {
      question: 'What does multicast save in a larger group?',
      answer:
        'It saves n − 1 requests for n members, but none of the replies. Eight members take nine frames instead of sixteen. So if every member answers, multicast saves just under half of the frames at best. It saves far more if only one member has to answer, as when a client looks for the server of a file.',
      step: 'one-frame',
      suggestion: { label: 'Query eight members', set: { members: 8 } },
      facts: [metricIs('framesPerQuery', '=', 9)],
    },
    {
      question: 'What if one member misses the QUERY?',
      answer:
        'The other three reply, and A waits for the fourth reply until its timeout. A can tell that one is missing only because it knows how many members there are. Multicast makes the request cheaper, but not more reliable.',
      step: 'one-frame',
      suggestion: {
        label: 'Drop the QUERY at M1',
        action: 'lose',
        target: 'A.client/send2/SEND.1@M1',
        at: { kind: 'sendOpen', entity: 'A.client/send2' },
      },
      facts: [{ occurs: { kind: 'gotReply', where: { replier: -1 } } }],
    },
  ],
  readings: [
    cite('cheriton1985', 'It introduces the Send to a group.'),
    cite('rfc966', 'It argues from V’s experience that the Internet needs multicast.'),
    cite('petersonMulticast', 'It explains how routers carry a multicast beyond one network.'),
  ],
}
