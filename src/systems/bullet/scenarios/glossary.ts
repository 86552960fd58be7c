import { taughtIn } from '../../../scenario/document/library-entry.ts'

export const glossary = [
  ...taughtIn(['immutable-versions'], {
    'Immutable file': {
      aliases: ['immutable'],
      definition:
        'A file that cannot be changed after it is created. An update creates a new file, so a copy of the old one never differs from its original.',
    },
    'Bullet server':
      'Amoeba’s file server. It stores immutable files contiguously and transfers them whole.',
    Capability: {
      aliases: ['capabilities'],
      definition: 'An unforgeable token that names an object and grants rights to it.',
    },
    Snapshot: {
      local: true,
      definition: 'The data as it was at one moment, which later updates do not change.',
    },
    'Multiversion concurrency control':
      'Keeping old versions of the data, so that a reader sees a consistent one without locking out writers.',
    'Dangling reference': 'A name that leads to something which no longer exists.',
  }),
  ...taughtIn(['swap-the-name'], {
    'Directory server':
      'The Amoeba server that maps names to capabilities. Replacing one entry switches a name atomically to a new version.',
    'Compare-and-swap':
      'An atomic operation that replaces a value only if it still equals the value that the caller expects.',
    'Garbage collection':
      'Reclaiming objects that can no longer be reached through any name or reference.',
  }),
  ...taughtIn(['swap-the-name', 'optimistic-pages', 'apollo-store', 'eventual-consistency'], {
    'Lost update': {
      definition:
        'The anomaly in which two writers start from the same version and the second overwrites the first one’s change.',
      local: true,
    },
  }),
]
