import { taughtIn } from '../../../scenario/document/library-entry.ts'

export const glossary = [
  ...taughtIn(['multicast-or-unicast'], {
    Multicast:
      'Sending one message to all members of a group. On an Ethernet a single frame reaches all of them.',
    Unicast: 'Sending a message to one destination.',
  }),
  ...taughtIn(['multicast-or-unicast', 'name-lookup'], {
    Broadcast: {
      definition:
        'Sending a message to every machine on the network, whether or not it is interested.',
      local: true,
    },
  }),
  ...taughtIn(['multicast-or-unicast', 'nobody-holds-the-list', 'job-as-a-group'], {
    'Process group':
      'A set of processes, possibly on different machines, that is addressed by one identifier.',
  }),
  ...taughtIn(['first-reply'], {
    'Group Send':
      'V’s Send to a process group. It returns with the first reply, which proves only that one member received the message.',
    'Best-effort': 'Delivered if nothing goes wrong, with no guarantee and no notice of loss.',
    Divergence: {
      aliases: ['diverge', 'diverged'],
      local: true,
      definition:
        'The state in which replicas hold different values, because they have not applied the same updates.',
    },
  }),
  ...taughtIn(['first-reply', 'k-of-n-replies'], {
    GetReply: 'The V operation that collects further replies after a group Send has returned.',
  }),
  ...taughtIn(['k-of-n-replies'], {
    'k-reliable':
      'Of a multicast: known to have reached at least k members, because k different members have replied.',
    'End-to-end argument':
      'The principle that a guarantee which only the application can fully check belongs in the application; lower layers should help only for performance.',
    'Soft state':
      'State that is resent in full from time to time, so that a lost message needs no acknowledgement or repair.',
  }),
  ...taughtIn(['k-of-n-replies', 'ordered-multicast', 'token-site'], {
    'Reliable multicast': {
      aliases: ['reliable broadcast'],
      definition:
        'A multicast that is delivered to every member that does not fail, despite lost messages.',
    },
  }),
  ...taughtIn(['reply-implosion'], {
    'Reply implosion': {
      aliases: ['implosion', 'incast'],
      definition:
        'Many members answering one multicast at nearly the same time, faster than the sender can take the replies in.',
    },
    Overrun:
      'The loss of a frame that arrives intact when the network interface has no free buffer.',
    Jitter: {
      definition: 'A random delay added before sending, so that senders do not all act at once.',
      local: true,
    },
  }),
  ...taughtIn(['nobody-holds-the-list'], {
    'Group membership':
      'Which processes belong to a group. In V each kernel knows only its local members, so no machine holds the whole list.',
    'Open group': 'A group to which non-members may send. Only members may send to a closed group.',
  }),
  ...taughtIn(['job-as-a-group'], {
    'Job control': 'Suspending, resuming or terminating all processes of a program as one unit.',
  }),
]
