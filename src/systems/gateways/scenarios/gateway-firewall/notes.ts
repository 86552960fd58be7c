import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'The protocols of a local network assume that its machines are friendly, that broadcasts are cheap, and that a reply comes within milliseconds. None of this is true once the network is joined to others, but a protocol made for long distances would slow down every local call. Outsiders can call services that were meant for local use, and one faulty machine can fill a line that everyone shares. All traffic between the sites passes through their gateways, so that is the place to decide what may pass.',
  prerequisites:
    'A client calls a service by sending a request and waiting for the reply. It finds the server with a broadcast, which every machine on its network receives. A gateway is attached to two networks, and queues what it cannot send on at once.',
  readFirst: ['store-and-forward'],
  assumptions:
    'The line is the only way between the sites, and G2 applies its rules correctly. The intruder makes ordinary calls, and forges nothing. Each site has a 10 Mb/s Ethernet, while the line carries 56 kb/s with a delay of 10 ms. Messages may be lost, duplicated or late. If a gateway crashes during a call, the call fails, and the client cannot tell whether it was executed.',
  history:
    'Gateways that filter traffic appeared in the late 1980s, and Jeffrey Mogul described an early one in 1989. Mullender’s survey of 1988 had predicted that local networks would stay largely private, behind gateways. He gave these gateways three jobs: to keep local accidents from spreading, to keep intruders out, and to convert between local and long-distance protocols. This lesson shows the first two, and the lesson on protocol conversion shows the third.',
  questions: [
    {
      question: 'The outbound filter blocks X’s LOCATE. Does that not keep X out already?',
      answer:
        'No. X’s broadcast never needs to cross the line, because the proxy on G1 answers it. X then sends an ordinary request, which G1 passes on. With only the outbound filter, the private service still executes X’s call. The two filters solve different problems.',
      step: 'problem',
      suggestion: { label: 'Turn on only the outbound filter', set: { outward: 'on' } },
      facts: [metricIs('wanBroadcasts', '=', 0), metricIs('intrusionsDelivered', '=', 1)],
    },
    {
      question: 'Would a longer queue at G1 help?',
      answer:
        'Not in this storm, which overflows the queue. Fewer broadcasts would be dropped, so more would stand ahead of A’s call, and each costs it another 10 ms. A queue can absorb a short burst, but it cannot make the line any faster.',
    },
    {
      question: 'Everything passes through the gateways. What if one crashes?',
      answer:
        'Then no call can cross between the sites until it restarts. That is the price of having a single place at which all traffic is checked. Work within a site needs no gateway, so A’s call to the local server N still succeeds.',
      step: 'proxy',
      suggestion: { label: 'Crash G1', action: 'crash', target: 'G1' },
      facts: [
        { never: { kind: 'siteCallExecuted', entity: 'A.client/call2' } },
        { occurs: { kind: 'siteCallEnded', entity: 'A.local/*', where: { outcome: 'ok' } } },
      ],
    },
  ],
  readings: [
    cite('mogul1989', 'It describes an early gateway that filters packets.'),
    cite('vanRenesse1987', 'It shows how Amoeba made a distant service look local.'),
    cite('petersonSecurity', 'It ends with firewalls, and what they cannot stop.'),
  ],
}
