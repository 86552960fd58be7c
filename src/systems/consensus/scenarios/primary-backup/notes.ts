import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'A service on one server stops when that server crashes. A second copy can take over, but only if it is up to date, and only if the clients and servers agree on which copy is in charge. The aim is that the clients see what looks like a single server, even while one machine replaces another.',
  prerequisites:
    'A timeout cannot tell a crashed machine from one that is slow or cut off. A client that gets no reply sends its request again.',
  readFirst: ['slow-or-dead', 'lost-reply'],
  assumptions:
    'Servers may crash or be cut off, but they never lie, and their disks survive. Messages may be lost, duplicated or reordered. A wrong suspicion causes a needless view change, but no wrong result. Clients do not fail, and no server can be replaced while the single view server is down. No rule covers a client’s restart, after which it assumes view 1, and reuses its serial numbers unless it saves them.',
  history:
    'Alsberg and Day proposed in 1976 to make one server the primary and the others its backups, any of which can take over. In 2004, van Renesse and Schneider described chain replication, a form of primary-backup for large storage services. Like this lesson, it relies on one master to tell the servers their roles, and their prototype replicated that master with Paxos.',
  questions: [
    {
      question: 'Why can the backup not take over by itself when the primary falls silent?',
      answer:
        'A backup that is cut off hears the same silence. The primary, which misses its backup, would equally want to carry on alone, and the two copies would diverge. A third party must decide which of them continues, and that is the view server’s job.',
    },
    {
      question: 'What if the backup crashes, and not the primary?',
      answer:
        'The primary gets no ACK, so operations wait. V misses the backup’s pings, and starts view 2 with the same primary and the idle server as its backup. After the state transfer, the clients are served again.',
      step: 'write',
      suggestion: { label: 'Crash the backup S2', action: 'crash', target: 'S2' },
      facts: [
        metricIs('last_view', '=', 2),
        metricIs('waiting', '=', 0),
        metricIs('stale_reads', '=', 0),
      ],
    },
    {
      question: 'A client repeats a request after a failover. Is it executed twice?',
      answer:
        'No. Each request carries a serial number, and a server saves its latest reply to each client. The backup executes the same requests, and state transfer includes the saved replies. A new primary therefore recognizes the repetition, and sends the saved reply again.',
    },
  ],
  readings: [
    cite('alsberg1976', 'It proposes one primary with several backups.'),
    cite('coulourisReplication', 'It compares this scheme with active replication.'),
    cite(
      'vanRenesse2004',
      'It arranges the servers in a chain, under a master like the view server.',
    ),
  ],
}
