import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'A video server must deliver each block of a film before the previous one has been played. An ordinary file server aims for a good average, and accepts all the work that it is offered. For a film, one slow read is a visible fault, however fast the others were. The server must decide both which read goes next, and how many viewers it can take.',
  prerequisites:
    'To read a block, a disk moves its arm to the right track, which is a seek. It then waits for the block to come round, and transfers it. The first two steps take the same time for a small block as for a large one.',
  readFirst: ['late-is-lost'],
  assumptions:
    'Each film has a constant bit rate, and its blocks are scattered over one disk. The guarantee depends on the server knowing the worst-case time of a read, and on no read exceeding it. It reserves no time for lost packets or disk errors.',
  history:
    'Liu and Layland analysed scheduling by earliest deadline in 1973, for periodic tasks on one processor. In 1988, Mullender’s survey listed fast real-time file systems among the things that multimedia still needed.',
  questions: [
    {
      question: 'Why not use the elevator algorithm, which wastes less time on seeks?',
      answer:
        'The elevator serves requests in the order of their places on the disk, which raises the throughput. But it ignores deadlines, so a viewer’s read can still wait behind many bulk reads. Here both viewers still get blocks late.',
      step: 'problem',
      suggestion: { label: 'Use the elevator algorithm', set: { scheduler: 'elevator' } },
      facts: [metricIs('streamsGlitched', '=', 2)],
    },
    {
      question: 'How could the same disk serve more viewers?',
      answer:
        'It could read larger blocks. A block of twice the size lasts twice as long, but still needs only one seek, so less of each period is spent on moving the arm. The price is more buffer memory, and a longer wait before a film starts.',
    },
    {
      question: 'What happens to a viewer who does not fit?',
      answer:
        'It is refused before its film starts, and the others are not disturbed. If six viewers ask for the slower films, five are admitted, and none of their films freezes.',
      step: 'admission',
      suggestion: { label: 'Let six viewers ask', set: { streams: 6 } },
      facts: [metricIs('streamsAdmitted', '=', 5), metricIs('streamsGlitched', '=', 0)],
    },
  ],
  readings: [
    cite('liu1973', 'It proves when a processor can meet every deadline.'),
    cite('coulourisMultimedia', 'It covers admission control, and a video file server.'),
    cite('linuxDeadline', 'It describes a present-day admission test.'),
  ],
}
