import {
  before,
  breaks,
  differs,
  type Effect,
  falls,
  measured,
  repairs,
  stays,
  whenChanged,
  whenRaised,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { above, is, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'copies',
    'concurrent',
    [breaks('old-or-new')],
    'Both disks are in the middle of the write when S crashes. Both copies are torn, so Cleanup has nothing to repair them from.',
  ),
  whenSet(
    'copies',
    'one-after-the-other',
    [repairs('old-or-new')],
    'S begins the second copy only when the first is safe, so a crash tears at most one. Cleanup repairs it from the other.',
  ),
  whenSet(
    'copies',
    'concurrent',
    [falls('stablePutMs')],
    'The two disks work at the same time. That is faster, but one crash could now tear both copies.',
  ),
  whenSet(
    'cleanupCompares',
    'off',
    [measured('recoveredState'), breaks('pair-equal')],
    'The crash falls between the two writes. Both checksums are right, so Cleanup leaves one copy new and the other old.',
  ),
  whenSet(
    'cleanupCompares',
    'on',
    [repairs('pair-equal')],
    'Disk 1 is written first, so when two good copies differ, Cleanup copies it to disk 2 and completes the write.',
  ),
  whenSet(
    'cutAfter',
    0,
    [differs('recoveredState'), metricIs('recoveredState', '=', 'new')],
    'Without a crash, StablePut writes and verifies both copies.',
  ),
  whenChanged(
    'cutAfter',
    [differs('recoveredState'), metricIs('recoveredState', '=', 'new'), above('cutAfter', 0)],
    'At least one copy of the new balance is complete before the crash, so that balance survives.',
  ),
  whenChanged(
    'cutAfter',
    [
      differs('recoveredState'),
      metricIs('recoveredState', '=', 'old'),
      is('copies', 'one-after-the-other'),
    ],
    'The crash comes before the first copy is complete. Disk 2 still has the old balance, and that is what remains.',
  ),
  whenRaised(
    'decayPerDay',
    [breaks('old-or-new'), is('copies', 'one-after-the-other')],
    'Both copies of the block decay before the next hourly Cleanup, so there is no good one to repair from.',
  ),
  whenRaised(
    'decayPerDay',
    [
      stays('recoveredState'),
      metricIs('recoveredState', '!=', 'lost'),
      before(is('decayPerDay', 0)),
    ],
    'Cleanup runs every hour, and restores a decayed copy from the other disk. A block is lost only if both copies decay within that hour.',
  ),
]
