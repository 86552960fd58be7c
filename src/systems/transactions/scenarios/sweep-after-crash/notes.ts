import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'On one machine, the kernel knows what a process holds, and frees it when the process dies. In a distributed system, windows, locks and open files are kept by servers on other machines, which do not see the client die. Each server could watch its clients itself, but then each needs its own recovery code, and they may disagree about what happened.',
  prerequisites:
    'In two-phase commit, a coordinator collects votes and then announces the outcome. State is volatile if it is only in memory, and recoverable if a log lets it survive a crash.',
  readFirst: ['two-phase-commit', 'coordinator-in-doubt'],
  assumptions:
    'Every request carries its transaction’s id, and every server frees what bears that id when its manager says so. A manager probes its parent every two seconds, and takes four unanswered tries as a failure. That can be a mistake, so the program must be ready for its transaction to abort.',
  history:
    'Haskin and his colleagues built QuickSilver at IBM’s Almaden Research Center, and described it in 1988. Its services ran as separate processes, so parts of the system could fail on their own. They found timeouts hard to choose, and noted that connections fail independently, which gives no atomicity across servers. They chose transactions as the single recovery mechanism, and added lighter commit protocols so that simple servers could afford it.',
  questions: [
    {
      question: 'What if W is only cut off, and the program is still running?',
      answer:
        'The managers cannot tell the difference. If they have not voted yet, they abort T1 and free everything, just as after a crash. The program loses its work, but no half-finished update takes effect, because T1 can no longer collect the votes that it needs.',
      step: 'sweep',
      suggestion: { label: 'Partition W instead', set: { failure: 'partition' } },
      facts: [
        metricIs('resourcesLeaked', '=', 0),
        { never: { kind: 'decided', where: { decision: 'commit' } } },
      ],
    },
    {
      question: 'Why not probe less often, and save messages?',
      answer:
        'The resources of a dead program then stay held for longer, and so do the clients that wait for its lock. With a probe every ten seconds, the clean-up ends between ten and eleven seconds after the crash, instead of {metric:cleanupMs@crash}. Frequent probes cost messages, and make it more likely that a short partition aborts a healthy program.',
      step: 'sweep',
      suggestion: { label: 'Probe every ten seconds', set: { detectionSeconds: 10 } },
      facts: [metricIs('cleanupMs', '>', 10000), metricIs('cleanupMs', '<', 11000)],
    },
  ],
  readings: [
    cite('haskin1988', 'Sections 3 and 4 describe this design.'),
    cite('hunt2010', 'Its ephemeral nodes vanish with their client’s session.'),
  ],
}
