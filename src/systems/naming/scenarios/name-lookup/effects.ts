import {
  before,
  breaks,
  differs,
  type Effect,
  falls,
  follows,
  rises,
  stays,
  whenChanged,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { is } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'scheme',
    'central',
    [breaks('found-while-up'), is('dies', 'name-server')],
    'Every lookup now depends on N. After its crash, a file can be found only through a hint that is still correct.',
  ),
  whenSet(
    'scheme',
    'multicast',
    [falls('opensFailed'), is('dies', 'name-server')],
    'Each file server answers for its own names, so no lookup depends on the crashed name server.',
  ),
  whenChanged(
    'scheme',
    [differs('lookupFrames'), stays('opensFailed'), is('dies', 'nobody')],
    'A name server must be told of the names and of every move. With multicast, each owner answers for itself, but every file server is interrupted.',
  ),
  whenSet(
    'hints',
    'off',
    [rises('lookupFrames')],
    'A client remembers no server, so every OPEN needs a LOOKUP first.',
  ),
  whenSet(
    'hints',
    'on',
    [falls('lookupFrames')],
    'A client remembers where it found a name, and looks it up again only if that server answers NOT HERE.',
  ),
  whenSet(
    'dies',
    'name-server',
    [breaks('found-while-up'), is('scheme', 'central')],
    'Only N can resolve a name. The files are intact, but a client without a correct hint cannot find them.',
  ),
  whenSet(
    'dies',
    'nobody',
    [falls('opensFailed'), before(is('dies', 'name-server'))],
    'N stays up, so a client whose hint is stale can always ask it again.',
  ),
  whenChanged(
    'clients',
    [follows('lookupFrames')],
    'Each client has a cache of its own, so each must look the name up for itself, and again when its hint goes stale.',
  ),
]
