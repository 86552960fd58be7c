import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'On a shared network, any machine can read a packet, and can send one with another machine’s address. A server that makes payments therefore needs a **secure channel**. It must know who sent a call (authentication), that the call was not altered (integrity), and that it is not a recording (freshness). The contents should also stay secret (confidentiality).',
  prerequisites:
    'In symmetric encryption, the same secret key encrypts a message and decrypts it. The encrypted form is called ciphertext. A checksum is a short value computed from a message, and a client gives each new call a higher sequence number.',
  readFirst: ['lost-reply'],
  assumptions:
    'Eve can hear, record, alter and send packets, but she has no key and cannot break the cipher. A, S and K are honest, and the keys that they share with K were installed safely beforehand. Nonces cannot be predicted. The protocol needs no synchronized clocks.',
  history:
    'Needham and Schroeder showed in 1978 how a trusted server and a challenge let two machines authenticate each other. Birrell designed this kind of protocol for the RPC package at Xerox PARC, and published it in 1985. Users had moved from one time-sharing machine to personal computers and shared servers, and the networks between them were open to eavesdropping and interference.',
  questions: [
    {
      question: 'How does A know that the result really comes from S?',
      answer:
        'The RESULT is encrypted with the conversation key too, and carries the number of the call. Apart from A and K, only a machine that can open the ticket has that key. If Eve answers in S’s name, her packet fails the checksum, and A keeps waiting for the real one.',
      step: 'encrypted',
      suggestion: { label: 'Let Eve answer in S’s name', set: { attack: 'impersonate' } },
      facts: [
        { occurs: { kind: 'secureRejected', entity: 'A.*', where: { reason: 'bad checksum' } } },
        metricIs('forgeriesAccepted', '=', 0),
        metricIs('rpcFailures', '=', 0),
      ],
    },
    {
      question: 'Does everything stop if the key service crashes?',
      answer:
        'Conversations that already have a key continue, because neither A nor S needs K for them. No new conversation can begin. A break-in at K would be far worse than a crash, since K knows every key and could impersonate anyone.',
      step: 'key',
      suggestion: { label: 'Crash K after it has replied', action: 'crash', target: 'K' },
      facts: [{ occurs: { kind: 'crash', entity: 'K' } }, metricIs('rpcFailures', '=', 0)],
    },
    {
      question: 'Why not put a timestamp in each call, instead of using a nonce?',
      answer:
        'Kerberos does that when a client presents a ticket, and saves a round trip. But the clocks must then roughly agree, and the server must remember the messages that it has accepted until their timestamps are too old. A nonce needs no clock.',
    },
  ],
  readings: [
    cite('needham1978', 'It introduces the key server and the challenge.'),
    cite(
      'petersonAuthentication',
      'It compares challenges with timestamps as a defence against replays.',
    ),
    cite('rfc4120', 'Its introduction outlines the protocol’s most widely used descendant.'),
  ],
}
