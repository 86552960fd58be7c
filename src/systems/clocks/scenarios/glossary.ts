import { taughtIn } from '../../../scenario/document/library-entry.ts'

export const glossary = [
  ...taughtIn(['clock-synchronization', 'k-of-n-replies'], {
    'Clock synchronization': {
      aliases: ['clock synchronisation'],
      definition: 'Setting a machine’s clock from the clocks of others, by exchanging messages.',
    },
  }),
  ...taughtIn(['clock-synchronization'], {
    'Clock drift': 'The rate at which a clock gains or loses time against the true time.',
    'Clock skew': 'The difference between the readings of two clocks at the same instant.',
    'Cristian’s algorithm':
      'Setting a clock to the time in a server’s reply plus half the round-trip time.',
    NTP: {
      aliases: ['Network Time Protocol'],
      definition:
        'The Internet’s protocol for setting clocks. It estimates offset and delay from the times at which a request and its reply are sent and received.',
    },
  }),
  ...taughtIn(['lamport-clocks', 'causal-multicast'], {
    'Happened-before': {
      aliases: ['happens-before'],
      definition:
        'The order in which events can influence each other: an earlier event of a process before a later one, a send before its receive, and any chain of these.',
    },
    Concurrent: {
      definition: 'Two events are concurrent if neither happened before the other.',
      local: true,
    },
    'Vector clock': {
      aliases: ['vector timestamp'],
      definition:
        'One counter for each process. An event happened before another exactly if their vectors differ and none of its entries is larger.',
    },
  }),
  ...taughtIn(['lamport-clocks'], {
    'Logical clock': {
      aliases: ['Lamport clock', 'Lamport timestamp'],
      definition:
        'A counter that rises at every event and catches up with the timestamp of every message received.',
    },
    'Clock condition': 'If one event happened before another, it has the lower timestamp.',
  }),
  ...taughtIn(['lamport-clocks', 'mutual-exclusion'], {
    'Total order of events': {
      aliases: ['total order', 'totally ordered'],
      definition:
        'An order in which, of any two events, one comes first. Lamport timestamps give one if ties are broken by process number.',
      local: true,
    },
  }),
]
