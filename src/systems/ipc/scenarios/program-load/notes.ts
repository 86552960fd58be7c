import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'A diskless workstation loads each program from a file server while its user waits. The program fills many packets, and any of them may be lost. The sender must find out which have arrived, without spending most of its time waiting to hear it.',
  prerequisites:
    'A client can grant a server a segment of its memory, which the server fills with the call MoveTo. An acknowledgement is a short packet that tells the sender what has arrived. The processor must copy each packet to or from the network interface.',
  readFirst: ['page-read'],
  assumptions:
    'The program is in the server’s memory, and the client has set aside room for all of it. The two machines share one otherwise idle Ethernet, which may lose packets but does not reorder them. A blast depends on there being no router between them, whose queue it could overflow.',
  history:
    'Cheriton and Zwaenepoel had to show in 1983 that workstations without disks could start programs quickly. They measured the loading of 64 KB: it took 518 ms in separate transfers of 1 KB, and 345 ms in transfers of 16 KB. That was close to the fastest rate at which their workstation could write packets to its interface.',
  questions: [
    {
      question: 'Why not send the program as one large packet?',
      answer:
        'A network limits the size of a packet. Every interface needs buffers of that size, one packet keeps all other senders off the cable, and a single damaged bit loses the whole packet. Smaller packets also let the receiver start on the first while the rest are still being sent.',
    },
    {
      question: 'Why not always use a sliding window?',
      answer:
        'General-purpose protocols do, because they cannot assume a fast receiver. With a window of four packets, this load is only about 1 ms slower than a blast. But W sends eight ACKs instead of one, and both machines spend processor time on them.',
      step: 'stages',
      suggestion: { label: 'Use a window of four packets', set: { protocol: 'window' } },
      facts: [
        metricIs('acksSent', '=', 8),
        metricIs('loadMs', '>', 22.2),
        metricIs('loadMs', '<', 23.1),
      ],
    },
    {
      question: 'Could a slow receiver use more buffers instead?',
      answer:
        'For a short transfer it could: with eight buffers, no packet of this blast is dropped. But as long as F sends faster than W copies, the backlog keeps growing, so a long enough blast fills any number of buffers.',
      step: 'placed-window',
      suggestion: { label: 'Give W eight buffers', set: { nicBuffers: 8 } },
      facts: [metricIs('packetsResent', '=', 0)],
    },
  ],
  readings: [
    cite('zwaenepoel1985', 'It compares stop-and-wait, sliding windows and blasts.'),
    cite('petersonReliability', 'It develops the sliding window step by step.'),
    cite('rfc2018', 'It shows how a TCP receiver reports exactly which data has arrived.'),
  ],
}
