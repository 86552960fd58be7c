import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'A reliable protocol could acknowledge every message, which would make four packets for each call. Most calls are small, so the number of packets largely decides their cost. The reply can serve as the acknowledgement of the request, but nothing so obvious acknowledges the reply. Textbooks call the two basic designs **request-reply** (RR) and **request-reply-acknowledge** (RRA).',
  prerequisites:
    'A client that gets no reply in time asks again. The server recognizes a repeated request by its sequence number, so that it does not execute it twice. The three systems use different names for the same two packets: SEND, REQUEST or CALL, and REPLY or RESULT.',
  readFirst: ['lost-reply'],
  assumptions:
    'Packets may be lost or duplicated, and a server may reboot. Each client has one call outstanding at a time; implicit acknowledgements depend on this. In the lesson’s runs, each request and each reply fits in one packet, and the server answers at once.',
  history:
    'Cheriton and Zwaenepoel (1983) built V at Stanford for workstations without disks, whose file accesses all became calls across the network. Birrell and Nelson (1984) built their protocol at Xerox PARC to carry remote procedure calls, and one of their concerns was to keep the load low on servers that have many clients.',
  questions: [
    {
      question: 'What if Amoeba’s ACK is lost? Must it be acknowledged too?',
      answer:
        'No. The client already has its reply, so the loss affects only the server. It keeps the reply and waits, here until the client’s next REQUEST shows that it arrived. No call fails, and none is executed twice.',
      step: 'amoeba',
      suggestion: {
        label: 'Drop the first ACK',
        action: 'lose',
        target: 'A1.client/send1/ACK.1',
        at: { ms: 0 },
      },
      facts: [
        { occurs: { kind: 'lost' } },
        metricIs('rpcFailures', '=', 0),
        metricIs('executions', '=', 1),
      ],
    },
    {
      question: 'What does V’s design cost if clients call only rarely?',
      answer:
        'No next call comes in time, so every reply stays for the whole timeout of one second. A call still takes two packets. But a server that answered 1,000 different clients in each second, with 8 KB each, would hold about 8 MB of replies that had almost all arrived.',
      step: 'v',
      suggestion: { label: 'Pause for two seconds between calls', set: { thinkMs: 2000 } },
      facts: [metricIs('serverHoldMs', '=', 1000), metricIs('packetsPerCall', '=', 2)],
    },
    {
      question: 'Could a server avoid saving replies at all?',
      answer:
        'Yes, if the requests are idempotent, which means that repeating them does no harm. The server then simply executes a retransmitted request again. This suits reading a block of a file, where the reply is large and easy to produce a second time.',
    },
  ],
  readings: [
    cite('birrell1984', 'It lets the next call acknowledge a reply.'),
    cite('coulourisRequestReply', 'It compares exchanges of one, two and three messages.'),
    cite('rfc8881', 'Under “Exactly Once Semantics”, it bounds the memory for saved replies.'),
  ],
}
