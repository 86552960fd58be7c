/** The titles of a course of fifteen lectures, by id. Each scenario's entry names its lecture. */
export const LECTURE_TITLES: Readonly<Record<string, string>> = {
  introduction: 'Distributed operating systems',
  ethernet: 'Ethernet and protocols',
  rpc: 'Remote procedure call',
  'remote-files': 'Remote file access',
  groups: 'Group communication',
  ordering: 'Naming, ordering and agreement',
  recovery: 'Crash recovery',
  transactions: 'Distributed transactions',
  replication: 'Replication and consistency',
  parallelism: 'Parallelism and scheduling',
  structure: 'Kernels, servers and objects',
  internetworks: 'Internetworks and real time',
  time: 'Time and coordination',
  consensus: 'Consensus',
  scale: 'Scale',
}

/** A newcomer's way through the library. Its lessons also belong to the lectures above. */
export const SHORT_COURSE = {
  id: 'short-course',
  title: 'A short course',
  /** An estimate for someone who reads alone, and so needs longer than the lessons take in class. */
  hours: 2,
  lessons: [
    'whole-system',
    'ethernet-collision',
    'lost-reply',
    'first-reply',
    'ordered-multicast',
    'stale-cache',
    'stable-storage',
    'two-phase-commit',
    'lamport-clocks',
    'paxos',
    'raft-election',
    'raft-log',
  ],
} as const
