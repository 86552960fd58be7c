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

/** Two sentences for each lecture, with which its chapter begins in the contents of the pages of text. */
export const LECTURE_INTRODUCTIONS: Readonly<Record<string, string>> = {
  introduction:
    'A distributed operating system makes many machines look like one, although they share no memory and can fail separately. These lessons show such a system at work, and then examine the exchange of messages on which it is built.',
  ethernet:
    'On a classic Ethernet, all stations share one cable, and nobody tells them when to send. These lessons show how they take turns, how much the cable carries, and why a faster network need not make a transfer much faster.',
  rpc: 'A remote procedure call looks like a local one, but its request or its reply can be lost, and its server can crash. These lessons show how a call becomes a message, and what a client can know when no answer comes.',
  'remote-files':
    'A workstation without a disk fetches its pages and its programs from a server. These lessons measure what that costs, and find out how many workstations one server can carry.',
  groups:
    'A multicast sends one message to a whole group, but does not promise that every member receives it. These lessons show what it saves, what the replies prove, and what happens when too many arrive at once.',
  ordering:
    'A group can find a file or an idle machine with a single query. Keeping its members in agreement is harder, because updates can arrive in different orders, and members can crash or lie.',
  recovery:
    'A crash can interrupt an update between two writes, or in the middle of one. These lessons first make a single write safe, and then use it to commit many updates at once.',
  transactions:
    'A transaction on several machines must commit on all of them or on none. These lessons show how two-phase commit reaches that decision, when it has to wait, and what it costs.',
  replication:
    'Copies of a file make it quicker to read and harder to lose, but a copy can be out of date. These lessons compare quorums, immutable versions and the invalidation of caches as ways to keep readers consistent.',
  parallelism:
    'More processors help only if the work can be divided among them. These lessons show what limits the speed-up, where a program should run, and how it can move while it is running.',
  structure:
    'With a small kernel, most services are ordinary processes that clients reach by messages. These lessons show how a server attends to many clients, and how its files and objects are fetched, protected and found.',
  internetworks:
    'Gateways join networks that differ in speed and in whom they trust. These lessons follow packets across them, look at processors that share one memory, and turn to streams whose data is useless if it comes late.',
  time: 'No two clocks agree exactly, and no machine sees the whole system at once. These lessons show how processes can still order their events, record a consistent state, take turns and choose a leader.',
  consensus:
    'Replicas must agree on what has happened, even when some of them crash or are cut off. These lessons begin with a primary and its backup, and then show how Paxos and Raft decide by majorities.',
  scale:
    'In a very large system, no server can know everything, and a write cannot always wait for distant replicas. These lessons show how replicas converge afterwards, and how keys and names are divided among servers.',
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
