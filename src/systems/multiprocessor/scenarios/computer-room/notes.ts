import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'Memory is much slower than a processor, and one bus cannot carry every access of several processors. So each processor gets a cache of its own. But a variable can then have several copies, and a write changes only one of them. The hardware must keep the copies consistent without putting every access back on the bus.',
  prerequisites:
    'A cache holds copies of recently used memory. An access is a hit if the cache can serve it alone, and otherwise a miss. A bus is a set of wires that all the caches and the memory share.',
  assumptions:
    'The bus carries one transaction at a time, and every cache reacts to it before the next begins. Correctness depends on that. No transaction is lost, caches never run out of room, and each CPU finishes one access before it starts another. Real processors buffer their writes, so programs also need instructions that order them.',
  history:
    'In 1983, Goodman described caches that stay coherent by watching the bus. In 1988, Mullender predicted that most computing would leave the desk for farms of multiprocessors, each with a large memory behind coherent caches. He gave two reasons for putting them in one room: fast processors are hot and noisy, and short delays require short distances.',
  questions: [
    {
      question: 'Is false sharing as costly as real sharing?',
      answer:
        'For the bus, it is. The caches track lines, not variables. If both CPUs increment one counter, the run needs {metric:busTransactions@adjacent} bus transactions, exactly as many as with two counters in one line.',
      step: 'false-sharing',
      suggestion: { label: 'Share one counter', set: { data: 'shared' } },
      facts: [metricIs('busTransactions', '=', 41)],
    },
    {
      question: 'Why not make every line a single word?',
      answer:
        'That would end false sharing. But programs tend to use neighbouring words together, and a longer line fetches them all with one miss. Each line also needs its own address tag and state, so tiny lines would waste much of the cache.',
    },
    {
      question: 'Why do the machines of a network not snoop too?',
      answer:
        'Snooping needs every cache to see every transaction, in the same order and without loss, and that traffic grows with the number of processors. Large multiprocessors keep a **directory** of who has each line, and tell only those caches. A file server that calls back its caching clients uses the same idea.',
    },
  ],
  readings: [
    cite('goodman1983', 'It introduces caches that watch the bus.'),
    cite('nagarajanSnooping', 'It develops MSI and its successors in detail.'),
    cite('linuxFalseSharing', 'It shows how to find and remove false sharing in real code.'),
  ],
}
