import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'Every distributed transaction pays for its commit protocol, although failures are rare. Messages and forced writes take time, during which the transaction keeps its locks and others wait. Each variant in this lesson asks which of these costs recovery really needs, or what an extra cost would buy.',
  prerequisites:
    'In two-phase commit, a participant that has voted YES is in doubt until it learns the decision, and asks the coordinator if none arrives. To force a log record is to wait until it is on the disk. A crash can lose an unforced record.',
  readFirst: ['two-phase-commit', 'coordinator-in-doubt'],
  assumptions:
    'The counts are for one transaction with two participants, with no lost message and no crash. A forced write takes 15 ms, and no two records share one. All machines use the same variant: a participant that expected one presumption from a coordinator that used the other could be told the wrong outcome.',
  history:
    'Skeen introduced three-phase commit in 1981. Mohan and Lindsay introduced presumed abort and presumed commit in 1983, for IBM’s distributed database R*. In the late 1980s, Camelot at Carnegie Mellon University and QuickSilver at IBM made transactions a basic service of the system, so their cost mattered to ordinary programs.',
  questions: [
    {
      question: 'Most transactions commit. Why not always presume commit?',
      answer:
        'Many transactions only read. A participant that has changed nothing can vote “read-only” and leave. If all do so under presumed abort, the two participants need four messages in all, and nobody forces a record. Under presumed commit, C would have forced COLLECTING before it learned that there was nothing to commit.',
      step: 'presumed-abort',
      suggestion: {
        label: 'Let the participants only read',
        set: { variant: 'read-only', readOnlyPercent: 100 },
      },
      facts: [metricIs('messagesSent', '=', 4), metricIs('forcedWrites', '=', 0)],
    },
    {
      question: 'Can three-phase commit still block?',
      answer:
        'Yes. If P2 crashes together with C, P1 must wait. It has logged PRECOMMIT, so it may not abort, and alone it is no majority, so it may not commit. For all it knows, P2 is only cut off, never received PRECOMMIT, and has aborted.',
      step: 'end',
      suggestion: {
        label: 'Crash P2 together with C',
        action: 'crash',
        target: 'P2',
        at: { kind: 'crash' },
      },
      facts: [
        metricIs('participantState', '=', 'in-doubt'),
        { occurs: { kind: 'limit', where: { limit: 'no-quorum' } } },
      ],
    },
  ],
  readings: [
    cite('mohan1986', 'It describes presumed abort and presumed commit, and counts their costs.'),
    cite('skeen1981', 'It adds the third phase.'),
    cite('coulourisTransactions', 'It explains what recovery does with each record of the log.'),
  ],
}
