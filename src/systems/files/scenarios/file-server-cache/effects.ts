import {
  before,
  breaks,
  differs,
  type Effect,
  falls,
  follows,
  measured,
  repairs,
  rises,
  stays,
  whenChanged,
  whenLowered,
  whenRaised,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { atLeast, is, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'writes',
    'delayed',
    [breaks('answered-survives')],
    'F acknowledges a write that is only in its memory. The crash comes before the block reaches the disk, so the write is lost.',
  ),
  whenSet(
    'writes',
    'through',
    [repairs('answered-survives')],
    'F writes each block to its disk before it acknowledges, so a crash loses nothing that a client has been promised.',
  ),
  whenSet(
    'writes',
    'delayed',
    [falls('writeMs')],
    'F acknowledges a write as soon as it is in the cache. The disk has less to do meanwhile, but a crash would lose the write.',
  ),
  whenSet(
    'writes',
    'through',
    [rises('writeMs')],
    'Every write goes to the disk before it is acknowledged, and reads that miss the cache queue behind those writes.',
  ),
  whenLowered(
    'cacheKB',
    [repairs('answered-survives')],
    'With so little cache, F cannot keep dirty blocks in memory, so they are on the disk before the crash.',
  ),
  whenRaised(
    'cacheKB',
    [rises('cacheHitPercent')],
    'The larger cache keeps more of the blocks that are used again, so fewer reads wait for the disk.',
  ),
  whenLowered(
    'cacheKB',
    [falls('cacheHitPercent')],
    'The smaller cache evicts blocks before they are used again, so more reads wait for the disk.',
  ),
  whenRaised(
    'cacheKB',
    [
      stays('cacheHitPercent'),
      metricIs('cacheHitPercent', '>', 50),
      before(atLeast('cacheKB', 512)),
      atLeast('localityPercent', 80),
    ],
    'The blocks that are used often already fitted. The others are read so seldom that more memory adds few hits.',
  ),
  whenLowered(
    'delaySeconds',
    [falls('bytesLost')],
    'Dirty blocks are written to the disk sooner, so fewer of them are still only in memory when F crashes.',
  ),
  whenRaised(
    'delaySeconds',
    [breaks('answered-survives')],
    'Blocks stay dirty for longer, so F’s crash finds acknowledged writes that are only in its memory.',
  ),
  whenChanged(
    'delaySeconds',
    [stays('bytesLost'), is('writes', 'through')],
    'With write-through, a block is on the disk before F replies, so none stays dirty.',
  ),
  whenChanged(
    'clients',
    [follows('readMs')],
    'All clients share one server and one disk. The more of them there are, the longer each request queues behind the others.',
  ),
  whenChanged(
    'localityPercent',
    [follows('cacheHitPercent'), metricIs('cacheHitPercent', '>', 0)],
    'The more requests go to the same few files, the more often a block is still in the cache when it is needed again.',
  ),
  whenSet(
    'power',
    'cut',
    [measured('bytesLost'), breaks('answered-survives'), is('writes', 'delayed')],
    'The crash erases F’s cache, and with it every dirty block, although those writes have been acknowledged.',
  ),
  whenSet(
    'power',
    'cut',
    [differs('recoveryMs'), metricIs('bytesLost', '=', 0)],
    'The crash erases only copies of blocks that are on the disk. No write is lost, but the cache must fill again.',
  ),
  whenSet(
    'power',
    'stays',
    [falls('bytesLost')],
    'F stays up, so its dirty blocks are not lost before they reach the disk.',
  ),
  whenSet(
    'power',
    'stays',
    [rises('cacheHitPercent')],
    'F stays up, so its cache keeps the blocks that it has gathered.',
  ),
]
