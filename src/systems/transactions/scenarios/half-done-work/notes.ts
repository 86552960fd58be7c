import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'One operation of a program often needs several disk writes, and a crash can come between any two of them. The program that restarts finds data that breaks its own rules, such as “the total of the accounts never changes”. We want the system to guarantee that a group of writes takes effect completely or not at all, so that each program need not repair its own data.',
  prerequisites:
    'Memory is volatile: a crash erases it. A disk keeps its contents, and is written in small units called sectors. Recovery is the code that a server runs after a restart, before it accepts requests.',
  assumptions:
    'The result depends on one property of the disk: a sector is written completely or not at all, even if the power fails. The whole journal fits in one sector, and the disk survives the crash. Only one transaction runs at a time, so the lesson needs no locks.',
  history:
    'Transactions come from the database systems of the 1970s, and Jim Gray summed up the idea in 1981. Mullender’s survey of 1988 explains why operating systems wanted them too. After a power failure, the files are often all that is left of a system’s state, and in general only the application can work out where it was interrupted. Projects such as Camelot and QuickSilver therefore offered transactions as a basic service, to leave it fewer states to consider.',
  questions: [
    {
      question: 'Why not update the files at once, and undo the changes after a crash?',
      answer:
        'That works too, and is called undo logging. The server must put each old value in the log before it overwrites that value, and must have all the new values on the disk before it commits. The redo journal of this lesson lets F reply after a single disk write, and update the files later. In return, F must keep the changes in memory until the commit.',
    },
    {
      question: 'What does F have to undo if the client aborts?',
      answer:
        'Nothing on the disk. Before COMMIT, the new values are only in F’s memory, so F just discards them. The files keep their old values.',
      step: 'buffered',
      suggestion: { label: 'Let the client abort', set: { ending: 'abort' } },
      facts: [metricIs('recoveredState', '=', 'before'), { never: { kind: 'intentionsKept' } }],
    },
    {
      question: 'Does the journal help if the disk itself fails?',
      answer:
        'No. The journal is on the same disk as the files, so both are lost. A journal protects against an interruption. To survive the loss of a disk, the data needs a copy on another one.',
      step: 'committed',
      suggestion: { label: 'Make the disk fail', action: 'wreck', target: 'F/disk' },
      facts: [metricIs('recoveredState', '=', 'nothing-left')],
    },
  ],
  readings: [
    cite('gray1981', 'It explains what a transaction promises, and how a log provides it.'),
    cite(
      'ostepJournaling',
      'It goes through the states after a crash, and explains journals for metadata only.',
    ),
    cite('sqliteCommit', 'It follows one commit, write by write.'),
  ],
}
