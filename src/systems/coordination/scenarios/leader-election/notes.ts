import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'Many algorithms give one process a special job, such as granting locks or numbering messages. When it crashes, the others must choose a successor, with no leader to organize the choice. Several may notice the crash at once, and all must still reach the same result.',
  prerequisites:
    'A heartbeat is a message that is sent regularly to show that its sender is running. A process suspects a crash when a timer runs out before the next one arrives.',
  readFirst: ['slow-or-dead'],
  assumptions:
    'Every process has a unique number. In the bully algorithm, each knows all the others, and processes may crash. It assumes that every message between running processes arrives within 4 ms. In the ring, a process needs to know only its successor, and delays do no harm, but nothing may fail. The rules for restarts are ours, and so is the HALT that a restarted bully sends in the Sandbox.',
  history:
    'Chang and Roberts published this ring algorithm in 1979, as a way to find the highest number in a circle of processes. Hector Garcia-Molina introduced the bully algorithm in 1982.',
  questions: [
    {
      question: 'What happens when the old leader comes back?',
      answer:
        'It has the highest number, so it wins and displaces P4, although P4 was working well. This behaviour gives the bully algorithm its name. A high process that keeps crashing and restarting therefore keeps changing the leader.',
      step: 'winner',
      suggestion: { label: 'Reboot P5', action: 'reboot', target: 'P5' },
      facts: [metricIs('winner', '=', 'P5')],
    },
    {
      question: 'Why should the highest number win?',
      answer:
        'Any rule would do, provided that it selects one process and that all apply it alike. Unique numbers break the symmetry between processes that run the same program. To prefer the least loaded machine, compare loads first, and use the numbers only to break ties.',
    },
    {
      question: 'With one initiator, the ring needs few messages. Why not always use it?',
      answer:
        'Its messages travel one after another, so an election takes longer as the ring grows. It also needs every member. If P3 crashes, no number can go all the way around, and no leader is elected.',
      step: 'ring',
      suggestion: { label: 'Crash P3', action: 'crash', target: 'P3' },
      facts: [metricIs('leaders', '=', 0)],
    },
  ],
  readings: [
    cite('garciaMolina1982', 'It introduces the bully algorithm, and states what it assumes.'),
    cite('chang1979', 'It gives the ring algorithm in three pages.'),
    cite('coulourisAgreement', 'It presents both in the form that this lesson uses.'),
  ],
}
