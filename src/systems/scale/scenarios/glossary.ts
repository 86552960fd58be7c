import { taughtIn } from '../../../scenario/document/library-entry.ts'

export const glossary = [
  ...taughtIn(['eventual-consistency'], {
    'Last writer wins': {
      aliases: ['LWW'],
      definition:
        'The merge rule that keeps the version with the latest timestamp. It silently discards concurrent writes.',
    },
    'Version vector':
      'For each replica, the number of its writes that a version includes. Two versions are concurrent if each has a greater entry than the other.',
    Sibling: {
      definition:
        'One of several concurrent versions that a store keeps until a write replaces them.',
      local: true,
    },
    CRDT: {
      aliases: ['conflict-free replicated data type'],
      definition:
        'A data type whose merge is commutative, associative and idempotent, so that replicas that have seen the same writes are equal.',
    },
    Tombstone: 'A record of a deletion, kept so that a merge does not bring the item back.',
  }),
  ...taughtIn(['consistent-hashing'], {
    'Consistent hashing':
      'Assigning keys to servers so that adding or removing a server moves only that server’s share of the keys.',
    Successor: {
      definition: 'The first server at or clockwise after an identifier on the ring.',
      local: true,
    },
    'Virtual node':
      'One of several identifiers that a server has on the ring, in order to even out the load.',
    'Finger table':
      'A Chord server’s routing table. Entry i is the successor of the point that lies 2 to the power i − 1 ahead of it.',
  }),
  ...taughtIn(['global-names'], {
    Zone: {
      definition:
        'The part of a name tree that one authority manages, without the domains that it has delegated.',
      local: true,
    },
    Delegation: {
      definition:
        'Handing a subtree of a name space to another server, of which the parent keeps only the name.',
      local: true,
    },
    Resolver: 'A server that resolves names for its clients and caches the results.',
    Referral: 'A name server’s reply that names the server to ask next.',
    'Iterative resolution':
      'Name resolution in which the resolver itself asks each server, following referrals.',
    'Recursive resolution':
      'Name resolution in which each server asks the next, and passes the answer back.',
  }),
]
