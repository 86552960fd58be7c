import {
  type Effect,
  falls,
  follows,
  rises,
  stays,
  whenChanged,
  whenLowered,
  whenRaised,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { atMost } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'locking',
    'off',
    [rises('clashesReported')],
    'Both nodes change their own copies of the same version. C accepts the first page that comes back, and refuses the second with CLASH.',
  ),
  whenSet(
    'locking',
    'on',
    [falls('clashesReported')],
    'The second writer waits for the lock, and then loads the new version, so both updates count.',
  ),
  whenRaised(
    'residentPages',
    [falls('pageFaults')],
    'More of the object fits into memory, so pages are still resident when the scan comes back to them.',
  ),
  whenLowered(
    'residentPages',
    [rises('pageFaults')],
    'The object no longer fits into memory, so pages are evicted before the scan comes back to them.',
  ),
  whenChanged(
    'residentPages',
    [stays('pageFaults'), atMost('pages', 3)],
    'The whole object fits into memory either way, so no page is evicted.',
  ),
  whenSet(
    'access',
    'random',
    [falls('pageFaults')],
    'Random loads repeat some pages and skip others, and do not follow the order of eviction, so more of them hit.',
  ),
  whenSet(
    'access',
    'sequential',
    [rises('pageFaults')],
    'A scan touches every page. If the object does not fit into memory, each is evicted just before it is needed again.',
  ),
  whenSet(
    'home',
    'a',
    [falls('remoteFaultMs')],
    'A’s page faults now need only its own disk, and no message. The program is the same wherever the object lives.',
  ),
  whenSet(
    'home',
    'c',
    [rises('remoteFaultMs')],
    'Each of A’s page faults now adds a round trip to the disk read. The program sees only a slower load.',
  ),
  whenChanged(
    'pages',
    [follows('pageFaults')],
    'Every page faults when it is first touched, and again if it has been evicted since.',
  ),
  whenSet(
    'updates',
    'on',
    [rises('pageFaults')],
    'Each update makes a new version. The other node must discard its resident pages, and fault them in again.',
  ),
  whenSet(
    'updates',
    'off',
    [falls('pageFaults')],
    'The object never changes, so resident pages stay valid, and only absent ones fault.',
  ),
]
