import {
  differs,
  type Effect,
  falls,
  follows,
  measured,
  opposes,
  rises,
  stays,
  whenChanged,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { atLeast, is } from '../../../../scenario/document/authoring/shorthand.ts'

/** The picture ends with W’s last page, so the effects measure D only until then. */
export const effects: readonly Effect[] = [
  whenSet(
    'readAhead',
    'on',
    [falls('concurrentPageMs')],
    'F reads the next page while this one travels, so the disk and the network work at the same time.',
  ),
  whenSet(
    'readAhead',
    'off',
    [rises('concurrentPageMs')],
    'F starts its disk only when a READ arrives, so the disk is idle while the messages travel.',
  ),
  whenChanged(
    'readAhead',
    [stays('concurrentPageMs'), differs('readAheadHits'), atLeast('clients', 5)],
    'The other clients keep F’s disk busy anyway, so there is little idle time for read-ahead to use.',
  ),
  whenChanged(
    'clients',
    [follows('concurrentPageMs')],
    'All diskless clients share F’s disk, so D’s reads queue behind the others’. W’s own disk serves nobody else.',
  ),
  whenChanged(
    'remoteDiskMs',
    [follows('concurrentPageMs')],
    'Every page that F does not have in memory costs one access of its disk, and any other client’s request waits for that too.',
  ),
  whenChanged(
    'neighboursAtMs',
    [opposes('concurrentPageMs')],
    'D has F’s disk to itself until the other clients begin.',
  ),
  whenChanged(
    'localDiskMs',
    [follows('localPageMs')],
    'W pays one access of its own disk for every page. That disk wins only if it is faster than F’s disk and the messages together.',
  ),
  whenSet(
    'access',
    'random',
    [measured('concurrentPageMs'), falls('readAheadHits')],
    'F cannot predict the next READ, so it reads nothing ahead. Every miss costs the disk’s time plus the network’s.',
  ),
  whenSet(
    'access',
    'sequential',
    [rises('readAheadHits')],
    'F sees that the pages are read in order, and fetches the next one before it is asked for.',
  ),
  whenChanged(
    'access',
    [is('readAhead', 'off'), differs('cacheHitPercent')],
    'Without read-ahead, F gains nothing from the order. But a random reader asks for some pages twice, and finds those in F’s cache.',
  ),
  whenChanged(
    'neighbourPagesPerSecond',
    [follows('concurrentPageMs')],
    'The more the other clients read, the more of their requests stand before D’s in the queue for F’s disk.',
  ),
  whenChanged(
    'neighbourPagesPerSecond',
    [stays('concurrentPageMs'), is('clients', 1)],
    'D is the only diskless client in this run, so nobody reads at this rate.',
  ),
]
