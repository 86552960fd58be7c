import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'A protocol for a local network can be very simple, because replies come back almost at once. Between distant sites, the same protocol spends nearly all its time waiting. We could make every machine speak a more elaborate protocol, but local calls would then pay for it. Alternatively, a gateway at each site can translate.',
  prerequisites:
    'A receiver confirms a packet with an acknowledgement (ACK). The round trip is the time for a signal to get there and back. A server that executes requests at most once must recognise those that are resent.',
  readFirst: ['lost-reply', 'how-much-of-the-wire'],
  assumptions:
    'The line has a fixed delay, carries no other traffic, and loses no packet in the lesson’s runs. The window has a fixed size, whereas a real protocol adapts it to congestion. A gateway keeps its connections and buffers only in memory. A and S know nothing of the conversion.',
  history:
    'Van Renesse and his colleagues described gateways that carry Amoeba’s calls over wide-area networks in 1987. Mullender’s survey of 1988 argues that a local protocol must be very simple to be fast, because processing time would otherwise dominate. It therefore predicts gateways that convert between local and wide-area protocols.',
  questions: [
    {
      question: 'Is it the conversion that saves the time, or the window?',
      answer:
        'It is the window. With a window of one, the converting gateways need about as long as the bridges, which take {metric:transferMs@bridge}. Conversion is what lets the line use a window without any change to A and S.',
      step: 'local',
      suggestion: { label: 'Use a window of one', set: { windowPackets: 1 } },
      facts: [metricIs('transferMs', '>', 340), metricIs('transferMs', '<', 375)],
    },
    {
      question: 'Does the local protocol at least work through bridges on any line?',
      answer:
        'Not well, because its timeout was also chosen for short distances. With three times the delay, the round trip exceeds that timeout of 100 ms, and packets are resent although none was lost.',
      step: 'problem',
      suggestion: { label: 'Triple the line’s delay', set: { wanDelayMs: 75 } },
      facts: [metricIs('retransmissions', '>', 0), { never: { kind: 'lost' } }],
    },
    {
      question: 'What does an ACK from G2 tell S?',
      answer:
        'It says only that G2 has the packet. Through bridges, the ACK comes from A itself. With converting gateways, S may have every packet acknowledged while A has received none, and a crash of a gateway can still lose them all.',
    },
  ],
  readings: [
    cite('vanRenesse1987', 'It describes Amoeba’s wide-area gateways.'),
    cite('petersonPerformance', 'It explains how much data must be in flight to fill a line.'),
    cite('rfc3135', 'It surveys split connections, and what they cost in reliability.'),
  ],
}
