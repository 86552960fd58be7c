import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'We keep copies of a file on several servers and in caches, to survive failures and to read faster. Once the file can change, each copy can be out of date or half updated, and the system needs a protocol to keep them consistent. This lesson tries another way: forbid change, and see what remains of the problem.',
  prerequisites:
    'A replica is a copy on another server, and a cache is a copy that a client keeps. A file’s name, which people use, is separate from its identifier, which the server uses. A lookup turns a name into an identifier.',
  assumptions:
    'A file is too large for one request, so a read takes several, and other requests can come between them. Each single request, including the one that changes a name, is atomic. There is one writer, and only F1 stores the name, so lookups fail while F1 is down.',
  history:
    'Xerox PARC’s Cedar file system made its shared files immutable in 1983. Van Renesse, Tanenbaum and Wilschut built the Bullet server at the Vrije Universiteit in Amsterdam. Their paper of 1989 argues that files had been scattered over small blocks to suit small machines, and that most files now fitted in memory. Bullet stored each file in one piece, and made it immutable for speed and easy caching. They reported more than three times the performance of Sun’s NFS.',
  questions: [
    {
      question: 'Do old versions not fill the disk?',
      answer:
        'They would, so the server collects garbage. Every hour, the versions that have a name are marked as used, and the others grow older. A version without a name is deleted after 24 hours, which leaves its last readers ample time to finish.',
      step: 'own-copy',
      suggestion: { label: 'Let 26 hours pass', set: { laterHours: 26 } },
      facts: [
        metricIs('versionsLive', '=', 1),
        metricIs('collectedAfterHours', '>', 23),
        metricIs('collectedAfterHours', '<', 25),
      ],
    },
    {
      question: 'Would overwriting be safe for a small file?',
      answer:
        'A file that fits in one request is read in one step, so that read is not torn. But its replicas and cached copies can still go stale, and the system must send messages to update or validate them.',
      step: 'problem',
      suggestion: { label: 'Use a file of 12 KB', set: { fileKB: 12 } },
      facts: [metricIs('versionsMixed', '=', 1), metricIs('consistencyFrames', '>', 0)],
    },
    {
      question: 'Why are not all files immutable?',
      answer:
        'Here the smallest change creates a whole new file. That suits programs and documents, which are usually replaced as a whole. It is wasteful for a log that grows by one line, or a database that changes one record. Such data must be split into many small files, or kept in versions that share their unchanged pages.',
    },
  ],
  readings: [
    cite('vanRenesse1989', 'It describes and measures the Bullet server.'),
    cite('gitObjects', 'It builds a history by hand from immutable objects.'),
  ],
}
