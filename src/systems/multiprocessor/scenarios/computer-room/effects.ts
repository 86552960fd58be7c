import {
  before,
  breaks,
  type Effect,
  falls,
  follows,
  rises,
  stays,
  whenChanged,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { atLeast, is } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'coherence',
    'off',
    [breaks('single-writer-or-readers')],
    'A write changes only the writer’s cache. Nothing invalidates the other copies of the line, so they keep the old value.',
  ),
  whenSet(
    'coherence',
    'on',
    [rises('invalidations')],
    'A write invalidates the other copies of its line, so their next read misses, and fetches the new value over the bus.',
  ),
  whenSet(
    'data',
    'private',
    [falls('invalidations')],
    'Each counter has a cache line to itself. No other cache wants that line, so every write after the first is a hit.',
  ),
  whenSet(
    'data',
    'neighbours',
    [rises('invalidations')],
    'The counters lie in one cache line, so every write takes the line from another cache, although no variable is shared. This is false sharing.',
  ),
  whenSet(
    'data',
    'shared',
    [rises('invalidations')],
    'All processors write the same counter, so its line moves from cache to cache with every write.',
  ),
  whenSet(
    'data',
    'shared',
    [
      stays('invalidations'),
      before(is('data', 'neighbours')),
      is('coherence', 'on'),
      atLeast('processors', 2),
    ],
    'One shared counter causes as many invalidations as false sharing. Either way, each write takes the same line from another cache.',
  ),
  whenSet(
    'data',
    'flag',
    [falls('invalidations')],
    'The flag is written only once. Until then, each processor reads its own Shared copy without using the bus.',
  ),
  whenChanged(
    'processors',
    [follows('staleReads'), is('coherence', 'off')],
    'Each processor has its own cached copy, which nothing invalidates. The more processors there are, the more stale values they read.',
  ),
  whenChanged(
    'processors',
    [follows('busTransactions'), is('coherence', 'on')],
    'Each processor has a cache of its own, which must fetch its lines over the one bus, and again whenever another’s write invalidates them.',
  ),
  whenChanged(
    'distanceMetres',
    [follows('rpcMs')],
    'The request and the reply each travel this distance. Within a building, that takes far less time than the software at the two ends.',
  ),
]
