import { taughtIn } from '../../../scenario/document/library-entry.ts'

export const glossary = [
  ...taughtIn(['price-of-consistency'], {
    Quorum: {
      aliases: ['read quorum', 'write quorum'],
      definition:
        'The set of replicas that must take part in an operation. With N replicas and R + W > N, every read quorum of R overlaps every write quorum of W.',
    },
    Replica: 'One of several copies of the same data, kept on different machines.',
    'Read-one write-all': {
      aliases: ['ROWA'],
      definition:
        'Replication in which a read uses any one replica and a write must reach all. One unreachable replica blocks writes.',
    },
    'Available copies':
      'Replication in which a write goes to all replicas that respond. It tolerates crashes, but replicas can diverge in a network partition.',
    'Lazy replication': {
      aliases: ['asynchronous replication'],
      definition:
        'Replication in which a write completes at one replica and reaches the others later, so that reads can be stale.',
    },
    'Network partition': {
      aliases: ['partition'],
      definition:
        'A failure that splits the network into parts whose machines keep running but cannot reach the other parts.',
    },
    Linearizability: {
      aliases: ['linearizable'],
      definition:
        'The guarantee that every operation appears to take effect at one instant between its start and its completion.',
    },
    'Sequential consistency':
      'The guarantee that all operations appear in one order that respects each client’s own order. Unlike linearizability, that order may contradict real time. The lesson checks only linearizability.',
    'Session guarantees': {
      aliases: ['read your writes', 'monotonic reads', 'client-centric consistency'],
      definition:
        'Guarantees about what one client sees: it reads its own writes, and never an older version than it has read before. Linearizability implies both; the lesson does not check them separately.',
    },
    'Read write-back':
      'A reader stores the newest version that it found at a write quorum before returning it, so that no later read can return an older one.',
    'Read repair':
      'A read that finds stale replicas sends them the newest version. This helps them converge, but does not ensure linearizability: some stores repair only after answering, or order writes by their clocks.',
    'CAP theorem':
      'During a network partition, a replicated service cannot both answer every request and remain linearizable.',
    'Primary-backup': {
      aliases: ['primary copy', 'passive replication'],
      definition:
        'Replication in which one replica orders all writes and forwards them to the others.',
    },
  }),
  ...taughtIn(['eventual-consistency', 'price-of-consistency'], {
    'Eventual consistency':
      'The guarantee that replicas converge if updates stop, with no guarantee about what a read returns until then.',
  }),
  ...taughtIn(['eventual-consistency'], {
    'Anti-entropy': {
      aliases: ['gossip', 'epidemic protocol'],
      definition: 'Replicas periodically exchange updates with randomly chosen peers.',
    },
  }),
]
