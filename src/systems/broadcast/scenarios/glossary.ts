import { taughtIn } from '../../../scenario/document/library-entry.ts'

export const glossary = [
  ...taughtIn(['ordered-multicast', 'token-site'], {
    'Total order': {
      aliases: ['totally ordered'],
      definition:
        'The guarantee that all members deliver messages in the same order, whoever sent them.',
    },
    'Negative acknowledgement': {
      aliases: ['NACK', 'NAK'],
      definition: 'A receiver’s request for a message that it has found to be missing.',
      local: true,
    },
    'View change': {
      aliases: ['new view'],
      definition:
        'The change to a new list of members, the view, after a failure is suspected. The members agree on it, or a view server decides it.',
    },
  }),
  ...taughtIn(['ordered-multicast'], {
    'Atomic multicast': {
      aliases: ['atomic broadcast'],
      definition:
        'A multicast that is delivered to all surviving members or to none, in the same order everywhere.',
    },
    'Uniform delivery': {
      aliases: ['uniform'],
      definition:
        'The guarantee that if any member delivers a message, even one that then crashes, all surviving members deliver it too.',
    },
    Sequencer:
      'The member that gives each multicast message a sequence number and so fixes the order of delivery.',
    'History buffer':
      'The sequencer’s store of messages, kept for retransmission until every member is known to have them.',
    'Resilience degree':
      'The number of member crashes, r, that a delivered message survives. The message is stored by r other members before it is accepted.',
    PB: 'Amoeba’s method in which the sender passes a message point-to-point to the sequencer, which broadcasts it.',
    BB: 'Amoeba’s method in which the sender broadcasts a message and the sequencer broadcasts a short accept with its sequence number.',
    'State machine replication':
      'Keeping deterministic replicas identical by applying the same operations to each in the same order.',
    'Virtual synchrony': {
      aliases: ['view synchrony'],
      definition:
        'The guarantee that members which survive a membership change have delivered the same messages before it. The Isis toolkit introduced it.',
    },
    Gap: {
      local: true,
      definition:
        'A missing sequence number, from which a receiver learns that a message has not reached it.',
    },
  }),
  ...taughtIn(['ordered-multicast', 'lost-reply'], {
    'Sequence number':
      'A counter carried in a message, by which receivers order messages and detect gaps and duplicates.',
  }),
  ...taughtIn(['causal-multicast', 'ordered-multicast'], {
    'Hold-back queue': {
      aliases: ['holdback queue'],
      definition:
        'Where a member keeps a message that has arrived but may not be delivered yet, for example because an earlier one is missing.',
    },
    'Causal order': {
      aliases: ['causal ordering'],
      definition:
        'The guarantee that a message is delivered after every message that could have influenced it. Unlike total order, it lets members deliver concurrent messages in different orders.',
    },
  }),
  ...taughtIn(['paxos', 'raft-log', 'ordered-multicast', 'coordinator-in-doubt'], {
    Consensus:
      'Agreement on one value despite failures; it is equivalent to atomic broadcast. Paxos and Raft solve it with majorities.',
  }),
  ...taughtIn(['leader-election', 'ordered-multicast'], {
    'Leader election': {
      aliases: ['election algorithm'],
      definition:
        'Choosing one process for a special role, such as sequencer, after its holder fails.',
    },
  }),
  ...taughtIn(['token-site'], {
    'Token site':
      'In the Chang–Maxemchuk protocol, the member that currently acknowledges and orders messages. The role rotates, and a member accepts it only when it has all earlier messages.',
  }),
]
