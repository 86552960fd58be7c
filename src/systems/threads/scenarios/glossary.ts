import { taughtIn } from '../../../scenario/document/library-entry.ts'

export const glossary = [
  ...taughtIn(['semaphores-and-threads'], {
    Thread: 'A separately scheduled flow of control that shares its process’s memory.',
    Semaphore:
      'A counter with two atomic operations: P waits until it is positive and decrements it, and V increments it.',
    'Critical section':
      'Code that uses shared data and must not be interleaved with other such code.',
    'Race condition': 'A bug in which the result depends on how concurrent operations interleave.',
  }),
  ...taughtIn(['semaphores-and-threads', 'mutual-exclusion'], {
    'Mutual exclusion':
      'The guarantee that at most one thread or process is in a critical section at a time.',
  }),
  ...taughtIn(['four-notations'], {
    Monitor: {
      definition:
        'Shared data whose operations run under one lock and wait on condition variables.',
      local: true,
    },
    'Condition variable':
      'A queue on which a thread sleeps, with the lock released, until another signals it.',
    'Mesa semantics':
      'A signalled thread must reacquire the lock, so its condition may be false again when it runs.',
    Rendezvous:
      'Communication in which each party waits for the other. In Ada the caller also waits while its call executes.',
    'Grain size': 'The amount of work in one parallel task.',
  }),
  ...taughtIn(['semaphores-and-threads', 'occam-channels'], {
    Deadlock: {
      aliases: ['deadlocked'],
      local: true,
      definition:
        'A state in which processes or threads wait for each other, so that none of them can go on.',
    },
  }),
]
