import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'A program reads a file that is stored on another machine. The client can ask for each piece when the program needs it, or fetch the whole file once and work on a local copy. The choice affects the delay and the load on the server.',
  prerequisites:
    'A program opens a file, reads or writes it, and closes it. A page is a block of 4 KB. A cache keeps a local copy of data, and a hit is a use of that copy.',
  readFirst: ['page-read'],
  assumptions:
    'There is only one client at work, and the servers have the files in memory. The lesson compares first reads, for which no cache helps. The page client has no read-ahead, so it shows that design at its worst: a real NFS client asks for the next page before the program does. The whole-file client has room for every file, and a cache hit takes no time.',
  history:
    'Andrew was developed at Carnegie Mellon University from 1983, for a campus that was expected to have more than 5,000 workstations. At that scale, the load on the servers mattered most. Howard and his colleagues explained in 1988 that they therefore cached whole files on the workstations’ disks. Mullender’s survey adds that this worked because nearly all files there were small.',
  questions: [
    {
      question: 'How does C know that its cached file is still current?',
      answer:
        'When A hands out a file, it promises to tell C if somebody else changes it. This promise is called a **callback**. While it holds, C can open its copy without any message.',
    },
    {
      question: 'What happens with a much larger file?',
      answer:
        'If the program reads all of it, pages fall further behind. A file of 128 KB needs 32 READs, and opening and reading it take more than half a second, every time.',
      step: 'pages',
      suggestion: { label: 'Use a 128 KB file', set: { fileKB: 128 } },
      facts: [metricIs('readMs', '>', 500)],
    },
    {
      question: 'Could a client not combine the two designs?',
      answer:
        'Yes. It can fetch large blocks on demand, cache them, and read ahead when a program reads in sequence. That keeps the first byte quick and the requests few. The client must then keep track of which blocks it has, and of whether each is still current.',
    },
  ],
  readings: [
    cite('howard1988', 'It gives the reasons for transferring whole files.'),
    cite('ostepAfs', 'It compares the two designs for small and large files.'),
    cite('vanRenesse1989', 'It also stores each file in one piece on the disk.'),
  ],
}
