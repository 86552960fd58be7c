import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'Two transactions that use the same data at the same time can spoil each other’s results. Locks prevent this, but every transaction pays for them, even if it would have met no other. They can also cause deadlocks, and a crashed client leaves its locks behind. If conflicts are rare, it may be cheaper to let everyone work, and to check afterwards.',
  prerequisites:
    'A transaction is a group of reads and writes that commits or aborts as a whole. A file consists of pages, which can be read and written separately.',
  readFirst: ['half-done-work'],
  assumptions:
    'F sees every read and write, and records them by page, so two clerks conflict even if they use different parts of one page. B performs a test-and-set atomically. A clerk can repeat an aborted transaction, which requires that it has done nothing irreversible, such as printing a ticket, before its commit.',
  history:
    'Kung and Robinson introduced optimistic concurrency control for databases in 1979. Mullender and Tanenbaum described this file service for Amoeba in 1985. They wanted one service on which applications as different as databases and source code control systems could be built, so it managed versions and concurrent updates for all of them.',
  questions: [
    {
      question: 'When are locks better?',
      answer:
        'When many transactions want the same page. If four clerks book the same flight at once, only one can win each round, so four commits cost six aborts. With a lock, each would wait its turn and do its work once.',
      step: 'retry',
      suggestion: { label: 'Use four clerks', set: { clerks: 4 } },
      facts: [metricIs('commits', '=', 4), metricIs('aborts', '=', 6)],
    },
    {
      question: 'What if a clerk crashes in the middle of a transaction?',
      answer:
        'Nobody waits for it. It holds no lock, and its changes are in a private version that never becomes part of the file. The other clerk commits as usual.',
      step: 'concurrent',
      suggestion: {
        label: 'Crash C1 before it commits',
        action: 'crash',
        target: 'C1',
        at: { ms: 139 },
      },
      facts: [metricIs('commits', '=', 1), metricIs('aborts', '=', 0)],
    },
    {
      question: 'Can a transaction be aborted for ever?',
      answer:
        'Yes. A long transaction that reads many pages can lose every time to short ones that commit while it works. The system as a whole makes progress, but that transaction starves. A common remedy is to let it take locks after it has failed a few times. This model does not do that.',
    },
  ],
  readings: [
    cite('kung1981', 'It introduces validation at commit.'),
    cite('kleppmannTransactions', 'It explains lost updates and write skew with examples.'),
    cite('zhou2021', 'It describes a present-day database that validates reads.'),
  ],
}
