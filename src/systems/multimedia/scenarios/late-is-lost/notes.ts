import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'A file transfer must deliver every byte, and may take as long as it needs. A video call is the opposite: a missing frame is hardly noticed, but each frame is useful only at its moment. Networks and operating systems that were built for files and fair sharing can therefore serve live media badly, even when they are fast enough on average.',
  prerequisites:
    'A reliable protocol numbers its packets, and resends one that is not acknowledged in time. A time-sharing scheduler lets a program keep the processor until it blocks or its time slice ends.',
  readFirst: ['lost-reply'],
  assumptions:
    'The clocks of the camera and the viewer agree, and the playout delay is fixed. Real players adapt it to the jitter that they measure. The lesson’s runs delay or lose chosen packets, and no others. What reliable delivery achieves depends on how its timeout compares with the playout delay.',
  history:
    'Saltzer, Reed and Clark used packet voice as an example in their paper on the end-to-end argument (1981, revised in 1984). A network that insists on perfect delivery adds delays that disturb a conversation more than a damaged packet would. In 1988, Mullender judged live video and voice to be feasible, but still in need of much research on protocols and operating systems.',
  questions: [
    {
      question: 'Why can a stored film be streamed over a reliable protocol?',
      answer:
        'Nobody is waiting to reply, so the player can afford a long playout delay. With 300 ms, the resent packet arrives before its frame is due, and every frame plays.',
      step: 'ask-reliable',
      suggestion: { label: 'Wait 300 ms before playing', set: { playoutMs: 300 } },
      facts: [metricIs('framesSpoiled', '=', 0), metricIs('retransmissions', '=', 1)],
    },
    {
      question: 'Can a loss be repaired without a retransmission?',
      answer:
        'Yes, by **forward error correction**. The sender adds redundant packets, such as the xor of each group of packets, from which the receiver can rebuild one that is missing. That costs bandwidth all the time, but no round trip. The model does not include it.',
    },
    {
      question: 'Would a second processor do instead of priorities?',
      answer:
        'Here it does, because the compiler and the decoder then have one each, and every frame plays. But it guarantees nothing: a second compiler could occupy that processor too.',
      step: 'batch',
      suggestion: { label: 'Add a second processor', set: { processors: 2 } },
      facts: [metricIs('framesSpoiled', '=', 0)],
    },
  ],
  readings: [
    cite('saltzer1984', 'Its example of speech shows when reliability does harm.'),
    cite('petersonQuality', 'It explains the playout buffer, and how to adapt its delay.'),
    cite('rfc3550', 'It defines the timestamps and the measure of jitter that video calls use.'),
  ],
}
