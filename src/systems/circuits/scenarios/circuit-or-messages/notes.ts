import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'A network carries packets of a limited size, and may lose them. The operating system must build something more convenient on top. A **connection-oriented** service sets up a channel, which programs write and read like a file. A **connectionless** service delivers separate messages without any set-up. Which is cheaper depends on whether programs send long streams of data or short requests.',
  prerequisites:
    'A packet, or frame, has a header and some data. A receiver confirms packets with an acknowledgement (ACK), and the sender retransmits those that are not confirmed in time. A buffer is memory that holds a packet until the program reads it.',
  assumptions:
    'Both transports are reliable and deliver in order, so the messages here are not like UDP datagrams, which may be lost. Packets may be lost or duplicated, and a machine that reboots loses its memory. The circuit exists only in the two hosts, and the network reserves nothing for it.',
  history:
    'Birrell and Nelson described a transport protocol made for requests and replies in 1984, and Braden called for one for the Internet in 1985. Mullender’s survey of 1988 explains that virtual circuits had suited remote login, file transfer and mail. The designers of distributed systems preferred messages, partly because a packet then holds data from only one message, which makes buffer management much simpler.',
  questions: [
    {
      question: 'When is a circuit cheaper than messages?',
      answer:
        'It is cheaper when a program makes many small writes in quick succession, because the circuit packs them into full packets. A file that is written in 64 pieces of 100 bytes takes 23 frames on the circuit, including those that open and close it. As messages, every piece needs a packet of its own.',
      step: 'packets',
      suggestion: { label: 'Send a file in 64 small writes', set: { workload: 'file-transfer' } },
      facts: [metricIs('framesPerRequest', '=', 23 / 64)],
    },
    {
      question: 'Must every request pay for opening and closing a circuit?',
      answer:
        'No. A client can keep the circuit open and use it again. Three requests then take 11 frames instead of 21. The price is that the server holds buffers for the circuit between requests.',
      step: 'open',
      suggestion: { label: 'Make three requests on the circuit', set: { rounds: 3 } },
      facts: [metricIs('framesPerRequest', '=', 11 / 3)],
    },
    {
      question: 'Does the opening exchange do anything besides reserving buffers?',
      answer:
        'Yes. It lets the two ends agree that a new conversation is beginning, so they can reject packets from an old one. Without it, a receiver that has forgotten a sender cannot tell a late copy of that sender’s first packet from a new message, and may deliver it twice.',
    },
  ],
  readings: [
    cite('rfc955', 'It argues that neither TCP nor UDP suits requests and replies.'),
    cite('petersonTcp', 'It explains the set-up and the flow control of a real byte stream.'),
    cite('petersonRpc', 'It shows how gRPC carries calls over such a stream.'),
  ],
}
