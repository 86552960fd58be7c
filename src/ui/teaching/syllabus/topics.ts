/** Common syllabus topics and the lessons that serve them. The judgements are model-labelled. */

export interface Topic {
  readonly name: string
  /** `yes`: a lesson simulates the topic's central mechanism. `part`: it simulates some of it. */
  readonly coverage: 'yes' | 'part'
  /** Scenario ids, in teaching order. */
  readonly lessons: readonly string[]
  /** What a course may expect under this name that no lesson simulates. */
  readonly omitted: string
}

export interface Area {
  readonly title: string
  readonly topics: readonly Topic[]
}

const yes = (name: string, lessons: readonly string[], omitted = ''): Topic => ({
  name,
  coverage: 'yes',
  lessons,
  omitted,
})
const part = (name: string, lessons: readonly string[], omitted: string): Topic => ({
  name,
  coverage: 'part',
  lessons,
  omitted,
})

export const AREAS: readonly Area[] = [
  {
    title: 'Foundations and communication',
    topics: [
      yes('Transparency and system models', ['whole-system', 'one-machine-image']),
      yes('Message passing', ['message-exchange', 'circuit-or-messages', 'occam-channels']),
      yes(
        'Remote procedure call',
        ['rpc-stubs', 'lost-reply', 'three-dialects', 'where-the-millisecond-goes'],
        'Interface definition languages, gRPC and REST.',
      ),
      yes('Local networks', ['ethernet-collision', 'ethernet-under-load', 'how-much-of-the-wire']),
      part(
        'Transport and routing',
        ['program-load', 'store-and-forward', 'protocol-conversion', 'reverse-path'],
        'TCP congestion control, link-state routing and BGP.',
      ),
      yes('Group communication', [
        'multicast-or-unicast',
        'first-reply',
        'k-of-n-replies',
        'reply-implosion',
      ]),
      yes('Naming', ['name-lookup', 'global-names'], 'Replicated zones and DNSSEC.'),
      yes('Multimedia and real time', ['late-is-lost', 'stream-from-disk']),
    ],
  },
  {
    title: 'Time and coordination',
    topics: [
      yes(
        'Physical clocks',
        ['clock-synchronization'],
        'Gradual correction, NTP’s strata, the Berkeley algorithm and TrueTime.',
      ),
      yes('Lamport and vector clocks', ['lamport-clocks', 'causal-multicast']),
      yes('Global snapshots', ['snapshots']),
      yes('Ordered multicast', ['causal-multicast', 'ordered-multicast', 'token-site']),
      yes('Distributed mutual exclusion', ['mutual-exclusion'], 'Maekawa’s algorithm.'),
      yes(
        'Leader election',
        ['leader-election', 'raft-election'],
        'Repairing a ring after a crash.',
      ),
      part(
        'Failure detection and membership',
        ['slow-or-dead', 'nobody-holds-the-list', 'ordered-multicast', 'primary-backup'],
        'SWIM, accrual detectors and virtual synchrony as a programming model.',
      ),
    ],
  },
  {
    title: 'Replication and consensus',
    topics: [
      yes('Primary-backup replication', ['primary-backup'], 'Leases and chain replication.'),
      yes('Quorums', ['price-of-consistency', 'paxos'], 'Weighted votes and sloppy quorums.'),
      yes('Paxos', ['paxos'], 'Multi-Paxos: the lesson decides one value.'),
      yes(
        'Raft and replicated state machines',
        ['raft-election', 'raft-log'],
        'Membership changes and log compaction.',
      ),
      part(
        'Byzantine faults',
        ['byzantine-generals'],
        'PBFT: the lesson has oral and signed messages in synchronous rounds.',
      ),
      part(
        'Consistency models and CAP',
        ['price-of-consistency', 'raft-log', 'eventual-consistency'],
        'Sequential consistency, causally consistent stores and session guarantees.',
      ),
      yes(
        'Eventual consistency and CRDTs',
        ['eventual-consistency'],
        'Merkle trees, and CRDTs other than the observed-remove set.',
      ),
      part(
        'Distributed hash tables and sharding',
        ['consistent-hashing'],
        'Chord’s stabilization, servers that leave, replicated shards and Kademlia.',
      ),
    ],
  },
  {
    title: 'Transactions and storage',
    topics: [
      yes(
        'Crash recovery and logging',
        ['half-done-work', 'stable-storage', 'intentions-list'],
        'ARIES and log checkpoints.',
      ),
      yes('Atomic commit: 2PC and 3PC', [
        'two-phase-commit',
        'coordinator-in-doubt',
        'commit-bill',
        'sweep-after-crash',
      ]),
      part(
        'Concurrency control',
        ['two-phase-commit', 'nested-transactions', 'optimistic-pages', 'swap-the-name'],
        'Timestamp ordering and deadlock detection: a timeout breaks deadlocks here.',
      ),
      yes('Distributed file systems, NFS and AFS', [
        'andrew-or-nfs',
        'page-read',
        'whole-file-or-pages',
        'immutable-versions',
      ]),
      yes('Caching and cache consistency', ['stale-cache', 'file-server-cache']),
      yes('Server capacity', ['remote-disk-beats-local', 'hundred-workstations']),
    ],
  },
  {
    title: 'Processes, parallelism and security',
    topics: [
      yes('Threads and synchronization', ['semaphores-and-threads', 'four-notations']),
      yes('Kernels, servers and objects', [
        'hosted-or-bare',
        'terminal-as-server',
        'chorus-ports',
        'eden-ejects',
      ]),
      yes('Load balancing and scheduling', ['host-selection', 'processor-pool']),
      yes('Remote execution and migration', [
        'remote-execution',
        'job-as-a-group',
        'process-migration',
      ]),
      part(
        'Parallel computation',
        ['parallel-make', 'pipeline'],
        'MapReduce: make runs a graph of tasks, but has no shuffle.',
      ),
      part(
        'Shared memory',
        ['computer-room', 'apollo-store'],
        'Page ownership as in Ivy, and release consistency.',
      ),
      part(
        'Security',
        ['secure-rpc', 'forged-capability', 'gateway-firewall'],
        'Real ciphers, public keys, certificates and TLS.',
      ),
    ],
  },
]

/** Topics of current courses that have no lesson. */
export const NOT_TAUGHT: readonly string[] = [
  'MapReduce, Spark and stream processing',
  'GFS, Bigtable, Spanner and Dynamo as whole systems',
  'ZooKeeper, Chubby and other coordination services',
  'Chain replication',
  'PBFT, Bitcoin and blockchains',
  'Formal proofs, including the FLP and CAP theorems',
  'Message brokers and publish/subscribe',
  'Content delivery networks and peer-to-peer file sharing',
  'Containers, cluster managers and serverless computing',
]
