import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'A transfer takes money from an account on one machine and adds it to an account on another. If only one machine makes its change, money appears or vanishes. Simply telling both to commit is not enough, because one may already have committed when the other finds that it cannot. So the coordinator first collects a promise from each, and only then decides.',
  prerequisites:
    'A transaction takes effect completely or not at all. On one machine, a log provides this: the machine writes down what it will do, and finishes the work after a crash. To force a record means to wait until it is on the disk.',
  readFirst: ['intentions-list'],
  assumptions:
    'A machine may crash and lose its memory, but its disk survives, and it never lies. Messages may be lost, duplicated or late. None of this can make two machines decide differently, because safety does not depend on any timeout. To finish, however, the protocol needs crashed machines to restart and messages to get through in the end.',
  history:
    'Jim Gray described two-phase commit in 1978, and Lampson and Sturgis worked it out at Xerox PARC in the same years. Presumed abort comes from IBM’s distributed database R*. QuickSilver, described in 1988, made the protocol a service of the operating system. Its paper reports that V made each transaction a process group, and multicast the request to prepare.',
  questions: [
    {
      question: 'Why must a participant keep its lock after it has voted?',
      answer:
        'It does not yet know whether the old or the new value of x is the right one. A transaction that read the new value might act on an update that is then aborted. One that read the old value might miss an update that has already committed elsewhere.',
    },
    {
      question: 'Everyone has voted YES. Can the transaction still abort?',
      answer:
        'Yes. Votes do not commit a transaction; only C’s COMMIT record does. If C crashes before that record is on its disk, it restarts with no trace of the transaction, and answers every inquiry with “aborted”. That is safe, because C cannot have sent COMMIT to anyone.',
      step: 'yes',
      suggestion: {
        label: 'Restart C after the votes',
        action: 'crash',
        target: 'C',
        restartMs: 200,
      },
      facts: [
        { occurs: { kind: 'voted', where: { vote: 'yes' }, nth: 3 } },
        metricIs('participantState', '=', 'aborted'),
      ],
    },
    {
      question: 'What if a COMMIT message is lost?',
      answer:
        'The outcome cannot change, because it is already in C’s log. The participant stays in doubt, and keeps its lock, until C resends COMMIT or answers its inquiry. C keeps the record until every participant has acknowledged, so it can always answer.',
      step: 'instant',
      suggestion: {
        label: 'Drop a COMMIT message',
        action: 'lose',
        target: 'C.coordinator*/SEND.1',
      },
      facts: [{ occurs: { kind: 'lost' } }, metricIs('participantState', '=', 'committed')],
    },
  ],
  readings: [
    cite('gray1978', 'It has the classic description of the protocol.'),
    cite('coulourisTransactions', 'It covers the timeouts, and recovery from the log.'),
    cite('postgresPrepare', 'It shows a participant’s promise as an SQL command.'),
  ],
}
