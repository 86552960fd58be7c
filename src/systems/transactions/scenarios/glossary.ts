import { taughtIn } from '../../../scenario/document/library-entry.ts'

export const glossary = [
  ...taughtIn(['half-done-work', 'intentions-list'], {
    Atomicity: {
      aliases: ['all-or-nothing'],
      definition:
        'The property that an operation takes effect completely or not at all, even if a crash interrupts it.',
    },
    ACID: 'The four properties of a transaction: atomicity, consistency, isolation and durability.',
  }),
  ...taughtIn(['half-done-work', 'intentions-list', 'two-phase-commit'], {
    Transaction: {
      definition: 'A group of operations that either commits as a whole or aborts with no effect.',
      local: true,
    },
  }),
  ...taughtIn(['half-done-work'], {
    'Crash point':
      'A place between two steps of an operation at which a machine can crash. Recovery must be correct for every one.',
    Invariant: {
      aliases: ['safety property'],
      definition:
        'A condition that must hold throughout every run, such as “no request is executed twice”. The simulator checks each scenario’s invariants as it runs.',
    },
  }),
  ...taughtIn(['intentions-list'], {
    'Intentions list': {
      aliases: ['redo log'],
      definition:
        'A record on stable storage of the updates that a transaction will make. They are applied only after the commit, and applied again after a crash.',
    },
    Durability: 'The property that committed updates survive crashes.',
  }),
  ...taughtIn(['intentions-list', 'two-phase-commit'], {
    'Write-ahead log': {
      aliases: ['write-ahead logging', 'WAL'],
      definition:
        'A log to which each change is written durably before the data itself is changed, so that recovery can redo or undo it.',
    },
    'Commit point':
      'The single atomic write that decides a transaction. A crash before it aborts the transaction; after it, recovery completes the transaction.',
  }),
  ...taughtIn(['two-phase-commit', 'coordinator-in-doubt'], {
    'Two-phase commit': {
      aliases: ['2PC'],
      definition:
        'An atomic commit protocol. In phase 1 the coordinator collects a vote from every participant. In phase 2 it announces commit if all voted yes, and abort otherwise.',
    },
    'Atomic commit': {
      aliases: ['atomic commitment'],
      definition:
        'The problem of making all machines in a transaction reach the same decision, and commit only if all of them can.',
    },
    Coordinator: {
      definition:
        'The process that collects the votes on a transaction, logs the decision and announces it.',
      local: true,
    },
    Participant: {
      definition:
        'A process that holds part of a transaction’s data and votes on whether it can commit.',
      local: true,
    },
  }),
  ...taughtIn(['two-phase-commit'], {
    'Forced write': {
      aliases: ['forced log write'],
      definition: 'A log write that must reach the disk before the process continues.',
    },
    'Presumed abort':
      'The convention that a transaction of which the coordinator has no record was aborted. Aborts then need no forced write and no acknowledgement.',
    'Distributed deadlock':
      'A cycle of transactions that wait for each other’s locks on different machines, so that no one machine sees it.',
  }),
  ...taughtIn(['coordinator-in-doubt'], {
    'In doubt': {
      aliases: ['uncertainty period'],
      definition:
        'The state of a participant that has voted yes and not yet learned the decision. It may neither commit nor abort on its own, and keeps its locks.',
    },
    'Blocking protocol':
      'A protocol in which the failure of one process can keep working processes from finishing until it recovers.',
    'Cooperative termination': {
      aliases: ['termination protocol'],
      definition:
        'An in-doubt participant asking the other participants for the decision. It still blocks if all that it can reach are in doubt too.',
    },
    'Two-phase locking': {
      aliases: ['2PL'],
      definition:
        'Concurrency control in which a transaction acquires no lock after releasing one. In its strict form, locks are held until commit or abort.',
    },
    Liveness:
      'The property that something good eventually happens, such as every participant reaching a decision once failures are repaired.',
  }),
  ...taughtIn(['commit-bill', 'coordinator-in-doubt'], {
    'Three-phase commit': {
      aliases: ['3PC'],
      definition:
        'A commit protocol with an extra round, which lets the participants finish after a coordinator crash. With quorums it is also safe under a partition, where a minority blocks.',
    },
  }),
  ...taughtIn(['commit-bill'], {
    'Presumed commit':
      'The convention that a transaction of which the coordinator has no record was committed. Commits need no acknowledgement, but the coordinator must force a record before the vote.',
    'Group commit':
      'Writing the log records of several transactions with one disk write. It raises throughput when the log disk is the bottleneck, and adds latency.',
    'Delayed commit':
      'Camelot’s optimisation in which a participant releases its locks without forcing its commit record, and acknowledges once the record is on disk.',
  }),
  ...taughtIn(['nested-transactions'], {
    'Nested transaction': {
      aliases: ['subtransaction'],
      definition:
        'A transaction inside another. It can abort alone; its commit is provisional until all its ancestors commit.',
    },
    'Lock inheritance':
      'A committing subtransaction passes its locks to its parent, whose other descendants may then acquire them.',
    Serializability: {
      aliases: ['serializable'],
      definition:
        'The property that concurrent transactions have the same effect as if they had run one at a time in some order.',
    },
    Durable: {
      local: true,
      definition:
        'Certain to survive a crash. A subtransaction’s updates become durable only when its top-level transaction commits.',
    },
  }),
  ...taughtIn(['sweep-after-crash'], {
    'Transaction manager':
      'The service on each node that tracks who takes part in a transaction and runs the commit protocol for them.',
    'One-phase commit':
      'Telling a participant that a transaction has ended without asking for its vote. It suits servers whose state need not survive a crash.',
  }),
  ...taughtIn(['half-done-work', 'intentions-list', 'swap-the-name'], {
    Redo: {
      local: true,
      definition:
        'To repeat recorded writes during recovery, because they may not have been made before the crash.',
    },
  }),
]
