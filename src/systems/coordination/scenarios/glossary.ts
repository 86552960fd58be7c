import { taughtIn } from '../../../scenario/document/library-entry.ts'

export const glossary = [
  ...taughtIn(['snapshots'], {
    'Global snapshot': {
      aliases: ['Chandy–Lamport algorithm'],
      definition:
        'A record of the state of every process and every channel, taken while the system runs.',
    },
    'Consistent cut':
      'A division of a run into past and future in which every message received in the past was also sent in the past.',
    Marker: {
      definition:
        'A message that separates, on one channel, what was sent before a snapshot from what was sent after it.',
      local: true,
    },
    'FIFO channel': 'A channel that delivers messages in the order in which they were sent.',
  }),
  ...taughtIn(['mutual-exclusion'], {
    'Ricart–Agrawala':
      'An algorithm for mutual exclusion in which a process needs a reply from every other, and an earlier request defers its reply.',
    'Synchronization delay':
      'The time from one process leaving a critical section until the next waiting process enters.',
  }),
  ...taughtIn(['leader-election'], {
    'Bully algorithm':
      'An election in which a process wins if no process with a higher number answers it in time.',
    'Ring election': {
      aliases: ['Chang–Roberts algorithm'],
      definition:
        'An election in which numbers travel around a ring, and only the highest returns to its owner.',
    },
    'Synchronous system':
      'A system with known bounds on message delay and processing time, so that a timeout can prove a crash.',
  }),
]
