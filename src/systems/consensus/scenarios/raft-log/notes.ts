import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'Servers that start in the same state, and apply the same deterministic commands in the same order, stay equal. This is state machine replication. The servers must therefore agree on one list of commands. The difficulty is that a leader can crash at any moment, and leave different parts of that list on different servers.',
  prerequisites:
    'Raft divides time into numbered terms, each with at most one leader, which a majority elects. A server that sees a higher term becomes a follower.',
  readFirst: ['raft-election'],
  assumptions:
    'A server writes its term, its vote and its log to disk before it replies, and the disk survives a crash. Servers never lie. Messages may be lost, duplicated or reordered. Committed entries are safe whatever the timing, but new ones commit only while a leader can reach a majority. The rules leave out the clients, which ask the server that last replied, or all servers at first and after a timeout. They also leave out the heartbeats’ period, which is 10 ms on the fast network.',
  history:
    'Ongaro and Ousterhout wanted a replicated log that students and system builders could understand more easily than Paxos. Their paper of 2014 names one of their simplifications: entries flow only from the leader to the other servers. In their study, 43 students learned both algorithms, and on average answered questions about Raft better.',
  questions: [
    {
      question: 'What if the leader crashes before it replies?',
      answer:
        'The client cannot tell whether its write will survive, so it sends it again. Here a follower already stores the entry, and the write is committed at two indexes. Each request carries its client’s serial number, so the servers recognize the second copy and skip it.',
      step: 'replicate',
      suggestion: {
        label: 'Crash S1 before it replies',
        action: 'crash',
        target: 'S1',
        at: { ms: 55 },
      },
      facts: [
        metricIs('repeatedWrites', '>', 0),
        metricIs('answered', '=', 6),
        { never: { kind: 'violation' } },
      ],
    },
    {
      question: 'Why does the leader not answer a read from its own copy?',
      answer:
        'It may have been replaced without knowing it, and its successor may have committed newer writes. Before it answers, it must confirm that a majority still follows it. This model does so by putting the read in the log. A round of heartbeats can serve the same purpose without a new entry.',
    },
    {
      question: 'Is it not wrong for a follower to delete entries?',
      answer:
        'It deletes only entries that conflict with the current leader’s log, and those that follow them. None of these was committed. No server has applied them, and no client has been told that they succeeded. Their clients time out and ask again.',
    },
  ],
  readings: [
    cite('ongaro2014', 'Sections 5.3 and 5.4 describe the log, and argue that it is safe.'),
    cite('kleppmannConsensus', 'It relates a replicated log to linearizability and consensus.'),
  ],
}
