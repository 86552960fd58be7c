import { taughtIn } from '../../../scenario/document/library-entry.ts'

export const glossary = [
  ...taughtIn(['remote-disk-beats-local'], {
    'Diskless workstation':
      'A workstation that keeps all its files on a file server and reads them over the network.',
    'Seek time': 'The time a disk takes to move its head to the right track.',
    'Rotational delay': {
      aliases: ['rotational latency'],
      definition:
        'The wait for the wanted sector to pass under the disk’s head: half a revolution on average.',
    },
  }),
  ...taughtIn(['file-server-cache'], {
    'Hit ratio': {
      aliases: ['hit rate'],
      definition: 'The fraction of requests that are served from the cache.',
    },
    'Write-through':
      'A cache policy that writes data to the backing store before the write is acknowledged.',
    'Write-behind': {
      aliases: ['write-back', 'delayed write'],
      definition:
        'A cache policy that acknowledges a write at once and stores it later. A crash in between loses the data.',
    },
    'Read-ahead': {
      aliases: ['prefetching'],
      definition: 'Fetching the next blocks of a file before they are requested.',
    },
    LRU: {
      aliases: ['least recently used'],
      definition: 'The replacement policy that evicts the block that has gone unused for longest.',
    },
  }),
  ...taughtIn(['stale-cache'], {
    'Cache consistency': 'Keeping cached copies in agreement with the original when it changes.',
    Callback:
      'A server’s undertaking to notify a client when a file that the client has cached changes, or the notification itself.',
    Invalidation: 'A message that tells a cache that its copy is out of date and must not be used.',
    'Time to live': {
      aliases: ['TTL'],
      definition:
        'How long a cached copy is used without asking the server. It bounds how stale a read can be.',
    },
    Lease:
      'A right, such as using a cached copy, that expires unless renewed. A server that cannot reach the holder need only wait for the expiry.',
  }),
  ...taughtIn(['stale-cache', 'price-of-consistency'], {
    'Stale read': 'A read that returns an older value than that of the latest completed write.',
  }),
]
