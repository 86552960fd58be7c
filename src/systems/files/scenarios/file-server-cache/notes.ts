import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'A disk is far slower than memory, and all the clients of a file server queue for the same disk. The server can keep blocks in its memory to avoid the disk, but memory is smaller, and a crash erases it. The designer must choose which blocks to keep, and whether to acknowledge a write that is not yet on the disk.',
  prerequisites:
    'A file is stored in blocks of a fixed size, here 4 KB. A client reads or writes one block with a request, and waits for the reply. A crash erases the server’s memory, but not its disk.',
  assumptions:
    'The clients have no caches, so the server’s is the only copy in memory, and copies cannot disagree. The working set is fixed for the whole run, and each client chooses its blocks at random. The hit ratios depend on this workload, which is invented, not measured. A write that the disk has completed survives a crash.',
  history:
    'UNIX already cached disk blocks and delayed their writes when Ritchie and Thompson described it in 1974. Later file systems often waited for 30 s, in the hope that the data would be deleted or overwritten first. Studies that Chen and his colleagues cited in 1996 found that between a third and two thirds of new data lived longer, and had to be written anyway.',
  questions: [
    {
      question: 'What if the cache is smaller than the working set?',
      answer:
        'The blocks of the working set then evict each other before they are used again. With room for 32 blocks, half of the working set, only about a third of the reads are hits.',
      step: 'warm',
      suggestion: { label: 'Shrink the cache to 128 KB', set: { cacheKB: 128 } },
      facts: [metricIs('cacheHitPercent', '>', 30), metricIs('cacheHitPercent', '<', 37)],
    },
    {
      question: 'Does a cache help if all blocks are equally popular?',
      answer:
        'Only in proportion to its size. The cache holds 128 of the 512 blocks, so about a quarter of the reads are hits, whichever blocks it keeps. A small cache gives a high hit ratio only because requests are uneven.',
      step: 'warm',
      suggestion: { label: 'Spread the reads evenly', set: { localityPercent: 0 } },
      facts: [metricIs('cacheHitPercent', '>', 22), metricIs('cacheHitPercent', '<', 29)],
    },
    {
      question: 'Why not buy a faster processor instead?',
      answer:
        'It shortens only the processor’s share of each request. F serves one request at a time, so all still wait while it uses the disk. With ten clients, a server processor that is ten times as fast cuts the mean read time only from {metric:readMs@small} to about 100 ms.',
      step: 'warm',
      suggestion: { label: 'Make the processor ten times as fast', set: { cpuSpeedup: 10 } },
      facts: [metricIs('readMs', '>', 95), metricIs('readMs', '<', 105)],
    },
  ],
  readings: [
    cite('nelson1988', 'It weighs delayed writes against the data that a crash loses.'),
    cite('ostepNfs', 'It explains why a server must not acknowledge a write too early.'),
    cite('linuxFsync', 'It says what a program must do to make a write durable.'),
  ],
}
