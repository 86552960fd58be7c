import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'If files never change, an update has to make a name refer to a different file. All the difficulty of updating is then in that one small step. It must survive a crash of the server that keeps the names, and it must give a sensible result when two people update the same file at once.',
  prerequisites:
    'An immutable file is written once, and then only read. A directory maps names to files. A crash erases a server’s memory, and can damage the disk block that it is writing.',
  readFirst: ['immutable-versions', 'intentions-list'],
  assumptions:
    'The steps use one directory server, which handles one swap at a time. That is what puts competing swaps in an order. An editor stores its new file safely before it sends SWAP, and is able to repeat its edit on a newer version. Each update changes just one name.',
  history:
    'Schroeder, Gifford and Needham’s Cedar file system, described in 1985, updated a shared file only by adding a new version. Mullender’s survey of 1988 names a consequence of such designs: the problems of fault tolerance and atomicity move into the one service that maps names to objects. In Amoeba, that is the directory server.',
  questions: [
    {
      question: 'Why not lock the name while editing?',
      answer:
        'An editor may work for hours, or crash, and everyone else would wait for its lock. The server would need a timeout to break it. With compare-and-swap the server keeps no record of who is editing, and a crashed editor leaves only a file without a name. A lock is better if conflicts are common and the work is expensive to repeat.',
    },
    {
      question: 'What if many editors save at once?',
      answer:
        'A swap is refused only because another has succeeded, so some editor always makes progress. But the others repeat their work. Of four editors, three are refused in the first round, two in the second and one in the third: six conflicts, and no lost update. With n editors there can be n(n − 1)/2.',
      step: 'retried',
      suggestion: { label: 'Use four editors', set: { editors: 4 } },
      facts: [metricIs('swapsRefused', '=', 6), metricIs('lostUpdates', '=', 0)],
    },
    {
      question: 'Can two files be updated together in this way?',
      answer:
        'Not with two swaps, because a crash or a reader can come between them. One way is to put both identifiers in a third immutable file, and swap the name of that file. If the names are on different servers, a protocol such as two-phase commit is needed.',
    },
  ],
  readings: [
    cite('tanenbaum1990', 'It shows how the directory server and the Bullet server work together.'),
    cite('ostepFiles', 'It updates a UNIX file atomically by renaming a new version.'),
    cite('icebergCommit', 'It commits a change to a table with one swap.'),
  ],
}
